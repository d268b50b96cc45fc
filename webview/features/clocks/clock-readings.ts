/** Formats the clock readings of the current event for the side area, and compares them with the marked event's. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { isProcessEvent } from '../../../src/trace/causality';
import { compareLamport } from '../../../src/trace/clocks/lamport';
import { relationOf } from '../../../src/trace/clocks/order';
import type { Relation } from '../../../src/trace/clocks/order';
import { hybridText, isComputed } from '../../../src/trace/clocks/labels';
import './clock-facts';
import type { ClockReadings, MarkedEventComparison } from './clock-facts';
import { hybridSign, signOf, vectorSign, formatVectorClock } from '../../../src/diagram/labels/clock-labels';
import { grouped } from '../../../src/base/wording/count';
import { formatTime } from '../../../src/base/wording/time';
import type { ClockStore } from '../../store/causality/clocks';
import type { Run, Store } from '../../store/store';
import type { Skew } from '../../store/causality/skew';
import { eventRef, isTimed } from '../../store/run/event-labels';

/** In traces longer than this, logical clocks are computed only on demand. */
const MAX_EAGER_EVENTS = 100_000;
/** The order of two vector clocks that each relation implies. */
const VECTOR_SIGNS = { before: '<', after: '>', concurrent: '‖', same: '=' } as const;

/** Renders the clocks section of the event pane. Caches the causal relation of the last pair of events. */
export function createClockReadings(
  store: Store,
  clocks: ClockStore,
  skew: Pick<Skew, 'current'>,
): { template(): TemplateResult | typeof nothing } {
  let cached:
    | { readonly run: Run; readonly marked: number; readonly step: number; readonly relation: Relation }
    | undefined;
  return {
    template() {
      const { run, step, marked } = store;
      if (run === undefined || step >= run.columns.length) return nothing;
      return html`<fl-clock-facts
        .readings=${readingsOf(run, step)}
        .marked=${marked >= 0 && marked !== step && marked < run.columns.length ? comparison(run, marked, step) : undefined}
        .isMarked=${marked === step}
        @mark-event=${(event: CustomEvent<{ readonly index: number }>) => store.mark(event.detail.index)}
      ></fl-clock-facts>`;
    },
  };

  function readingsOf(run: Run, event: number): ClockReadings {
    const { columns } = run;
    if (!isProcessEvent(columns.kind[event]!))
      return { event, unavailableReason: 'No node notices this event, so it has no clock reading.' };
    if (columns.length > MAX_EAGER_EVENTS && store.marked < 0 && !isComputed(store.view.clocks)) {
      return {
        event,
        unavailableReason:
          'This trace is long: its clocks are computed when you choose them above the diagram, or compare two events.',
      };
    }
    const node = columns.node[event]!;
    const nameOf = (index: number): string => columns.nodes[index]?.id ?? '';
    const { lanes } = store.visible;
    // A shared lane has one entry in a vector.
    const laneNameOf = (owner: number): string =>
      lanes?.nodesAt(lanes.indexOf(owner)).map(nameOf).join('/') || nameOf(owner);
    const lamport = clocks.lamport(event);
    const vector = clocks.singleVector(event);
    const hybrid = clocks.hybrid(event);
    return {
      event,
      ...wallOf(run, event),
      ...skewOf(run),
      ...(lamport === undefined ? {} : { lamport: `${grouped(lamport)} of ${nameOf(node)}` }),
      ...(vector === undefined ? {} : { vector: formatVectorClock(vector, node, laneNameOf) }),
      ...(hybrid === undefined || !isTimed(run)
        ? {}
        : {
            hybrid: `${hybridText(hybrid, formatTime)}${hybrid.l > hybrid.pt ? ` (${formatTime(hybrid.l - hybrid.pt)} ahead of its own clock)` : ''}`,
          }),
    };
  }

  function skewOf(run: Run): { readonly skew?: string } {
    const current = run.seenBy === undefined ? skew.current() : undefined;
    return current === undefined ? {} : { skew: current.label };
  }

  function wallOf(run: Run, event: number): { readonly wall?: string } {
    const wall = isTimed(run) ? clocks.wall(event) : undefined;
    if (wall === undefined) return {};
    const offsetUs = wall.readingUs - run.columns.t[event]!;
    if (!wall.known) return { wall: `${formatTime(wall.readingUs)} (assumed: the trace doesn’t describe this clock)` };
    return {
      wall: `${formatTime(wall.readingUs)}${offsetUs === 0 ? '' : ` (${formatTime(Math.abs(offsetUs))} ${offsetUs > 0 ? 'ahead' : 'behind'})`}`,
    };
  }

  function comparison(run: Run, marked: number, step: number): MarkedEventComparison {
    if (cached?.run !== run || cached.marked !== marked || cached.step !== step)
      cached = { run, marked, step, relation: relationOf(run.columns, marked, step) };
    const all = signs(run, marked, step);
    // A story omits messages and joins events in one mark, so its clocks may not have the causal order of the run.
    const needsEverything =
      store.visible.moments !== undefined && all.vector !== undefined && all.vector !== VECTOR_SIGNS[cached.relation];
    return {
      event: eventRef(run, marked),
      readings: readingsOf(run, marked),
      relation: cached.relation,
      signs: needsEverything ? { ...(all.wall && { wall: all.wall }) } : all,
      needsEverything,
    };
  }

  function signs(run: Run, a: number, b: number): MarkedEventComparison['signs'] {
    const { columns } = run;
    const process = (event: number): string => columns.nodes[columns.node[event]!]?.id ?? '';
    const [lamportA, lamportB] = [clocks.lamport(a), clocks.lamport(b)];
    const [vectorA, vectorB] = [clocks.singleVector(a), clocks.singleVector(b)];
    const [hybridA, hybridB] = isTimed(run) ? [clocks.hybrid(a), clocks.hybrid(b)] : [];
    const [wallA, wallB] = isTimed(run) ? [clocks.wall(a), clocks.wall(b)] : [];
    return {
      ...(wallA === undefined || wallB === undefined ? {} : { wall: signOf(wallA.readingUs - wallB.readingUs) }),
      ...(lamportA === undefined || lamportB === undefined
        ? {}
        : {
            lamport: signOf(
              compareLamport({ count: lamportA, process: process(a) }, { count: lamportB, process: process(b) }),
            ),
          }),
      ...(vectorA === undefined || vectorB === undefined ? {} : { vector: vectorSign(vectorA, vectorB) }),
      ...(hybridA === undefined || hybridB === undefined ? {} : { hybrid: hybridSign(hybridA, hybridB) }),
    };
  }
}
