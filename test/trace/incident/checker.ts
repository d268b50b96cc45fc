/** Checks the pictures of a trace against its events and its findings, without the rows from which they are selected. */
import { callsOf } from '../../../src/trace/incident/calls';
import { findingLead } from '../../../src/trace/incident/finding-leads';
import type { Call, Incident, Lead, RepeatFold } from '../../../src/trace/incident/incident';
import { selectIncident } from '../../../src/trace/incident/select-incident';
import { explainedOf } from '../../../src/trace/span-report/explained';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { isDuplicateMessage } from '../../../src/trace/story/spans';
import { KIND } from '../../../src/trace/trace';
import type { EventDetails, Trace } from '../../../src/trace/trace';

const CHECKED_FINDINGS = 4;
/** A picture with this many calls may have had no space for all spans of its finding. */
const CROWDED_CALLS = 9;

export function brokenRules(trace: Trace): string[] {
  const { explanation } = explainedOf(trace)!;
  const leads = explanation.findings.slice(0, CHECKED_FINDINGS).map((_, n) => findingLead(explanation, n));
  const calls = callsOf(trace, explanation);
  return [
    ...brokenCalls(trace, explanation, calls),
    ...[undefined, ...leads].flatMap((lead) => {
      const incident = selectIncident(trace, explanation, { lead });
      const broken = [
        ...brokenSums(trace, explanation, calls, incident, lead),
        ...(lead === undefined ? missingLanes(incident) : brokenResult(explanation, incident, lead)),
      ];
      return broken.map((rule) => `${lead?.label ?? 'no lead'}: ${rule}`);
    }),
  ];
}

/** Each recorded message is the request or the reply of exactly one call, and a reply returns to the caller. */
function brokenCalls(trace: Trace, explanation: Explanation, calls: readonly Call[]): string[] {
  const delivered = new Set(calls.filter(({ kind }) => kind === 'delivery').map(({ request }) => request));
  const own = calls.filter(({ kind, request }) => kind !== 'publish' || !delivered.has(request));
  const used = own.flatMap(({ request, response }) => [request, response]).filter((e) => trace.kind[e] === KIND.send);
  const sends = [...Array(trace.length).keys()].filter(
    (event) => trace.kind[event] === KIND.send && !isDuplicateMessage(trace, explanation, event),
  );
  const receiverOf = (send: number): string => (trace.detail(send) as EventDetails['send']).to;
  const laneId = (lane: number): string | undefined => trace.header.nodes[lane]?.id;
  const isMisplaced = ({ request, response, from, to }: Call): boolean =>
    from >= 0 &&
    (trace.node[request] !== from ||
      receiverOf(request) !== laneId(to) ||
      (response >= 0 && (trace.node[response] !== to || receiverOf(response) !== laneId(from))));
  return [
    ...(used.sort((a, b) => a - b).join() === sends.join() ? [] : ['the calls are not the recorded messages']),
    ...(calls.some(isMisplaced) ? ['a call has other lanes than its messages'] : []),
  ];
}

function brokenSums(
  trace: Trace,
  explanation: Explanation,
  all: readonly Call[],
  { calls, folds, callCount, events }: Incident,
  lead: Lead | undefined,
): string[] {
  const foldedIn = (list: Incident['folds']): number => list.reduce((sum, fold) => sum + fold.calls, 0);
  const broken: string[] = [];
  if (calls.length + foldedIn(folds) !== all.length || callCount !== all.length) broken.push('the calls do not add up');
  if (new Set(calls.map(({ kind, request }) => `${kind} ${request}`)).size !== calls.length)
    broken.push('a call is drawn twice');
  const messages = new Set(calls.flatMap(({ request, response }) => [request, response]));
  if (events.some((event) => trace.kind[event] === KIND.send && !messages.has(event)))
    broken.push('a drawn message belongs to no drawn call');
  const fold = folds.find((each) => each.calls > 0);
  const opened = fold && selectIncident(trace, explanation, { lead, opened: [fold.id] });
  if (opened?.folds.some(({ id }) => id === fold!.id) === true) broken.push('an opened fold is still closed');
  if (opened && opened.calls.length + foldedIn(opened.folds) !== all.length) broken.push('an opened fold loses calls');
  return broken;
}

