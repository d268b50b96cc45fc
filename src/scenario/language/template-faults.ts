/** Selects the faults that a new scenario suggests. Each one is run, and is suggested only if the protocol reacts. */
import type { Model } from '../../kernel/api/model';
import { KIND, labelOf, nodeOf } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';
import { parseScenario } from '../parse/parse';
import { outcomeKey } from '../run/outcome-key';
import { runUnjudged } from '../run/run';
import { unmatchedProblems } from '../run/unmatched';
import { durationLiteral } from '../schema/units';

/** How a protocol reacts to a fault, the strongest reaction last. */
const REACTION = { none: 0, otherMessages: 1, otherOutcome: 2, newViolation: 3 } as const;

interface Suggestion {
  readonly fault: string;
  readonly reaction: number;
}

interface Run {
  readonly trace: Trace;
  readonly untilUs: number;
  readonly problemCount: number;
}

const MAX_SUGGESTIONS = 4;
const MAX_PLACES = 5;
/** The search stops after this many events, once it has a suggestion. */
const MAX_EVENTS = 30_000;

/** `setup` is a scenario that ends with its list of faults. Returns at most one fault of each kind, the strongest first. */
export function suggestedFaults(setup: string, models: readonly Model[]): string[] {
  const original = runOf(setup, models);
  if (original === undefined) return [];
  const best = new Map<string, Suggestion>();
  let events = 0;
  for (const { kind, fields } of candidatesIn(original)) {
    if (events > MAX_EVENTS && best.size > 0) break;
    const known = best.get(kind)?.reaction ?? REACTION.none;
    if (known === REACTION.newViolation) continue;
    const fault = `${kind}: { ${fields} }`;
    const run = runOf(`${setup}\n  - ${fault}`, models);
    events += run?.trace.length ?? 0;
    if (run === undefined || run.problemCount > original.problemCount) continue;
    const reaction = reactionOf(run.trace, original.trace);
    if (reaction > known) best.set(kind, { fault, reaction });
  }
  const ranked = [...best.values()].sort((one, other) => other.reaction - one.reaction);
  return ranked.slice(0, MAX_SUGGESTIONS).map(({ fault }) => fault);
}

/** Returns undefined if the text is invalid, or if its run ends early. */
function runOf(text: string, models: readonly Model[]): Run | undefined {
  const { scenario, problems } = parseScenario(text, models);
  if (scenario === undefined) return undefined;
  const { trace, end } = runUnjudged(scenario);
  if (end.reason === 'limit' || end.reason === 'error') return undefined;
  return {
    trace,
    untilUs: scenario.world.untilUs,
    problemCount: problems.length + unmatchedProblems(text, scenario, trace).length,
  };
}

function reactionOf(trace: Trace, original: Trace): number {
  const violated = labelsOf(original, KIND.violation);
  if (labelsOf(trace, KIND.violation).some((id) => !violated.includes(id))) return REACTION.newViolation;
  if (outcomeKey(trace) !== outcomeKey(original)) return REACTION.otherOutcome;
  const hasSameMessages = labelsOf(trace, KIND.send).sort().join() === labelsOf(original, KIND.send).sort().join();
  return hasSameMessages ? REACTION.none : REACTION.otherMessages;
}

function labelsOf(trace: Trace, kind: number): string[] {
  const labels: string[] = [];
  for (let i = 0; i < trace.length; i++) if (trace.kind[i] === kind) labels.push(labelOf(trace, i));
  return labels;
}

interface Candidate {
  readonly kind: string;
  readonly fields: string;
}

/** Yields every kind at its first place before any second place, because the search of a long run stops early. */
function* candidatesIn({ trace, untilUs }: Run): Generator<Candidate> {
  const [messages, nodes] = [messageRules(trace), nodePlaces(trace)];
  const lengthUs = faultLengthUs(trace);
  for (let k = 0; k < MAX_PLACES; k++) {
    const [rule, place] = [messages[k], nodes[k]];
    if (rule !== undefined) yield { kind: 'lose', fields: rule };
    if (place !== undefined) yield* nodeFaults(trace, place, fittedLengthUs(lengthUs, untilUs - place.atUs));
    if (rule !== undefined) yield { kind: 'delay', fields: `${rule}, by: ${durationLiteral(lengthUs)}` };
  }
}

function nodeFaults({ header }: Trace, { node, atUs }: NodePlace, lengthUs: number): Candidate[] {
  const [at, length, end] = [atUs, lengthUs, atUs + lengthUs].map((us) => durationLiteral(us));
  const others = header.nodes.map(({ id }) => id).filter((id) => id !== node);
  const start = `node: ${node}, at: ${at}`;
  return [
    { kind: 'crash', fields: `${start}, restart: ${end}` },
    { kind: 'clock', fields: `${start}, jump: -${length}` },
    { kind: 'partition', fields: `at: ${at}, until: ${end}, groups: [[${node}], [${others.join(', ')}]]` },
    { kind: 'pause', fields: `${start}, for: ${length}` },
  ];
}

/** A fault lasts about half of the run, rounded to one digit. */
function faultLengthUs({ t, length }: Trace): number {
  return roundedHalfUs(t[length - 1] ?? 0);
}

/** A fault ends within the run, so that the diagram shows the recovery. */
function fittedLengthUs(lengthUs: number, remainingUs: number): number {
  return lengthUs < remainingUs ? lengthUs : roundedHalfUs(remainingUs);
}

function roundedHalfUs(us: number): number {
  return Math.max(1_000, Number((us / 2).toPrecision(1)));
}

/** Returns a rule for the first message of each type. */
function messageRules(trace: Trace): string[] {
  const rules = new Map<string, string>();
  for (let i = 0; i < trace.length && rules.size < MAX_PLACES; i++) {
    if (trace.kind[i] !== KIND.send) continue;
    const [from, { type, to }] = [nodeOf(trace, i), trace.detail(i) as EventDetails['send']];
    if (from !== to && !rules.has(type)) rules.set(type, `type: ${type}, from: ${from}, to: ${to}, nth: 1`);
  }
  return [...rules.values()];
}

interface NodePlace {
  readonly node: string;
  readonly atUs: number;
}

/** Returns the nodes that send most messages, such as a leader, first. Each fails 1 ms before its first input. */
function nodePlaces(trace: Trace): NodePlace[] {
  const firstUs = new Map<string, number>();
  const sent = new Map<string, number>();
  for (let i = 0; i < trace.length; i++) {
    const [kind, node] = [trace.kind[i], nodeOf(trace, i)];
    if (kind === KIND.send) sent.set(node, (sent.get(node) ?? 0) + 1);
    if ((kind === KIND.deliver || kind === KIND.timer) && !firstUs.has(node)) firstUs.set(node, trace.t[i]!);
  }
  const busiest = [...firstUs].sort(([one], [other]) => (sent.get(other) ?? 0) - (sent.get(one) ?? 0));
  return busiest.map(([node, inputUs]) => ({ node, atUs: Math.max(0, Math.floor(inputUs / 1_000) - 1) * 1_000 }));
}
