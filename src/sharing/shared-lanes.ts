/** The names of the lanes, queues and peers in a shared copy. Services and hosts are kept, and the others are shortened. */
import type { NameForms } from '../span-analysis/operation-names';
import { HOST_NAME, PLAIN_WORD, shortenName } from '../span-analysis/shortened-names';
import { recordedFacts } from '../spans/facts/recorded-facts';
import type { SpanFacts } from '../spans/facts/span-facts';
import { IP_ADDRESS } from '../spans/lane-names';
import { clusterLogsOf } from '../trace/cluster/report';
import { hasSpanNames } from '../trace/origin';
import { explainedOf } from '../trace/span-report/explained';
import type { Explained } from '../trace/span-report/explained';
import { KIND } from '../trace/trace';
import type { Trace } from '../trace/trace';
import { createNameList } from './distinct-names';
import type { Quoter } from './quotations';
import { savedAttributesAt } from './saved-attributes';

export interface SharedLanes {
  /** Takes the name of a lane, a service or a callee of this trace. */
  name(name: string): string;
  /** Takes a node that an event names. It may have no lane. */
  node(id: string): string;
  /** Passes all shortened names to the quoter. */
  visit(): void;
}

/** Translates the recorded ids in the settings of a view, such as those of its hidden lanes. */
export function sharedLaneIds(original: Trace, copy: Trace, ids: readonly string[]): string[] {
  const shared = new Map(original.header.nodes.map(({ id }, node) => [id, copy.header.nodes[node]!.id]));
  return ids.flatMap((id) => shared.get(id) ?? []);
}

export function createSharedLanes(trace: Trace, quoter: Quoter): SharedLanes {
  // The patterns of a cluster name only its members.
  if (clusterLogsOf(trace) !== undefined) return { name: (name) => name, node: (id) => id, visit() {} };
  const all = hasSpanNames(trace.header) ? spanParties(trace) : logParties(trace);
  const forms = new Map(all.map((each) => [each.whole, each]));
  const list = createNameList(quoter);
  list.add(forms.values());
  const name = (whole: string): string => list.shared(forms.get(whole) ?? { whole, short: whole });
  return {
    name,
    node: (id) => list.shared(forms.get(id) ?? peerNameForms(id)),
    visit() {
      for (const whole of forms.keys()) name(whole);
    },
  };
}

/** `factsOf` returns those of a call to the peer. It is only needed for a name that may have a value. */
export function peerNameForms(whole: string, factsOf?: () => SpanFacts | undefined): NameForms {
  if (shortenName(whole, 'queue') === whole && !/[\\/]/.test(whole)) return { whole, short: whole };
  const facts = factsOf?.();
  const { db, message, address } = facts ?? {};
  const isHost = facts !== undefined && (db ?? message) === undefined && HOST_NAME.test(whole);
  // The lane of one of several database servers ends with its address.
  const last = whole.slice(whole.lastIndexOf(' ') + 1);
  const isAddress = address !== undefined && (withoutPort(last) === withoutPort(address) || IP_ADDRESS.test(last));
  const host = isAddress && HOST_NAME.test(last) ? last : '';
  const name = whole.slice(0, whole.length - host.length).trimEnd();
  const system = [db?.system, message?.system].find((each) => each !== undefined && PLAIN_WORD.test(each));
  const kind = isHost ? 'host' : db === undefined ? 'queue' : 'database';
  const short = name && (shortenName(name, kind) || (system ?? 'recipient'));
  return { whole, short: `${short} ${host}`.trim() };
}

function withoutPort(address: string): string {
  return address.replace(/:\d+$/, '');
}

/** A lane with spans is a service. The others are named after an attribute of a call. */
function spanParties(trace: Trace): NameForms[] {
  const [{ header }, explained] = [trace, explainedOf(trace)];
  const services = new Set(header.nodes.flatMap(({ id, role }) => (role === 'inferred' ? [] : id)));
  const calls = explained && analyzedCalls(trace, explained, services);
  const peers = new Set([...header.nodes.map(({ id }) => id), ...(calls?.keys() ?? [])]);
  let saved: ReadonlyMap<string, number> | undefined;
  const factsOf = (peer: string): SpanFacts | undefined => {
    const call = (calls ?? (saved ??= savedCalls(trace))).get(peer);
    if (call === undefined) return undefined;
    return recordedFacts(explained?.detail(call) ?? { attributes: savedAttributesAt(trace, call) });
  };
  return [
    ...Array.from(services, (whole) => ({ whole, short: whole })),
    ...[...peers].flatMap((peer) => (services.has(peer) ? [] : peerNameForms(peer, () => factsOf(peer)))),
  ];
}

/** Returns the first span that calls each peer, and adds the names of the services. A queue may have no lane. */
function analyzedCalls({ header }: Trace, { explanation }: Explained, services: Set<string>): Map<string, number> {
  const { length, texts, service, callee, peerLane } = explanation.spans;
  for (const id of new Set(service)) services.add(texts[id]!);
  const calls = new Map<string, number>();
  for (let span = 0; span < length; span++) {
    const [peer, lane] = [texts[callee[span]!], header.nodes[peerLane[span]!]?.id];
    if (peer !== undefined && !calls.has(peer)) calls.set(peer, span);
    if (lane !== undefined && !calls.has(lane)) calls.set(lane, span);
  }
  return calls;
}

/** Returns the first message to each lane. */
function savedCalls(trace: Trace): Map<string, number> {
  const calls = new Map<string, number>();
  for (let event = trace.length - 1; event >= 0; event--)
    if (trace.kind[event] === KIND.send) calls.set((trace.detail(event) as { to: string }).to, event);
  return calls;
}

/** A log may name any recipient, such as a customer's phone number. Only a node that has logged something is a host. */
function logParties({ header: { nodes }, length, kind, node }: Trace): NameForms[] {
  const silent = new Set(nodes.keys());
  for (let event = 0; event < length && silent.size > 0; event++)
    if (kind[event] !== KIND.deliver && kind[event] !== KIND.lose) silent.delete(node[event]!);
  return nodes.map(({ id }, n) => ({
    whole: id,
    short: shortenName(id, silent.has(n) ? 'recipient' : 'host') || 'node',
  }));
}
