/** Finds the lane of a peer that has no span for a call: a lane that exists already, or an inferred lane. */
import { nodeName } from '../trace/names';
import { factsOf } from './facts/read-facts';
import { hostOf } from './urls';
import type { LinkedSpans } from './link-spans';
import { createPeerNames } from './peer-names';
import type { Span } from './span';

export interface Peers {
  /** Returns the lane of the peer of a span, or -1 if the span names no peer. */
  laneOf(span: number): number;
  /** The spans whose peer is one of several instances of a service, and was chosen by its address. */
  readonly guessed: readonly number[];
  /** Maps the names that lanes have without the rest of the recording to those lanes. */
  readonly formerLanes: ReadonlyMap<string, number>;
}

const DEFAULT_PORT = /:(?:80|443)$/;
/** The port, and the suffix of a service's name in the DNS of Kubernetes. */
const HOST_SUFFIX = /(?:\.[\w-]+\.svc(?:\.cluster\.local)?)?(?::\d+)?$/;

export function createPeers(context: Pick<LinkedSpans, 'spans' | 'lanes' | 'pairs'>): Peers {
  const { spans, lanes } = context;
  const byAddress = lanesByAddress(context);
  // Spans may come without the rest of their recording.
  const ownNames = createPeerNames();
  ownNames.learn(spans);
  const recorded = new Map(lanes.lanes.map(({ name }, lane) => [name.toLowerCase(), lane]));
  const inferred = new Map<string, number>();
  const usedNames = new Set<string>();
  const guessed: number[] = [];
  const formerLanes = new Map<string, number>();
  return { laneOf, guessed, formerLanes };

  function laneOf(i: number): number {
    const [span, lane] = [spans[i]!, findLane(i)];
    const { recordedPeer, serverName, address } = factsOf(span);
    if (recordedPeer === undefined || lane < 0) return lane;
    const names = [ownNames.serverNameOf(span) ?? recordedPeer, endpointOf(span, recordedPeer)];
    if (serverName !== undefined) names.push(`${recordedPeer} ${address}`);
    for (const name of names.map(nodeName)) if (!formerLanes.has(name)) formerLanes.set(name, lane);
    return lane;
  }

  function findLane(i: number): number {
    const span = spans[i]!;
    const address = factsOf(span).address;
    const known = address === undefined ? undefined : byAddress.get(address);
    if (known !== undefined && known >= 0) {
      if (lanes.lanes[known]!.isInstance) guessed.push(i);
      return known;
    }
    const name = factsOf(span).peer;
    if (name === undefined || name === lanes.lanes[lanes.of[i]!]!.name || name === span.process.service) return -1;
    // `bank:8080` is the service `bank`, if that has a lane.
    const service = recorded.get(name.replace(HOST_SUFFIX, '').toLowerCase());
    if (service !== undefined && service !== lanes.of[i]) return service;
    const serverName = factsOf(span).serverName ?? ownNames.serverNameOf(span);
    return serverName === undefined ? inferredLane(name, endpointOf(span, name)) : inferredLane(serverName);
  }

  /** Returns one lane for each endpoint. Its first call names it, unless another endpoint has that name. */
  function inferredLane(name: string, endpoint = name): number {
    const key = endpoint.replace(DEFAULT_PORT, '');
    let lane = inferred.get(key);
    if (lane === undefined) {
      inferred.set(key, (lane = lanes.inferred(usedNames.has(name) ? key : name)));
      usedNames.add(name);
    }
    return lane;
  }
}

/** Adds the port of the URL to a peer's name if that is the host of the URL. */
function endpointOf(span: Span, name: string): string {
  const host = hostOf(factsOf(span).http?.url ?? '');
  return host?.startsWith(`${name}:`) === true ? host : name;
}

/** Maps the addresses of paired calls to the server's lane, or to -1 if an address led to several lanes. */
function lanesByAddress({
  spans,
  lanes,
  pairs,
}: Pick<LinkedSpans, 'spans' | 'lanes' | 'pairs'>): ReadonlyMap<string, number> {
  const lane = lanes.of;
  const byAddress = new Map<string, number>();
  for (const [client, serverSpans] of pairs.servers) {
    const address = factsOf(spans[client]!).address;
    // A host without a port may be a gateway in front of several services.
    if (address === undefined || !/:\d+$/.test(address)) continue;
    for (const server of serverSpans) {
      const previous = byAddress.get(address);
      byAddress.set(address, previous === undefined || previous === lane[server] ? lane[server]! : -1);
    }
  }
  return byAddress;
}
