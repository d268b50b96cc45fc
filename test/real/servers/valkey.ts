/** Valkey servers, a Sentinel and a cluster, with valkey-cli as their client. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listensOn } from '../lab/lab';
import type { Lab, Node } from '../lab/lab';
import { HOST, freePort } from '../lab/ports';
import { until } from '../lab/waiting';
import type { System } from '../system';

export const VALKEY: System = {
  name: 'Valkey',
  programs: ['valkey-server', 'valkey-cli'].map((name) => ({ name, packages: 'conda-forge: valkey-server' })),
  releaseParts: 2,
  versionCommand: ['valkey-server', '--version'],
};

export interface Valkey {
  readonly node: Node;
  /** Sends commands over one connection, and returns the replies, including errors, one per line. */
  send(...commands: readonly string[]): Promise<string>;
  restart(): Promise<void>;
}

export function cliCommand(port: number): string[] {
  return ['valkey-cli', '-h', HOST, '-p', String(port)];
}

async function start(
  lab: Lab,
  node: Node,
  settings: readonly string[],
  flags: readonly string[] = [],
): Promise<Valkey> {
  const directory = join(lab.directory, node.name);
  const file = join(directory, 'valkey.conf');
  mkdirSync(directory);
  writeFileSync(file, [`bind ${HOST}`, `port ${node.port}`, `dir "${directory}"`, ...settings, ''].join('\n'));
  const restart = async (): Promise<void> => {
    await node.serve(['valkey-server', file, ...flags]);
    await until(async () => (await send('PING')) === 'PONG');
  };
  const send: Valkey['send'] = (...commands) => {
    if (!node.isUp) throw new Error(`${node.name} is down`);
    return lab.run(cliCommand(node.port), { input: `${commands.join('\n')}\n` });
  };
  await restart();
  return { node, send, restart };
}

/** Starts a server that syncs each write to disk. With `primary`, it waits until it replicates that server. */
export async function startValkey(lab: Lab, name: string, primary?: Valkey): Promise<Valkey> {
  const node = await lab.node(name);
  const server = await start(lab, node, [
    'appendonly yes',
    'appendfsync always',
    'repl-diskless-sync-delay 0',
    `replica-announce-port ${node.proxyPort}`,
    ...(primary === undefined ? [] : [`replicaof ${HOST} ${primary.node.proxyPort}`]),
  ]);
  if (primary !== undefined) await replicates(server, primary);
  return server;
}

/** Waits until the server is a replica that has all writes of the primary. */
export async function replicates(replica: Valkey, primary: Valkey): Promise<void> {
  const offset = async (server: Valkey): Promise<string | undefined> =>
    /master_repl_offset:(\d+)/.exec(await server.send('INFO replication'))?.[1];
  await until(async () => (await replica.send('INFO replication')).includes('master_link_status:up'));
  await until(async () => (await primary.send('INFO replication')).includes('state=online'));
  await until(async () => (await offset(primary)) === (await offset(replica)));
}

/** Starts a single Sentinel for the group `db`. With a quorum of 2 it reports a failure, but starts no failover. */
export async function startSentinel(lab: Lab, name: string, primary: Valkey, quorum: number): Promise<Valkey> {
  const settings = [
    `sentinel monitor db ${HOST} ${primary.node.proxyPort} ${quorum}`,
    'sentinel down-after-milliseconds db 4000',
    // On a busy machine, the replica may seem down too. Sentinel then retries after twice this timeout.
    'sentinel failover-timeout db 10000',
  ];
  const sentinel = await start(lab, await lab.node(name), settings, ['--sentinel']);
  await until(async () => /master-link-status\nok/.test(await sentinel.send('SENTINEL REPLICAS db')));
  return sentinel;
}

/** Starts a cluster of two nodes, in which the first owns all slots. */
export async function startCluster(lab: Lab, names: readonly [string, string]): Promise<[Valkey, Valkey]> {
  const startMember = async (name: string, busPort: number): Promise<Valkey> => {
    const member = await start(lab, await lab.node(name), ['cluster-enabled yes', `cluster-port ${busPort}`]);
    await listensOn(member.node.server, busPort);
    return member;
  };
  const busPort = await freePort();
  const members = await Promise.all([startMember(names[0], await freePort()), startMember(names[1], busPort)]);
  await members[0].send('CLUSTER ADDSLOTSRANGE 0 16383', `CLUSTER MEET ${HOST} ${members[1].node.port} ${busPort}`);
  for (const member of members)
    await until(async () => /cluster_state:ok[^]*cluster_known_nodes:2/.test(await member.send('CLUSTER INFO')));
  await until(async () => !(await members[0].send('CLUSTER NODES')).includes('handshake'));
  return members;
}
