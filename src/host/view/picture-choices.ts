/**
 * The items of the *Export Picture* quick pick: every part and format, with the last choice on top. Imports only types
 * from VS Code.
 */
import type { QuickPickItem, QuickPickItemKind, Uri } from 'vscode';
import { groupedCountText } from '../../base/wording/count';
import { MAX_SVG_EVENTS } from '../../formats/svg/options';
import type { PicturePart, PictureScene } from '../../rpc/picture';

export type PictureFormat = 'svg' | 'png' | 'mermaid' | 'markdown' | 'markdown-alone';
export type PictureTheme = 'follow' | 'light' | 'dark';

export interface PictureChoice {
  readonly part: PicturePart;
  readonly form: PictureFormat;
  readonly theme: PictureTheme;
}

/** A quick pick item. `colors` cycles the theme and keeps the pick open. Headings have no value. */
export interface PictureRow extends QuickPickItem {
  readonly value?: Omit<PictureChoice, 'theme'> | 'colors';
}

/** This table and the next two are in display order, most common first. */
const PARTS: { readonly [P in PicturePart]: string } = {
  whole: 'Whole diagram',
  selection: 'From the marked event to this one',
  window: 'Window on screen',
};
const FORMS: { readonly [F in PictureFormat]: readonly [label: string, detail: string] } = {
  svg: ['SVG', 'Sharp at any size.'],
  png: ['PNG', 'For programs that can’t show SVG.'],
  markdown: ['Markdown and SVG File', 'The picture with its notes, in two files.'],
  'markdown-alone': [
    'Markdown with Embedded Picture',
    'The picture with its notes, in one file. Not every viewer supports this.',
  ],
  mermaid: ['Mermaid', 'The source of a sequence diagram.'],
};
const THEMES: { readonly [T in PictureTheme]: string } = {
  follow: 'Match the Viewer’s Theme',
  light: 'Light',
  dark: 'Dark',
};
const HEADING: QuickPickItemKind.Separator = -1;

/** Returns the quick pick items for the options that `request` omits. */
export function pictureRows(
  parts: PictureScene['parts'],
  request: Partial<PictureChoice>,
  last: Partial<PictureChoice>,
  theme: PictureTheme,
): PictureRow[] {
  const open = (request.part === undefined ? keys(PARTS) : [request.part]).filter(
    (part) =>
      parts[part] !== undefined &&
      (part === request.part || part === 'whole' || parts[part].total < (parts.whole?.total ?? Infinity)),
  );
  const forms = moveToFront(request.form === undefined ? keys(FORMS) : [request.form], last.form);
  const rows = moveToFront(open, last.part).flatMap((part): PictureRow[] => [
    { label: `${PARTS[part]}: ${eventsText(parts[part]!.total)}`, kind: HEADING },
    ...forms.map((form) => ({
      label: FORMS[form][0],
      detail: FORMS[form][1],
      ...(open.length > 1 ? { description: PARTS[part] } : {}),
      value: { part, form },
    })),
  ]);
  if (request.theme !== undefined || request.form === 'mermaid') return rows;
  const colors: PictureRow = {
    label: `Colors: ${THEMES[theme]}`,
    description: 'select to change',
    ...(theme === 'follow' ? { detail: 'A PNG has the colours of this window.' } : {}),
    value: 'colors',
  };
  return [...rows, { label: '', kind: HEADING }, colors];
}

export function nextTheme(theme: PictureTheme): PictureTheme {
  const all = keys(THEMES);
  return all[(all.indexOf(theme) + 1) % all.length]!;
}

/** Parses the valid fields of a command argument or of a stored choice. */
export function readChoice(value: unknown): Partial<PictureChoice> {
  if (value === null || typeof value !== 'object') return {};
  const { part, form, theme } = value as { readonly [K in keyof PictureChoice]?: unknown };
  return {
    ...(isKey(PARTS, part) ? { part } : {}),
    ...(isKey(FORMS, form) ? { form } : {}),
    ...(isKey(THEMES, theme) ? { theme } : {}),
  };
}

function eventsText(total: number): string {
  return `${groupedCountText(total, 'event')}${total > MAX_SVG_EVENTS ? ', shown as the number of events on each lifeline' : ''}`;
}

function moveToFront<T>(all: readonly T[], first: T | undefined): readonly T[] {
  return [...all.filter((each) => each === first), ...all.filter((each) => each !== first)];
}

function keys<K extends string>(table: { readonly [P in K]: unknown }): K[] {
  return Object.keys(table) as K[];
}

function isKey<K extends string>(table: { readonly [P in K]: unknown }, value: unknown): value is K {
  return typeof value === 'string' && Object.hasOwn(table, value);
}

/** The command's argument, for keybindings and other extensions. The user is prompted for omitted options. */
export interface ExportRequest extends Partial<PictureChoice> {
  readonly target?: Uri;
}
