/** Words the difference between the leaders, decisions or roles of two runs, as part of a sentence. */
import { formatMoment } from '../../base/wording/time';
import { listText, nodeText } from '../../trace/labels/wording';
import type { NodeDifference } from './nodes';

export function nodesText(difference: Exclude<NodeDifference, { readonly kind: 'same-unanswered' }>): string {
  const names = (nodes: readonly string[]): string => listText(nodes.map(nodeText));
  switch (difference.kind) {
    case 'leader': {
      const { role, before, after } = difference;
      if (after.length === 0) return `the run now ends without a running ${role}`;
      if (after.length === 1 && before.includes(after[0]!)) return `${names(after)} now ends as the only ${role}`;
      if (after.length > 1) return `${names(after)} now each act as the ${role}`;
      return `${names(after)} is now the ${role}${before.length === 0 ? '' : ` instead of ${names(before)}`}`;
    }
    case 'decision':
      return `this time, ${difference.text}`;
    case 'undecided':
      return `${names(difference.nodes)} never ${difference.nodes.length === 1 ? 'decides' : 'decide'}`;
    case 'role':
      return `${nodeText(difference.node)} now ends in the state “${difference.after}” instead of “${difference.before}”`;
    case 'same-leader':
      return `${nodeText(difference.node)} is still the ${difference.role}`;
    case 'same-decisions':
      return 'the nodes make the same decisions';
    case 'same-but-latency': {
      const times = `${formatMoment(difference.afterUs)} instead of ${formatMoment(difference.beforeUs)}`;
      if (difference.isOnly) return `the response now takes ${times}`;
      return `the clients get the same responses, and the slowest takes ${times}`;
    }
    case 'same-responses':
      return 'the clients get the same responses';
  }
}
