/** Loads the images of a document. */
import { strFromU8, strToU8 } from 'fflate';
import { withoutLetters } from '../../formats/svg/letters';
import { embedOf } from '../../notes/markdown/embeds';
import { hasMergeConflict, markerOf, viewOfKind } from '../../notes/user/inserted-picture';
import { decodePath } from '../../notes/user/picture-path';
import { OmittedFileError, PageError } from '../../workspace/page-error';
import type { Environment } from '../../workspace/environment';
import { base64Of } from '../html/html';
import { partsOf } from '../../notes/markdown/leaves';
import type { Leaf } from '../../notes/markdown/leaves';
import { openVault } from './vault-file';
import type { DiagramView } from '../../base/diagram-view';
import type { PictureMarker } from '../../notes/user/inserted-picture';

/** The diagram of a scenario that *Insert Diagram* wrote. `scenario` is a path from the picture's `address`. */
export interface ScenarioPicture {
  readonly kind: 'picture';
  readonly address: string;
  readonly scenario: string;
  readonly view: DiagramView;
  readonly marker: PictureMarker;
}

/** An inserted recording stays an image, so that an export has none of its other data. */
type Picture =
  | {
      readonly kind: 'image';
      readonly url: string;
      readonly marker?: PictureMarker | undefined;
    }
  | ScenarioPicture;

/** The pictures by their `src`. An image that cannot be loaded is absent. */
export type Pictures = ReadonlyMap<string, Picture>;

interface ImageFile {
  readonly address: string;
  /** Undefined if the file is too large. */
  readonly bytes: Uint8Array | undefined;
}

const MAX_IMAGE_MB = 5;
const DATA_URL = /^data:image\/(?:png|jpeg|gif|webp|svg\+xml);base64,[\w+/=]+$/;
const IMAGE_TYPES = new Map([
  ['png', 'png'],
  ['jpg', 'jpeg'],
  ['jpeg', 'jpeg'],
  ['gif', 'gif'],
  ['webp', 'webp'],
  ['svg', 'svg+xml'],
]);

/** More omitted images than this get one warning. Each has a placeholder on its page. */
const MAX_NAMED_PROBLEMS = 3;

/** `outside` has the paths of the embedded images that are outside the folder of `file`. */
export async function loadPictures(
  environment: Environment,
  file: string,
  leaves: readonly Leaf[],
  omittedLettersOf: (path: string) => readonly string[],
): Promise<{ readonly pictures: Pictures; readonly outside: Set<string>; readonly problems: readonly string[] }> {
  const [pictures, outside, problems] = [new Map<string, Picture>(), new Set<string>(), [] as string[]];
  const conflicts: string[] = [];
  const embeds: string[] = [];
  let vault: ReturnType<typeof openVault> | undefined;
  const read = async (address: string): Promise<ImageFile> => ({
    address,
    bytes: await environment.readBytes(address, MAX_IMAGE_MB * 1e6),
  });
  const find = async (src: string, path: string): Promise<ImageFile> => {
    const opened = (): ReturnType<typeof openVault> => (vault ??= openVault(environment, file));
    if (embedOf(src)) return read((await opened()).embedded(path));
    const beside = environment.linked(path, file);
    return read(beside).catch(async (error: unknown) => {
      if (!(error instanceof PageError) || error instanceof OmittedFileError) throw error;
      const inVault = (await opened()).linked(path);
      if (inVault === beside) throw error;
      return read(inVault);
    });
  };
  const load = async (src: string, path: string): Promise<Picture> => {
    if (DATA_URL.test(src)) return { kind: 'image', url: src };
    if (/^(?:[a-z][\w+.-]+:|\/\/)/i.test(src)) throw new PageError('it is not a local file');
    const type = imageTypeOf(path);
    if (type === undefined) throw new PageError('it is not a PNG, JPEG, GIF, WebP or SVG file');
    const { address, bytes } = await find(src, path);
    if (bytes === undefined) throw new PageError(`it is larger than ${MAX_IMAGE_MB} MB`);
    const marker = type === 'svg+xml' ? markerOf(strFromU8(bytes)) : undefined;
    if (marker?.source === 'recording' && hasMergeConflict(strFromU8(bytes)))
      throw new PageError('it has a merge conflict');
    if (marker !== undefined && hasMergeConflict(strFromU8(bytes)))
      conflicts.push(
        `The picture ${path.slice(0, 200)} has a merge conflict. The export shows its scenario; “Refresh Diagrams” repairs the file.`,
      );
    // The remarks of a picture belong to its ordinary link.
    if (marker?.source === 'scenario' && embedOf(src) === undefined)
      return { kind: 'picture', address, scenario: marker.path, view: viewOfKind(marker.kind), marker };
    if (environment.isOutside(address, file)) outside.add(path);
    const letters = marker === undefined ? [] : omittedLettersOf(path);
    const shown = letters.length === 0 ? bytes : strToU8(withoutLetters(strFromU8(bytes), letters));
    return { kind: 'image', url: `data:image/${type};base64,${base64Of(shown)}`, marker };
  };
  const parts = leaves.flatMap(({ block }) => partsOf(block));
  for (const src of new Set(parts.flatMap((part) => (part.kind === 'image' ? [part.src] : [])))) {
    const embed = embedOf(src);
    if (embed?.kind === 'element' || (embed !== undefined && imageTypeOf(embed.path) === undefined)) {
      embeds.push(embed.kind === 'element' ? `<${embed.name}>` : `![[${embed.path.slice(0, 200)}]]`);
      continue;
    }
    const path = embed?.path ?? decodePath(src.replace(/[?#].*/s, '')) ?? src;
    try {
      pictures.set(src, await load(src, path));
    } catch (error) {
      if (!(error instanceof PageError)) throw error;
      // The publication reports the files that it omits.
      if (error instanceof OmittedFileError) continue;
      problems.push(`The image ${path.slice(0, 200)} of ${environment.nameOf(file)} is omitted: ${error.message}.`);
    }
  }
  const summary = `${problems.length} images of ${environment.nameOf(file)} are missing from the export.`;
  const omitted = problems.length <= MAX_NAMED_PROBLEMS ? problems : [summary];
  return { pictures, outside, problems: [...conflicts, ...omitted, ...embedWarning(environment.nameOf(file), embeds)] };
}

function imageTypeOf(path: string): string | undefined {
  return IMAGE_TYPES.get(/\.(\w+)$/.exec(path)?.[1]?.toLowerCase() ?? '');
}

function embedWarning(document: string, embeds: readonly string[]): string[] {
  if (embeds.length === 0) return [];
  const more = embeds.length > MAX_NAMED_PROBLEMS ? ` and ${embeds.length - MAX_NAMED_PROBLEMS} more` : '';
  const names = embeds.slice(0, MAX_NAMED_PROBLEMS).join(', ') + more;
  return [`${document} embeds content that an export cannot include, so it has a placeholder: ${names}.`];
}
