/**
 * Names the peers of calls from a whole recording, so that a callee without spans, and each server of a database, has
 * the same name in every trace. One trace alone often has only the address, or calls only one of the servers.
 */
import { factsOf, withFacts } from './facts/read-facts';
import { MAX_INSTANCES } from './lane-names';
import { isUnnamed } from './span';
import type { Span } from './span';
import { mayBeTriggered } from './triggered-work';

export interface PeerNames {
  /** Increases whenever a name may have changed. */
  readonly revision: number;
  /** Takes all spans that a trace has so far. */
  learn(spans: readonly Span[]): void;
  /** Returns the name of a call's database with its address, if that database has several servers. */
  serverNameOf(call: Span): string | undefined;
  /** Sets the facts `peer` and `serverName`, and returns whether any has changed. */
  apply(spans: readonly Span[]): boolean;
}

/** The default ports of PostgreSQL, MySQL, SQL Server, Redis and MongoDB, which some drivers omit. */
const DATABASE_PORT = /:(?:5432|3306|1433|6379|27017)$/;
const LOOPBACK = /^(?:127\.0\.0\.1|\[?::1\]?)(?=:|$)/;
/** A receiver runs for days. Beyond this number, it forgets the oldest address or database, and may learn it again. */
const MAX_NAMES = 100_000;

export function createPeerNames(): PeerNames {
  /** The service of each endpoint, or '' if it has several. */
  const services = new Map<string, string>();
  /** For each database: the address of each of its servers. */
  const databases = new Map<string, Map<string, string>>();
  let revision = 0;

  function learnService(client: Span, server: Span): void {
    const endpoint = endpointOf(client);
    if (endpoint === undefined || mayBeTriggered(client, server)) return;
    const [known, { service }] = [services.get(endpoint), server.process];
    if (known === service || known === '') return;
    setWithinLimit(services, endpoint, known === undefined && !isUnnamed(server.process) ? service : '');
    revision++;
  }

  function learnServer(call: Span): void {
    const { peer = '', address = '' } = factsOf(call);
    if (!databases.has(peer)) setWithinLimit(databases, peer, new Map());
    const servers = databases.get(peer)!;
    const known = servers.get(serverKey(address));
    // Of several spellings of an address, the order of the spans must not choose one. That with a port sorts last.
    if (known === undefined ? servers.size > MAX_INSTANCES : known >= address) return;
    servers.set(serverKey(address), address);
    if (servers.size > 1) revision++;
  }

  function serverNameOf(call: Span): string | undefined {
    const { peer = '', address } = factsOf(call);
    const servers = databases.get(peer);
    if (address === undefined || servers === undefined || servers.size < 2 || servers.size > MAX_INSTANCES) return;
    const server = servers.get(serverKey(address));
    return server && `${peer} ${server}`;
  }

  /** Only a peer that is known by nothing but its address gets another name. */
  function applyTo(call: Span): boolean {
    const facts = factsOf(call);
    if (facts.address === undefined) return false;
    const recorded = facts.recordedPeer ?? facts.peer;
    const service = recorded === facts.address && call.kind === 'client' ? services.get(endpointOf(call)!) : undefined;
    const peer = service && service !== call.process.service ? service : recorded;
    const serverName = serverNameOf(call);
    if (peer === facts.peer && serverName === facts.serverName) return false;
    withFacts(call, { ...facts, peer, recordedPeer: recorded, serverName });
    return true;
  }

  return {
    get revision() {
      return revision;
    },
    learn(spans) {
      const calls = spans.filter((span) => span.kind === 'client' && factsOf(span).address !== undefined);
      if (calls.length === 0) return;
      const byId = new Map(calls.map((call) => [call.id, call]));
      for (const span of spans) {
        // In Zipkin's format, a server span has the ID of its client span.
        const client = span.kind === 'server' ? (byId.get(span.id) ?? byId.get(span.parent ?? '')) : undefined;
        if (client !== undefined) learnService(client, span);
      }
      const statements = calls.filter((call) => factsOf(call).db?.system !== undefined);
      // An ORM may record only the host, while the driver's span inside it has the port too.
      const outer = new Set(statements.map(({ parent }) => parent));
      for (const call of statements) if (!outer.has(call.id)) learnServer(call);
    },
    serverNameOf,
    apply: (spans) => spans.reduce((hasChanged, span) => applyTo(span) || hasChanged, false),
  };
}

/** A host without a port may be a gateway in front of several services, so the first segment of the path counts too. */
function endpointOf(call: Span): string | undefined {
  const { address, http } = factsOf(call);
  if (address === undefined) return undefined;
  return /:\d+$/.test(address) ? address : `${address}/${http?.path?.split('/', 2)[1] ?? ''}`;
}

function serverKey(address: string): string {
  return address.replace(DATABASE_PORT, '').replace(LOOPBACK, 'localhost');
}

function setWithinLimit<V>(map: Map<string, V>, key: string, value: V): void {
  if (map.set(key, value).size > MAX_NAMES) map.delete(map.keys().next().value!);
}
