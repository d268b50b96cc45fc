/** Runs a scenario under other faults, and reduces each run to the few arrows and marks of a small diagram. */
import { firstWhere } from '../../base/structures/binary-search';
import type { WorldSpec } from '../../kernel/api/spec';
import { KIND } from '../../kernel/event';
import type { EventDetails } from '../../kernel/event';
import { createWorld, runSlice } from '../../kernel/world';
import { alignedPerspectives } from '../../trace/causality/perspective';
import { phraseTextOf } from '../../trace/labels/phrases';
import type { RunsData, SmallArrow, SmallMark, SmallRun } from '../../trace/panels';
import { storyEvents } from '../../trace/story/story';
import { labelOf, traceOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { RunsSpec } from '../scenario';

/** Limits of runs that are readable side by side. */
const MAX_STEPS = 2_000;
const MAX_ROWS = 24;
const MAX_NODES = 4;

/** Returns undefined if a run is too large for a panel. */
export function readRuns({ node, title, others }: RunsSpec, spec: WorldSpec, own: Trace): RunsData | undefined {
  const nodes = own.header.nodes.map(({ id }) => id);
  if (nodes.length > MAX_NODES) return undefined;
  // A plain copy has no lesson, whose story would depend on these panels.
  const runs = [{ title, trace: traceOf(own.header, own), node }];
  for (const other of others) {
    const world = createWorld({ ...spec, faults: other.faults });
    if (!runSlice(world, MAX_STEPS) || world.over?.error !== undefined) return undefined;
    runs.push({ title: other.title, trace: traceOf(own.header, world.log), node });
  }
  const stories = runs.map(({ trace }) => storyEvents(trace));
  const times = [...new Set(stories.flatMap((events, k) => events.map((event) => runs[k]!.trace.t[event]!)))];
  if (times.length === 0 || times.length > MAX_ROWS) return undefined;
  times.sort((a, b) => a - b);
  const different = runs.findIndex((run) => alignedPerspectives(runs[0]!, run).firstDifference >= 0);
  return {
    is: 'runs',
    nodes,
    observer: nodes.indexOf(node),
    conclusion:
      different < 0
        ? `${node} observes the same events in ${runs.length === 2 ? 'both' : `all ${runs.length}`} runs`
        : `${node} can tell run (a) from run (${String.fromCharCode(97 + different)})`,
    rows: times.map((us) => ({ us, event: stories[0]![Math.max(0, lastUpTo(own, stories[0]!, us))] ?? 0 })),
    runs: runs.map((run, k) => ({ title: run.title, ...smallRunOf(run.trace, stories[k]!, times) })),
  };
}

function lastUpTo({ t }: Trace, events: readonly number[], us: number): number {
  return firstWhere(0, events.length, (k) => t[events[k]!]! > us) - 1;
}

function smallRunOf(trace: Trace, events: readonly number[], times: readonly number[]): Omit<SmallRun, 'title'> {
  const pointOf = (event: number) => ({ node: trace.node[event]!, row: times.indexOf(trace.t[event]!) });
  const arrows: SmallArrow[] = [];
  const marks: SmallMark[] = [];
  const outages: { node: number; from: number; to: number }[] = [];
  for (const event of events) {
    const kind = trace.kind[event];
    const at = pointOf(event);
    const phrase = phraseTextOf(trace, event);
    if (kind === KIND.deliver || kind === KIND.lose) {
      const { reason } = trace.detail(event) as Partial<EventDetails['lose']>;
      const fate = kind === KIND.deliver ? 'delivered' : reason === 'receiver-down' ? 'refused' : 'dropped';
      arrows.push({ from: pointOf(trace.partner[event]!), to: at, text: phrase ?? labelOf(trace, event), fate });
    } else if (kind === KIND.crash) {
      outages.push({ node: at.node, from: at.row, to: times.length });
      marks.push({ ...at, text: 'crashes', look: 'fault' });
    } else if (kind === KIND.restart) {
      const outage = outages.findLast(({ node }) => node === at.node);
      if (outage !== undefined) outage.to = at.row;
      marks.push({ ...at, text: 'restarts', look: 'plain' });
    } else if (kind === KIND.violation) marks.push({ ...at, text: 'violation', look: 'violation' });
    else if (
      phrase !== undefined &&
      phrase !== '' &&
      kind !== KIND.send &&
      kind !== KIND.invoke &&
      kind !== KIND.return
    )
      marks.push({ ...at, text: phrase, look: 'plain' });
  }
  return { arrows, marks, outages };
}
