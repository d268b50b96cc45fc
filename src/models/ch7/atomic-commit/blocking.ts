/** Distinguishes a failure of the coordinator from the other faults that leave a participant in doubt. */
import { KIND } from '../../../kernel/event';
import type { EventLog } from '../../../kernel/log';

/** Whether the coordinator is down at the end of a run, while every participant is up and reachable. */
export function isOnlyCoordinatorDown({ kind, node, partner, label, labels, length }: EventLog): boolean {
  const down = new Set<number>();
  const participants = new Set<number>();
  let coordinator = -1;
  let partitions = 0;
  for (let i = 0; i < length; i++) {
    if (kind[i] === KIND.crash) down.add(node[i]!);
    else if (kind[i] === KIND.restart) down.delete(node[i]!);
    else if (kind[i] === KIND.partition) partitions++;
    else if (kind[i] === KIND.heal) partitions--;
    else if (kind[i] === KIND.deliver && labels[label[i]!] === 'Prepare') {
      participants.add(node[i]!);
      coordinator = node[partner[i]!]!;
    }
  }
  return down.has(coordinator) && partitions === 0 && [...participants].every((each) => !down.has(each));
}
