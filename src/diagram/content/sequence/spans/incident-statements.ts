/** Converts the content of an incident to the statements of Mermaid text, which has words in the place of signs. */
import { addTo } from '../../../../base/structures/collections';
import { shortOrdinal } from '../../../../base/wording/count';
import { SENTENCE_SIGNS } from '../notes/margin-notes';
import type { PinnedText } from '../notes/margin-notes';
import type { Arrow, Note, SequenceContent, Statement } from '../statements';
import type { IncidentContent } from './incident-content';

export function incidentStatements(
  { bars, lines: drawn, parties, result }: IncidentContent,
  title: string,
  notes: readonly PinnedText[],
): SequenceContent {
  const lines = drawn.map(inWords);
  const following = new Map<number, Statement[]>();
  for (const { from, lane, to } of bars.filter((bar) => bar.from < bar.to)) {
    addTo(following, from - 1, { is: 'activate', lane });
    addTo(following, to - 1, { is: 'deactivate', lane });
  }
  for (const { event, text } of notes.toSorted((a, b) => a.event - b.event))
    addTo(following, event < 0 ? -1 : lineOfEvent(lines, event), marginNote(text));
  const statements = [
    ...(following.get(-1) ?? []),
    ...lines.flatMap((line, k) => [line, ...(following.get(k) ?? [])]),
    ...(result === undefined ? [] : [marginNote(SENTENCE_SIGNS[result.look] + result.sentence)]),
  ];
  const ring =
    result === undefined || result.line < 0
      ? undefined
      : { look: result.look, lines: lines.slice(result.line, result.line + 2) };
  return { title, heads: parties.map(({ name }) => [name]), statements, ring };
}

function inWords(line: Arrow | Note): Arrow | Note {
  if (line.is === 'note' && line.isSend === true)
    return { ...line, sign: undefined, paragraphs: [line.horizontalText!] };
  const { fold, ordinal, request } = line.signs ?? {};
  const [first, ...rest] = line.paragraphs;
  const remarks = [ordinal !== undefined && shortOrdinal(ordinal), fold?.text].filter(Boolean).join(', ');
  const label = request === undefined ? first! : `[${request}] ${first}`;
  return { ...line, paragraphs: [label, ...rest, ...(remarks === '' ? [] : [`(${remarks})`])] };
}

/** Returns the line that shows an event, or else the last one before it. */
function lineOfEvent(lines: readonly (Arrow | Note)[], event: number): number {
  const own = lines.findIndex(({ events }) => events.includes(event));
  return own >= 0 ? own : lines.findLastIndex(({ at }) => at <= event);
}

function marginNote(text: string): Note {
  return { is: 'note', lane: 'margin', at: 0, events: [], paragraphs: [text] };
}