function missingLanes({ calls, foldedLanes }: Incident): string[] {
  const lanes = new Set(calls.flatMap(({ from, to }) => [from, to]));
  return foldedLanes.length > 0 && lanes.size < 20 ? ['a lane is folded'] : [];
}

function brokenResult(explanation: Explanation, incident: Incident, lead: Lead): string[] {
  const { result, events, steps, calls } = incident;
  if (explanation.spans.firstEvent[lead.marked.span]! < 0 && result!.event < 0) return [];
  const broken: string[] = [];
  if (!events.includes(result!.event)) broken.push('the result is not drawn');
  if (!steps.some((step) => step.events[0] === result!.event)) broken.push('the result is no step');
  if (steps.some((step, n) => n > 0 && step.events[0]! <= steps[n - 1]!.events[0]!)) broken.push('a step goes back');
  const reasons = [...calls, ...incident.work].flatMap(({ reason }) => reason ?? []);
  if (new Set(reasons).size !== reasons.length) broken.push('an error is printed twice');
  const count = countIn(lead.label);
  if (count === undefined) return broken;
  if (!statesCount(lead.sentence, count)) broken.push(`the bar has another count: ${lead.sentence}`);
  const drawn = drawnCount(explanation, incident, lead.numbered ?? lead.executions ?? lead.spans);
  if (drawn > count || (drawn < count && calls.length + incident.work.length < CROWDED_CALLS))
    broken.push(`the picture has ${drawn}`);
  return broken;
}

function countIn(label: string): number | undefined {
  if (/\b(?:twice|neither \w+ succeeds)$/.test(label)) return 2;
  const digits = /([\d,]+) (?:times$|equal calls|(?:\w+ )?succeeds$)/.exec(label)?.[1];
  return digits === undefined ? undefined : Number(digits.replaceAll(',', ''));
}

function statesCount(sentence: string, count: number): boolean {
  const words = [`${count.toLocaleString('en')} times`, `${count - 1} more times`];
  return [...words, ...(count === 2 ? ['twice', 'again after'] : [])].some((each) => sentence.includes(each));
}

/** Counts as a reader does: each row that shows one of the spans, times the rounds of the loops around it. */
function drawnCount({ spans }: Explanation, { calls, work, folds }: Incident, counted: readonly number[]): number {
  const repeats = folds.filter((fold): fold is RepeatFold => fold.kind === 'repeat');
  const timesAt = (event: number): number =>
    repeats.reduce((product, { events, rounds }) => product * (events.includes(event) ? rounds.length : 1), 1);
  const isCounted = new Set(counted);
  const isWorkDrawn = new Set(work.map(({ span }) => span));
  /** A library's span around a call is drawn as that call. */
  const showsCounted = (span: number): boolean => {
    for (let at = span; at >= 0 && !isWorkDrawn.has(at); at = spans.parent[at]!) {
      if (isCounted.has(at)) return true;
      if (calls.some((call) => call.handler === spans.parent[at] || call.span === spans.parent[at])) break;
    }
    return false;
  };
  const shownCalls = calls.filter(({ span, handler }) => isCounted.has(handler) || showsCounted(span));
  // The deliveries of one batch are one run of its handler.
  const distinct = new Map(shownCalls.map((call) => [call.handler < 0 ? call.span : call.handler, call]));
  const starts = [
    ...[...distinct.values()].map(({ kind, request, span }) =>
      kind === 'delivery' ? spans.firstEvent[span]! : request,
    ),
    ...work.filter(({ span }) => isCounted.has(span)).map(({ span }) => spans.firstEvent[span]!),
  ];
  return starts.reduce((sum, event) => sum + timesAt(event), 0);
}
