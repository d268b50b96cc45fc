/**
 * Selects the story of the logs of a cluster, so that an incident fits one window. It has:
 * - the events of the findings, with the faults and the violations;
 * - each change of the leader, and each node's first candidacy and first note in an incident;
 * - the message that caused a shown change of role, and the votes for a winner with their requests.
 *
 * The start-up, the final shutdown, repetitions and messages of which only one end was logged are left to *All events*.
 */
import type { ClusterFinding, ClusterReport } from '../cluster/report';
import { bandLookOf } from '../labels/role-styles';
import { bandShow } from '../periods/roles';
import { isSendOrDelivery } from '../kinds';
import { KIND, labelOf, triggerOf } from '../trace';
import type { BandLook, EventDetails, Trace } from '../trace';

const FAULTS: ReadonlySet<number> = new Set([KIND.crash, KIND.restart, KIND.pause, KIND.resume]);
/** A note or a candidacy belongs to a finding up to this long before it. */
const LEAD_IN_US = 5_000_000;

interface LogStoryReader {
  advance(maxSteps: number): boolean;
  readonly hidden: Uint8Array<ArrayBuffer>;
}

export function createLogStoryReader(
  trace: Trace,
  { findings, leaders }: ClusterReport,
  noted: readonly number[],
): LogStoryReader {
  const { length, kind, node, partner, cause, t, header } = trace;
  const hidden = new Uint8Array(length).fill(1);
  const looks: (BandLook | undefined)[] = [];
  /** What has been shown in the current incident, as node and kind. */
  const told = new Set<string>();
  /** The last message of each sender that a candidate has received, and the label of the last of all. */
  const received = new Map<number, { label: string; readonly from: Map<number, number> }>();
  const periodOf = ({
    event,
    period = { from: event, to: event },
  }: ClusterFinding): { fromUs: number; toUs: number } => ({ fromUs: t[period.from]!, toUs: t[period.to]! });
  const incidents = findings
    .filter(({ kind: what }) => what !== 'diverged' && what !== 'stale-leader')
    .map((finding) => {
      const { fromUs, toUs } = periodOf(finding);
      // A quiet leader's last line may be long before the incident. Two leaders are explained by what precedes them.
      const startUs = Math.max(fromUs, toUs - (finding.minUs ?? finding.us));
      return { fromUs: startUs - LEAD_IN_US, toUs: finding.kind === 'two-leaders' ? fromUs : toUs };
    })
    .sort((a, b) => a.toUs - b.toUs);
  const leaderNames = new Set(leaders.map((leader) => leader.node));
  const lastUs = findings.reduce((max, finding) => Math.max(max, periodOf(finding).toUs), -Infinity);
  // The first leader's block starts with the lanes, unless its election is a finding or all that there is.
  const startUpEnd = Math.min(leaders[0]?.event ?? -1, ...findings.slice(0, 1).map(({ event }) => event - 1));
  let isStartUp = findings.length > 0;
  let [next, incident] = [0, 0];
  for (const event of [...noted, ...findings.map((finding) => finding.event)]) show(event);
  return {
    hidden,
    advance(maxSteps) {
      for (const to = Math.min(length, next + maxSteps); next < to; next++) classify(next);
      return next === length;
    },
  };

  /** Shows an event with the message that it ends, or that caused it. */
  function show(event: number): void {
    if (event < 0 || event >= length) return;
    hidden[event] = 0;
    const trigger = triggerOf(trace, event);
    if (isSendOrDelivery(kind[trigger]!) && partner[trigger]! >= 0) hidden[trigger] = hidden[partner[trigger]!] = 0;
  }

  function classify(i: number): void {
    isStartUp &&= i <= startUpEnd && !FAULTS.has(kind[i]!);
    if (FAULTS.has(kind[i]!)) {
      if (kind[i] === KIND.crash) looks[node[i]!] = undefined;
      // Logs often end with the shutdown of all nodes.
      if (kind[i] !== KIND.crash || partner[i]! >= 0 || findings.length === 0 || t[i]! <= lastUs) show(i);
    } else if (kind[i] === KIND.violation) show(i);
    else if (kind[i] === KIND.deliver && partner[i]! >= 0 && looks[node[i]!] === 'seeks') onResponse(i);
    else if (kind[i] === KIND.state) onState(i);
    else if (kind[i] === KIND.note && isInIncident(i) && (trace.detail(i) as EventDetails['note']).log === undefined)
      showFirst(i, 'note');
  }

  function onState(i: number): void {
    const { role } = trace.detail(i) as EventDetails['state'];
    if (role === undefined) return;
    const lane = node[i]!;
    const before = looks[lane];
    const look = (looks[lane] = bandLookOf(role, bandShow(header, header.nodes[lane]!.role)) ?? 'works');
    if (isStartUp) return;
    const trigger = triggerOf(trace, i);
    if (look !== 'rests' && kind[trigger] === KIND.deliver && partner[trigger]! >= 0) show(i);
    // A monitor that leads one failover, such as a sentinel, needs no row for the end of that role.
    if (look === 'leads' ? before !== 'leads' : before === 'leads' && leaderNames.has(header.nodes[lane]!.id)) show(i);
    if (look === 'leads' && before !== 'leads' && isInIncident(i)) showVotes(lane);
    else if (look === 'seeks' && isInIncident(i)) showFirst(i, 'candidacy');
    received.delete(lane);
  }

  function onResponse(i: number): void {
    const messages = received.get(node[i]!) ?? { label: '', from: new Map<number, number>() };
    received.set(node[i]!, messages);
    messages.label = labelOf(trace, i);
    messages.from.set(node[partner[i]!]!, i);
  }

  function showVotes(winner: number): void {
    const { label, from } = received.get(winner) ?? {};
    for (const vote of from?.values() ?? []) {
      if (labelOf(trace, vote) !== label) continue;
      show(vote);
      const request = cause[partner[vote]!]!;
      if (kind[request] === KIND.deliver && partner[request]! >= 0) show(request);
    }
  }

  function showFirst(i: number, what: string): void {
    const key = `${node[i]} ${what}`;
    if (!told.has(key)) show(i);
    told.add(key);
  }

  /** Without a finding, all of the log counts. Call with events in order. */
  function isInIncident(i: number): boolean {
    while (incident < incidents.length && incidents[incident]!.toUs < t[i]!) {
      incident++;
      told.clear();
    }
    if (isStartUp) return false;
    return findings.length === 0 || (incidents[incident]?.fromUs ?? Infinity) <= t[i]!;
  }
}
