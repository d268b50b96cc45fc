/** Writes a variant and the files that it extends as one file for editing. Each section keeps its layout and comments. */
import { SILENT } from '../parse/report';
import { entryLines, flowText, mergedRoot } from '../parse/standalone';
import { readYaml, valueAt } from '../parse/yaml-tree';
import type { Entry, Tree } from '../parse/yaml-tree';
import type { Draft } from './draft';

interface Section {
  readonly entry: Entry;
  /** Its lines, after the comments that precede them. */
  readonly source: string;
}

const LAST_COMMENTS = /(?:^#.*\n)*(?![^])/m;

/** Returns a text with the same run and the same statements as the draft, which extends no file. */
export function copyText({ text, files, scenario, inheritedControls }: Draft): string {
  const { extended = [], notes } = scenario;
  const root = extended.length === 0 ? undefined : mergedRoot(text, files);
  if (root === undefined) return text;
  const written = [text, ...extended.map((each) => each.text)].flatMap(sectionsOf);
  const sourceOf = (entry: Entry): string => {
    const flow = flowText(entry.value);
    const section = written.find((each) => each.entry.key === entry.key && flowText(each.entry.value) === flow);
    return section?.source ?? [...entryLines(entry), ''].join('\n');
  };
  const controls = inheritedControls.length === 0 ? [] : entriesOf(JSON.stringify({ controls: inheritedControls }));
  const entries = root.entries
    .filter(({ key }) => key !== 'extend' && key !== 'faultline')
    .map((entry) => (entry.key === 'notes' ? { ...entry, value: withShownHighlights(entry.value) } : entry));
  const start = written.find(({ entry }) => entry.key === 'faultline')?.source ?? 'faultline: 1\n';
  return start + [...entries, ...controls].map(sourceOf).join('');

  /** An inherited note has lost its highlight if the variant has another run. */
  function withShownHighlights(list: Tree): Tree {
    if (list.kind !== 'list') return list;
    const items = list.items.map((item, index) =>
      item.kind === 'map' && valueAt(item, 'highlight') !== undefined && notes[index]!.highlight === undefined
        ? { ...item, entries: item.entries.filter(({ key }) => key !== 'highlight') }
        : item,
    );
    return { ...list, items };
  }
}

/** Returns none unless each key starts a line. */
function sectionsOf(text: string): Section[] {
  const entries = entriesOf(text);
  if (entries.some(({ keySpan: { start } }) => start > 0 && text[start - 1] !== '\n')) return [];
  const starts = entries.map(({ keySpan }) => text.slice(0, keySpan.start).replace(LAST_COMMENTS, '').length);
  return entries.map((entry, k) => ({ entry, source: `${text.slice(starts[k], starts[k + 1]).trimEnd()}\n` }));
}

function entriesOf(text: string): readonly Entry[] {
  const { root } = readYaml(text, SILENT);
  return root?.kind === 'map' ? root.entries : [];
}
