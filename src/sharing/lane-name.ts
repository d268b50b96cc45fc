/** The name of a lane in a shared output. */
import { shortenName } from '../span-analysis/shortened-names';
import { isLaneKey } from '../trace/lane-key';
import { isRecording } from '../trace/origin';
import type { SharedTrace } from '../trace/shared-trace';
import type { Trace } from '../trace/trace';
import { sharedCopy } from './shared-copy';

/** Whether an output shows the whole name, although the author has not restored it. */
export function isSharedLaneName(name: string, trace: Trace): boolean {
  return !isRecording(trace.header) || sharedCopy(trace).header.nodes.some(({ id }) => id === name);
}

/** `shared` is the copy of `trace`. The name of a lane that the trace no longer has is shortened too. */
export function sharedLaneName(lane: string, trace: Trace, shared: SharedTrace): string {
  const node = trace.header.nodes.findIndex(({ id }) => id === lane);
  return shared.header.nodes[node]?.id ?? ((!isLaneKey(lane) && shortenName(lane, 'recipient')) || 'node');
}
