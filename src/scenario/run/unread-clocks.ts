/** Finds the clock faults and offsets that their node never observes, and names the clock that it uses instead. */
import { listText } from '../../trace/labels/wording';
import { KIND, labelOf, nodeOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Scenario, Span } from '../scenario';
import { durationLiteral } from '../schema/units';

/** `key` is the key in the file. A drift affects both clocks, and the others only the time-of-day clock. */
interface ClockChange {
  readonly key: 'jump' | 'offset' | 'drift';
  readonly node: string;
  readonly atUs: number;
  readonly span: Span;
}

/** The time at which each node last uses each clock. A timer uses the monotonic clock when it is set. */
interface LastUses {
  readonly wall: Map<string, number>;
  readonly monotonic: Map<string, number>;
}

const MAX_NAMED_NODES = 3;

export function unreadClocks(scenario: Scenario, trace: Trace): { span: Span; message: string }[] {
  const changes = clockChangesOf(scenario);
  if (changes.length === 0) return [];
  const uses = lastUsesIn(trace);
  return changes
    .filter((change) => !isObserved(change, uses))
    .map((change) => ({ span: change.span, message: `this ${change.key} has no effect: ${reasonOf(change, uses)}` }));
}

function clockChangesOf({ world, faultSpans, clockSpans = [], verdict }: Scenario): ClockChange[] {
  const changes: ClockChange[] = [];
  // A scenario with a verdict often declares a wrong clock to show that its design does not depend on it.
  for (const { node, span } of verdict === undefined ? clockSpans : []) {
    if (world.clocks[node]?.offsetUs) changes.push({ key: 'offset', node, atUs: 0, span });
    if (world.clocks[node]?.driftPpm) changes.push({ key: 'drift', node, atUs: 0, span });
  }
  world.faults.forEach((fault, index) => {
    // The parser reports a fault after the end of the run.
    if (fault.kind !== 'clock' || fault.atUs > world.untilUs) return;
    const place = { node: fault.node, atUs: fault.atUs, span: faultSpans[index]! };
    if (fault.jumpUs) changes.push({ key: 'jump', ...place });
    if (fault.driftPpm) changes.push({ key: 'drift', ...place });
  });
  return changes;
}

function lastUsesIn(trace: Trace): LastUses {
  const uses: LastUses = { wall: new Map(), monotonic: new Map() };
  for (let i = 0; i < trace.length; i++) {
    const isTimer = trace.kind[i] === KIND['timer-set'];
    if (!isTimer && trace.kind[i] !== KIND.clock) continue;
    const clock = isTimer ? 'monotonic' : labelOf(trace, i);
    if (clock === 'wall' || clock === 'monotonic') uses[clock].set(nodeOf(trace, i), trace.t[i]!);
  }
  return uses;
}

function isObserved(change: ClockChange, { wall, monotonic }: LastUses): boolean {
  return isUsedAfter(change, wall) || (change.key === 'drift' && isUsedAfter(change, monotonic));
}

function isUsedAfter({ node, atUs }: ClockChange, lastUses: ReadonlyMap<string, number>): boolean {
  return (lastUses.get(node) ?? -1) >= atUs;
}

function reasonOf(change: ClockChange, { wall, monotonic }: LastUses): string {
  const { node } = change;
  if (wall.has(node)) return `${node} last reads its time-of-day clock at ${durationLiteral(wall.get(node)!)}`;
  const readers = [...wall.keys()];
  const names = readers.length > MAX_NAMED_NODES ? [...readers.slice(0, MAX_NAMED_NODES), 'others'] : readers;
  const others = readers.length === 0 ? '' : `. The time-of-day clock is read by ${listText(names)}`;
  if (!monotonic.has(node)) return `${node} reads no physical clock and sets no timer in this run${others}`;
  const use = isUsedAfter(change, monotonic)
    ? 'which only "drift" changes'
    : `and last at ${durationLiteral(monotonic.get(node)!)}`;
  return `${node} does not read the time of day. It uses its monotonic clock, ${use}${others}`;
}
