/**
 * Finds the node that wrote a line of a text log. A line can offer several names: its container or file, a thread, a
 * logger, and the words before its verb. The writer is the name that other lines send to or receive from.
 */
import { memoize } from '../../base/structures/memoize';
import type { LogSource } from './log-lines';
import { NAME } from './message-patterns';
import type { NodeNames } from './node-names';

/** The parts of a message line that can name its writer. Lines with equal parts share one signature. */
export interface Signature {
  readonly source: LogSource | undefined;
  readonly tags: readonly string[];
  /** The text before the verb. */
  readonly head: string;
  /** The writer, if the phrase names it. */
  readonly self: string | undefined;
  readonly peer: string;
}

const NAMES = new RegExp(NAME, 'gu');
const FIRST_NAME = new RegExp(String.raw`^\s*${NAME}(:?)(?=\s|$)`, 'u');
/** Thread, logger and package names, which do not identify a process. */
const NOT_A_NODE = new RegExp(
  String.raw`^(?:_*main_*|root|app|default|std(?:out|err)|(?:trace|debug|info|warn(?:ing)?|error)|[a-z]\w*(?:(?:\.|::)[a-z]\w*)+)$` +
    String.raw`|thread|^pool-|^goroutine|exec-\d|\.\w+:\d+$`,
  'i',
);
const NOT_A_SUBJECT = /^(?:the|a|i|we|it|now|just|then|message|request|response|reply|\w+ly|\w+ing|\w+ed)$/i;

/** Returns the names in a text, in order. Bracketed lists of fields, such as `[term: 1, index: 3]`, are omitted. */
export function namesIn(text: string): readonly string[] {
  return text.replace(/\[[^[\]]*[,:=] [^[\]]*\]/g, ' ').match(NAMES) ?? [];
}

/** Returns the writer of each signature, or undefined if it names none. All peers must have been added to `names`. */
export function findWriters(signatures: readonly Signature[], names: NodeNames): (string | undefined)[] {
  const wordsOf = memoize(namesIn);
  const hasSources = signatures.some(({ source }) => source !== signatures[0]!.source);
  /** Returns the candidates by position: the subject of the verb, the last two tags, and the first word. */
  const candidatesOf = ({ tags, head }: Signature): readonly (string | undefined)[] => {
    const words = wordsOf(head);
    const subject = words.length === 1 || /\D/.test(words.at(-1) ?? '') ? words.at(-1) : undefined;
    const others = hasSources ? [] : [...words.slice(0, 1), ...words.filter((word) => /\D/.test(word))];
    return [subject, tags.at(-1), tags.at(-2), ...others, ...tags.flatMap((tag) => [tag, ...wordsOf(tag)])];
  };
  /** The number of signatures that have a peer's name at each position. */
  const hits = [0, 0, 0, 0];
  const certain = signatures.map((signature) => {
    const { source, self, peer } = signature;
    const known = self ?? (source && names.peerIn(source));
    if (known !== undefined) return known;
    const candidates = candidatesOf(signature);
    const at = candidates.findIndex((name) => name !== undefined && names.isPeer(name) && !names.isSame(name, peer));
    if (at >= 0 && at < hits.length) hits[at]!++;
    return candidates[at];
  });
  const usualPosition = Math.max(...hits) === 0 ? -1 : hits.indexOf(Math.max(...hits));
  const firstWords = new Map<string | undefined, number>();
  for (const { head } of signatures) firstWords.set(wordsOf(head)[0], (firstWords.get(wordsOf(head)[0]) ?? 0) + 1);

  // The remaining writers are never addressed, so their form has to identify them.
  return signatures.map((signature, n) => {
    if (certain[n] !== undefined) return certain[n];
    const { source, tags, head } = signature;
    const isName = (name: string | undefined): name is string =>
      name !== undefined && !NOT_A_NODE.test(name) && !NOT_A_SUBJECT.test(name);
    const hasId = (name: string | undefined): boolean => isName(name) && /^\p{L}.*\d$|^\d+\.\d+\.\d+\./u.test(name);
    if (source !== undefined && hasSources) return names.nameOf(source);
    const candidates = candidatesOf(signature);
    const [, first, colon] = FIRST_NAME.exec(head) ?? [];
    const isMarked = colon === ':' || (firstWords.get(first) ?? 0) * 2 > signatures.length;
    return (
      [candidates[usualPosition]].find(isName) ??
      candidates.slice(0, 4).find(hasId) ??
      [isMarked ? first : undefined, ...[...tags].reverse()].find(isName) ??
      (source && names.nameOf(source))
    );
  });
}
