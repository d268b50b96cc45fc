/** The name of a lane in a shared output. */
import { shortenName } from '../span-analysis/shortened-names';
import type { SharedTrace } from '../trace/shared-trace';
import type { Trace } from '../trace/trace';

/** `shared` is the copy of `trace`. The name of a lane that the trace no longer has is shortened too. */
export function sharedLaneName(lane: string, trace: Trace, shared: SharedTrace): string {
  const node = trace.header.nodes.findIndex(({ id }) => id === lane);
  return shared.header.nodes[node]?.id ?? (shortenName(lane, 'recipient') || 'node');
}
