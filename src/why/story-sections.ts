/** Finds the sections of the chapter notes on the forms and the crosses of a Mermaid or PlantUML diagram. */
import type { FaultSection, RunSections } from '../rpc/run-sections';
import { authoredLinesOf, endsOf } from '../trace/authored';
import type { AuthoredLine } from '../trace/authored';
import { KIND, kindOf } from '../trace/trace';
import type { EventKind, Trace } from '../trace/trace';
import { FAULT_SECTIONS } from './run-sections';

/**
 * The subject is the last section of the first of these topics that a story has: a crash, a pause or a partition; clock
 * readings of several participants; a late message; an arrow with a cross; and votes or one clock reading.
 */
const TOPICS = ['fault', 'skew', 'delay', 'cross', 'mechanism'] as const;

interface Section {
  readonly see: string;
  /** The end of a fault has none, because the start decides which fault is the last. */
  readonly topic?: (typeof TOPICS)[number];
}

const PAUSES = 'ch8/process-pauses';
const CLOCKS = 'ch8/clocks';
const SIGN_SECTIONS: { readonly [K in EventKind]?: Section } = {
  send: { see: FAULT_SECTIONS.delay, topic: 'delay' },
  crash: { see: FAULT_SECTIONS.crash, topic: 'fault' },
  restart: { see: FAULT_SECTIONS.crash },
  pause: { see: PAUSES, topic: 'fault' },
  resume: { see: PAUSES },
  partition: { see: FAULT_SECTIONS.partition, topic: 'fault' },
  heal: { see: FAULT_SECTIONS.partition },
  quorum: { see: 'ch8/consensus#majority-quorums', topic: 'mechanism' },
  clock: { see: CLOCKS, topic: 'mechanism' },
};

/** Returns undefined for another format, and for a diagram in which no line has a section. */
export function storySections(trace: Trace): RunSections | undefined {
  const found = (authoredLinesOf(trace) ?? []).flatMap((line) =>
    sectionsOf(trace, line).map((section) => ({ ...section, event: line.event })),
  );
  // A story that compares clocks needs its late message only to show their skew.
  const clockLanes = new Set(found.filter(({ see }) => see === CLOCKS).map(({ event }) => trace.node[event]));
  const candidates: readonly Section[] = clockLanes.size > 1 ? [...found, { see: CLOCKS, topic: 'skew' }] : found;
  const [subject] = TOPICS.flatMap((wanted) => candidates.findLast(({ topic }) => topic === wanted) ?? []);
  const faults = found.map(({ event, see }): FaultSection => ({ event, key: String(event), see }));
  return subject && { subject: subject.see, faults };
}

function sectionsOf(trace: Trace, line: AuthoredLine): Section[] {
  const { arrow, event, isErrorResponse, signCount = 0, signs } = line;
  if (signs !== undefined)
    return signs.flatMap(({ is }) =>
      is === 'votes' ? SIGN_SECTIONS.quorum! : is === 'clock' ? SIGN_SECTIONS.clock! : [],
    );
  if (arrow === undefined)
    return Array.from({ length: signCount }, (_, k) => SIGN_SECTIONS[kindOf(trace, event + k)] ?? []).flat();
  const [send, end] = endsOf(trace, line);
  if (trace.kind[end] === KIND.lose && isErrorResponse !== true)
    return [{ see: arrow.isDashed ? FAULT_SECTIONS.lostReply : FAULT_SECTIONS.lose, topic: 'cross' }];
  return send === event ? [] : [{ see: FAULT_SECTIONS.delay }];
}
