/** Saves a live trace for a note, which needs a file. */
import { window } from 'vscode';
import { writeJsonl } from '../../formats/jsonl/write';
import { KIND } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Host } from '../host';
import { annotateCopy } from '../recording/saved-copy';
import type { Copy } from '../recording/saved-copy';
import type { LiveFeed } from './live-feed';

/** Resolves to whether the form opened. `event` is -1 for a note on the whole run. */
export async function annotateReceived(host: Host, feed: LiveFeed, event: number): Promise<boolean> {
  const trace = feed.run?.trace;
  if (trace === undefined) {
    void window.showInformationMessage('No trace has arrived yet.');
    return false;
  }
  feed.pin();
  // The content is fixed before the dialog opens, because more spans may arrive meanwhile.
  return annotateCopy(host, await fileOf(feed, trace), trace, event);
}

/** OTLP keeps the timeline and the findings. Only a Faultline trace has pauses and the diagram of all traces. */
async function fileOf(feed: LiveFeed, trace: Trace): Promise<Copy> {
  const hasPauses = trace.kind.includes(KIND.pause);
  if (feed.selected === undefined || hasPauses)
    return { name: 'received.trace.jsonl', content: [...writeJsonl(trace)].join('') };
  return { name: 'request.otlp.jsonl', content: (await feed.export('selected')).bytes };
}
