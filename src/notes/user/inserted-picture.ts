/**
 * The format of a diagram that is inserted into Markdown: an ordinary image link to an SVG file. The file names its
 * source in a metadata element, which also proves that Faultline wrote it.
 */
import { isScenarioFile } from '../../base/files/scenario-file';
import { asciiPath, linkPath, literalText } from '../markdown/markdown-text';
import { fingerprintOf } from '../../base/hash';
import { runName } from './run-name';
import { decodePath } from './picture-path';
import { diagramName } from '../../base/diagram-view';
import type { DiagramView } from '../../base/diagram-view';

export type PictureKind = DiagramView | 'timeline' | 'tree';

export interface PictureMarker {
  readonly source: 'scenario' | 'recording';
  /** The path of the source, as in a link. It is '' for a recording that is private or has no file. */
  readonly path: string;
  readonly kind: PictureKind;
  /** The key by which a remark names its run. It stays when the source is renamed. */
  readonly run: string;
  /** The fingerprint of the letters with their events, or '' if there are none. */
  readonly letters: string;
  /** The part and the view of a recording, as JSON. */
  readonly settings: string;
}

/** A merge can put conflict markers and further start tags before the marker. */
const MARKER =
  /^(?:(?:<svg [^>\n]*>|[<=>|]{7}.*)\r?\n)+<metadata id="faultline-(scenario|recording)">([^<]*)<\/metadata>/;
const KIND_NAMES: { readonly [K in PictureKind]: string } = {
  'space-time': diagramName('space-time'),
  sequence: diagramName('sequence'),
  timeline: 'Timeline',
  tree: 'Span tree',
};
const CONFLICT_MARKER = /^(?:<{7}|>{7})/m;
const ROOT_TAG = /^<svg xmlns=/gm;

/** Adds the marker to an exported SVG. Defaults are omitted. */
export function withMarker(svg: string, { source, path, kind, run, letters, settings }: PictureMarker): string {
  const fields = {
    view: kind === 'space-time' ? '' : kind,
    run: run === defaultRunKey(path) ? '' : run,
    letters,
    settings,
  };
  const elements = Object.entries(fields).map(([name, value]) => (value === '' ? '' : metadata(name, value)));
  const end = svg.indexOf('>') + 1;
  return `${svg.slice(0, end)}\n${metadata(source, path)}${elements.join('')}${svg.slice(end)}`;
}

/** Replaces the key of the letters in a picture that has one. */
export function withLettersKey(svg: string, key: string): string {
  return svg.replace(metadata('letters', storedMarkerOf(svg)!.letters), key === '' ? '' : metadata('letters', key));
}

/** Replaces the source of a picture that has a marker, and keeps its drawing and the key of its run. */
export function withMovedSource(svg: string, path: string): string {
  const { source, run } = storedMarkerOf(svg)!;
  const key = run === defaultRunKey(path) ? '' : metadata('run', run);
  const unkeyed = svg.replace(metadata('run', run), '');
  return unkeyed.replace(
    /<metadata [^<]*<\/metadata>(<metadata id="faultline-view">\w*<\/metadata>)?/,
    (_, view: string = '') => metadata(source, path) + view + key,
  );
}

/** Returns undefined if Faultline did not write the picture, or if it names another kind of file as its scenario. */
export function markerOf(svg: string): PictureMarker | undefined {
  const marker = storedMarkerOf(svg);
  return marker?.source === 'scenario' && !isScenarioFile(marker.path) ? undefined : marker;
}

/** Also returns the marker of a scenario that has lost its extension in a rename. */
export function storedMarkerOf(svg: string): PictureMarker | undefined {
  const [, source, encoded = ''] = MARKER.exec(svg.slice(0, 4_000)) ?? [];
  const path = decodePath(encoded);
  if (path === undefined || source === undefined) return undefined;
  const field = (name: string): string =>
    decodePath(new RegExp(`<metadata id="faultline-${name}">([^<]*)`).exec(svg)?.[1] ?? '') ?? '';
  return {
    source: source === 'recording' ? source : 'scenario',
    path,
    kind: Object.hasOwn(KIND_NAMES, field('view')) ? (field('view') as PictureKind) : 'space-time',
    run: /^[\da-f]{6}$/.test(field('run')) ? field('run') : defaultRunKey(path),
    letters: field('letters'),
    settings: field('settings'),
  };
}

/** Returns the key of a run whose picture stores none. */
export function defaultRunKey(path: string): string {
  return fingerprintOf(runName(path).normalize());
}

export function scenarioOfPicture(svg: string): string | undefined {
  const marker = markerOf(svg);
  return marker?.source === 'scenario' ? marker.path : undefined;
}

export function viewOfKind(kind: PictureKind | undefined): DiagramView {
  return kind === 'sequence' ? kind : 'space-time';
}

function metadata(name: string, value: string): string {
  return `<metadata id="faultline-${name}">${asciiPath(value)}</metadata>`;
}

/** Whether a picture has conflict markers, or both sides of a conflict. */
export function hasMergeConflict(svg: string): boolean {
  return CONFLICT_MARKER.test(svg) || (svg.match(ROOT_TAG)?.length ?? 0) > 1;
}

/** Returns the image link and its caption as two paragraphs. An empty caption is omitted. */
export function pictureMarkdown(
  path: string,
  title: string,
  caption = title,
  kind: PictureKind = 'space-time',
): string {
  const image = `![${altTextOf(kind, literalText(title))}](${linkPath(path)})`;
  return caption === '' ? image : `${image}\n\n${captionMarkdown(caption)}`;
}

export function altTextOf(kind: PictureKind, title: string): string {
  return `${KIND_NAMES[kind]}: ${title}`;
}

export function captionMarkdown(caption: string): string {
  return `*${literalText(caption)}*`;
}
