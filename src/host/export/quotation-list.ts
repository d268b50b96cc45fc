/** The list in which the author selects the recorded texts that an output quotes. It selects none by itself. */
import type { Uri } from 'vscode';
import { countText } from '../../base/wording/count';
import { oneLine } from '../../base/wording/text';
import type { AnnotatedDiagram } from '../../workspace/environment';
import type { Quotation, Quoted } from '../../sharing/quotations';
import { requestText } from '../../trace/span-report/together';
import { isBundled } from '../bundled-files';
import { withoutIcons } from '../literal-text';
import { showNoteList } from './choice-list';
import type { NoteRow } from './choice-list';
import { separator } from '../search-pick';

/** The choices for one output, which learns what it can offer while it is built. */
export interface Selection {
  /** The keys of the selected quotations. */
  readonly quoted: ReadonlySet<string>;
  offer(quotations: readonly Quotation[]): void;
  /** Offers the diagram, and returns whether it is selected. */
  includesDiagram(diagram: AnnotatedDiagram): boolean;
  /** Lists the offers that are new. Resolves to false if the user cancels. */
  ask(): Promise<boolean>;
  /** Builds, asks, and builds again if the user has selected something. Resolves to undefined if the user cancels. */
  complete<T>(build: () => Promise<T | undefined>): Promise<T | undefined>;
}

/** About the width of a row. */
const LINE_CHARS = 72;
const MAX_ROW_CHARS = 2_000;
const PLACEHOLDER = 'Select the recorded texts to include, and press Enter';

/** Without a title, no list appears and nothing is selected. That is for a caller that names its target. */
export function createSelection(title: string | undefined): Selection {
  const selected = new Set<string>();
  const listed = new Set<string>();
  const quotations = new Map<string, Quotation>();
  const diagrams = new Map<string, AnnotatedDiagram>();
  const unlisted = <T>(offers: ReadonlyMap<string, T>): T[] =>
    [...offers].flatMap(([key, offer]) => (listed.has(key) ? [] : [offer]));
  return {
    quoted: selected,
    offer(offered) {
      for (const quotation of offered) quotations.set(quotation.key, quotation);
    },
    includesDiagram(diagram) {
      diagrams.set(diagram.together.reference, diagram);
      return selected.has(diagram.together.reference);
    },
    ask,
    async complete(build) {
      for (;;) {
        const { size } = selected;
        const built = await build();
        if (built === undefined || !(await ask())) return undefined;
        if (selected.size === size) return built;
      }
    },
  };

  async function ask(): Promise<boolean> {
    const texts = quotationRows(unlisted(quotations));
    const rows = [...texts, ...diagramRows(unlisted(diagrams))];
    if (title === undefined || rows.length === 0) return true;
    for (const key of [...quotations.keys(), ...diagrams.keys()]) listed.add(key);
    const placeholder = texts.length > 0 ? PLACEHOLDER : 'Select the diagrams to include, and press Enter';
    const result = await showNoteList({ title, placeholder, rows });
    for (const key of result?.selected ?? []) selected.add(key);
    return result !== undefined;
  }
}

/** Resolves to undefined if the user cancels. */
export async function selectQuotations(
  title: string | undefined,
  source: Uri,
  quotations: readonly Quotation[],
): Promise<Quoted | undefined> {
  const selection = createSelection(title);
  selection.offer(isBundled(source) ? [] : quotations);
  return (await selection.ask()) ? quotedIn(source, selection.quoted) : undefined;
}

/** A bundled sample keeps its values. */
export function quotedIn(source: Uri, selected: ReadonlySet<string> = new Set()): Quoted {
  return isBundled(source) ? 'sample' : selected;
}

/** `picked` has the keys of the texts that the output already quotes. */
export function quotationRows(quotations: readonly Quotation[], picked?: ReadonlySet<string>): NoteRow[] {
  const group = (title: string, members: readonly Quotation[]): NoteRow[] =>
    members.length === 0 ? [] : [separator(title), ...members.map((each) => quotationRow(each, picked))];
  const [names, texts] = [true, false].map((isName) => quotations.filter(({ kind }) => (kind === 'name') === isName));
  return [...group('Recorded texts', texts!), ...group('Shortened names', names!)];
}

function quotationRow({ key, text, kind, placeholder }: Quotation, picked: ReadonlySet<string> | undefined): NoteRow {
  const line = oneLine(text.slice(0, MAX_ROW_CHARS));
  const end = firstLineEnd(line);
  return {
    key,
    label: withoutIcons(line.slice(0, end)),
    ...(end < line.length
      ? { detail: withoutIcons(line.slice(end).trim()) }
      : { description: withoutIcons(placeholder) }),
    picked: picked?.has(key) === true,
    quotation: { text, isCut: line.length - end > LINE_CHARS, isName: kind === 'name' },
  };
}

function firstLineEnd(line: string): number {
  if (line.length <= LINE_CHARS) return line.length;
  const space = line.lastIndexOf(' ', LINE_CHARS);
  return space > LINE_CHARS / 2 ? space : LINE_CHARS;
}

function diagramRows(diagrams: readonly AnnotatedDiagram[]): NoteRow[] {
  const rows = diagrams.map(({ together: { reference, requests }, noteCount }) => ({
    key: reference,
    label: `Diagram of ${countText(requests.length, 'request')}, with ${countText(noteCount, 'note')}`,
    detail: withoutIcons(requests.map(requestText).join(' · ')),
  }));
  return rows.length === 0 ? [] : [separator('Other requests'), ...rows];
}
