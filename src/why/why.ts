/** Combines the chain of an event with the causes that experiments have proven. */
import type { Causes, WhyAnswer } from '../rpc/why';
import type { Trace } from '../trace/trace';
import { chainOf } from './chain';

export function answerWhy(
  trace: Trace,
  event: number,
  isShown: (event: number) => boolean,
  causes?: Causes,
  onlyKnown = false,
): WhyAnswer {
  const needed = causes?.needed ?? [];
  const chain = chainOf(trace, event, { isShown, causes: needed, onlyKnown });
  return {
    ...chain,
    event,
    otherCauses: needed.filter((cause) => chain.sentences.every((sentence) => sentence.cause !== cause)),
    remarks: causes?.remarks ?? [],
  };
}
