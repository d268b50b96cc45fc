/** Gives captions access to the events of a scene. */
import type { CaptionSource } from '../../trace/labels/caption';
import { operationLabelAt } from '../../trace/span-report/event-span';
import type { Scene } from '../scene/scene';
import { displayName } from '../../trace/names';

export function captionSourceIn({ columns, details, info, explanation }: Scene): CaptionSource {
  return {
    columns,
    header: info.header,
    nodeName: (event) => displayName(columns.nodes[columns.node[event]!]),
    labelOfNode: (id) => columns.nodes[columns.nodeIndex(id)]?.label,
    detail: (event) => details.get(event),
    label: (event) => details.description(event),
    shortLabel: (event) => operationLabelAt(columns, explanation, event),
    phrase: (event) => details.phrase(event),
  };
}
