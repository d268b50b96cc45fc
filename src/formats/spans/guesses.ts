/** Reports the messages and lanes that the spans do not prove. */
import { countText } from '../../base/wording/count';
import type { Message, MessageContext } from './message';
import { isUnnamed } from '../../spans/span';
import type { Span } from '../../spans/span';
import type { SpanPairs } from '../../spans/span-pairs';

const UNNAMED_NOTE =
  'Processes without a service name share one lifeline. Set OTEL_SERVICE_NAME, and export the resource.';

/** Returns one note for each kind of guess, with the id of the first span that it concerns. */
export function guessNotes(
  { spans, pairs, messages, guessedResponses, detached }: MessageContext,
  guessedPeers: readonly number[],
): string[] {
  const note = (list: readonly number[], text: (count: number) => string): string[] =>
    list.length === 0 ? [] : [`${text(list.length)} (span ${spans[list[0]!]!.id}${list.length > 1 ? ', …' : ''}).`];
  const isUnnamedSelfCall = ({ from, to, sender, receiver }: Message): boolean =>
    from === to && sender >= 0 && receiver >= 0 && isUnnamed(spans[sender]!.process);
  return [
    ...(messages.some(isUnnamedSelfCall) ? [UNNAMED_NOTE] : []),
    ...note(
      guessedResponses,
      (count) => `For ${countText(count, 'call')} with several server spans, the one that responded is guessed by time`,
    ),
    ...note(
      pairs.siblingServers,
      (count) => `For ${countText(count, 'server span')} beside a client span, the call is guessed by time`,
    ),
    ...note(
      guessedPeers,
      (count) => `For ${countText(count, 'call')} without a server span, the instance is guessed by its address`,
    ),
    ...note(
      clientsWithSharedId(spans, pairs),
      (count) =>
        `For ${countText(count, 'call')} whose span ID is not unique, the client span is guessed by file order`,
    ),
    ...note(
      detached,
      (count) =>
        `No response is drawn for ${countText(count, 'server span')} that started after the call had completed, ` +
        'because of a queue or clock skew',
    ),
  ];
}

/** Returns the paired client spans whose ids also belong to an unpaired client span. */
function clientsWithSharedId(spans: readonly Span[], { servers, paired }: SpanPairs): number[] {
  const unpaired = new Map<string, string>();
  for (let i = 0; i < spans.length; i++)
    if (spans[i]!.kind === 'client' && paired[i] === 0) unpaired.set(spans[i]!.id, spans[i]!.trace);
  return unpaired.size === 0 ? [] : [...servers.keys()].filter((i) => unpaired.get(spans[i]!.id) === spans[i]!.trace);
}
