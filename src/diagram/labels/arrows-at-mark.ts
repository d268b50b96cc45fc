/** The labels that are drawn on the arrows at a mark. */
import type { Frame } from '../frame/frame';
import { markAt } from '../content/labels/calls';

/** Returns the labels and the peers of the arrows at a mark. Call after the labels of the arrows are requested. */
export function arrowTextsAt(frame: Frame, event: number): string[] {
  const { node, nodes } = frame.scene.columns;
  const mark = markAt(frame, event);
  const texts: string[] = [];
  for (const { label: own, subject } of frame.labelRequests) {
    if (subject === undefined || !('arrows' in subject) || frame.emphasis(own.event) === 'fog') continue;
    for (const { send, end } of subject.arrows) {
      const other = mark.includes(send) ? end : mark.includes(end) ? send : -1;
      if (other >= 0) texts.push(subject.text, nodes[node[other]!]!.id);
    }
  }
  return texts;
}
