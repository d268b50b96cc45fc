/** Combines the chain of an event with the causes that experiments have proven. */
import type { Causes, WhyAnswer, WhySentence } from '../rpc/why';
import type { Trace } from '../trace/trace';
import { chainOf } from './chain';
import type { Violation } from './property';

/** A violation, and the result of the experiments on it. */
export interface Proven {
  readonly violation: Violation;
  readonly causes: Causes;
}

/** A single note is no chain. */
const MIN_NOTES = 2;
/** The words by which a note names a fault, by the kind of the fault. */
const FAULT_WORDS: { readonly [kind: string]: RegExp } = {
  lose: /lost/,
  crash: /crash|power fail/,
  pause: /pause/,
  partition: /partition/,
  clock: /clock/,
};

export function answerWhy(
  trace: Trace,
  event: number,
  isShown: (event: number) => boolean,
  proven?: Proven,
  onlyKnown = false,
): WhyAnswer {
  const needed = proven?.causes.needed ?? [];
  const { paths, sentences: generated } = chainOf(trace, event, { isShown, causes: needed, onlyKnown });
  const sentences =
    proven !== undefined && proven.violation.notes.length >= MIN_NOTES ? writtenChain(proven) : generated;
  return {
    event,
    sentences,
    paths,
    otherCauses: needed.filter((cause) => sentences.every((sentence) => sentence.cause !== cause)),
    remarks: proven?.causes.remarks ?? [],
  };
}

/** Returns the notes, with the needed faults among them. A note on a fault replaces it, if it names the fault. */
function writtenChain({ violation, causes }: Proven): WhySentence[] {
  const faults = causes.needed.filter(({ event }) => event >= 0 && event < violation.event);
  const notes = violation.notes.map(({ event, text }): WhySentence => {
    const cause = faults.find((each) => each.event === event && FAULT_WORDS[each.kind]?.test(text));
    return { event, text: plainText(text), ...(cause && { cause }) };
  });
  const others = faults
    .filter((fault) => notes.every(({ cause }) => cause !== fault))
    .map((cause): WhySentence => ({ event: cause.event, text: cause.text, cause }));
  // A disk fault qualifies the crash at the same event, so it follows that crash.
  const isDisk = ({ cause }: WhySentence): number => Number(cause?.kind === 'disk');
  return [...others, ...notes].sort((a, b) => a.event - b.event || isDisk(a) - isDisk(b));
}

/** Removes the inline Markdown of a note. */
function plainText(markdown: string): string {
  return markdown
    .replaceAll(/\[([^[\]]*)\]\([^()]*\)/g, '$1')
    .replaceAll(/`|\*\*/g, '')
    .trim();
}
