/** The environment of one experiment: a temporary directory, nodes with their processes, and the network between them. */
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createProxies } from './network';
import type { Network } from './network';
import { freePort } from './ports';
import { startProcess } from './process';
import type { Process, ProcessOptions } from './process';
import { ownsSocket, socketAt } from './procfs';
import { until } from './waiting';

/** A node of the scenario. The network applies its faults to all processes of a node. */
export interface Node {
  readonly name: string;
  /** The port of its server. Connections to it bypass the network faults. */
  readonly port: number;
  /** The port through which the other nodes reach its server. */
  readonly proxyPort: number;
  readonly processes: readonly Process[];
  readonly isUp: boolean;
  /** The running server. Throws if it is down, because another program may then have its port. */
  readonly server: Process;
  start(command: readonly string[], options?: ProcessOptions): Process;
  /** Starts the server, and waits until that process listens on `port`. */
  serve(command: readonly string[], options?: ProcessOptions): Promise<void>;
  crash(): Promise<void>;
}

export interface Lab {
  readonly directory: string;
  readonly network: Network;
  readonly processes: readonly Process[];
  node(name: string): Promise<Node>;
  start(command: readonly string[], options?: ProcessOptions): Process;
  /** Runs a command to its end, and returns its output. Throws unless it exits with status 0. */
  run(command: readonly string[], options?: ProcessOptions & { readonly input?: string }): Promise<string>;
  /** Registers a cleanup that runs after the processes are killed. It must be synchronous. */
  onClose(cleanup: () => void): void;
  close(): void;
}

const openLabs = new Set<Lab>();

/** Kills all processes and deletes all files. It is synchronous, so an exit handler can call it. */
export function closeAllLabs(): void {
  // The processes are killed first, so that a failed deletion in one lab leaves no server of another running.
  for (const { processes } of openLabs) for (const each of processes) void each.kill();
  for (const lab of openLabs) lab.close();
}

export function createLab(): Lab {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-real-'));
  // PostgreSQL may run as another user.
  chmodSync(directory, 0o711);
  const processes: Process[] = [];
  const cleanups: (() => void)[] = [];
  const nodes = new Map<string, Node>();
  const network = createProxies(nodes);
  const lab: Lab = {
    directory,
    network,
    processes,
    async node(name) {
      nodes.set(name, createNode(lab, { name, port: await freePort(), proxyPort: await network.open(name) }));
      return nodes.get(name)!;
    },
    start(command, options) {
      if (!openLabs.has(lab)) throw new Error('The experiment has ended');
      processes.push(startProcess(command, directory, options));
      return processes.at(-1)!;
    },
    async run(command, { input = '', ...options } = {}) {
      const child = lab.start(command, options);
      child.write(input);
      child.endInput();
      const status = await child.exited;
      processes.splice(processes.indexOf(child), 1);
      if (status !== 0) throw new Error(`${command.join(' ')} failed: ${child.output}`);
      return child.output.trim();
    },
    onClose: (cleanup) => void cleanups.push(cleanup),
    close() {
      openLabs.delete(lab);
      for (const each of processes) void each.kill();
      network.close();
      for (const cleanup of cleanups) cleanup();
      rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
    },
  };
  openLabs.add(lab);
  return lab;
}

function createNode(lab: Lab, address: Pick<Node, 'name' | 'port' | 'proxyPort'>): Node {
  const processes: Process[] = [];
  let server: Process | undefined;
  const node: Node = {
    ...address,
    get processes() {
      return processes.filter(({ isRunning }) => isRunning);
    },
    get isUp() {
      return server?.isRunning === true;
    },
    get server() {
      if (!node.isUp) throw new Error(`${node.name} is down`);
      return server!;
    },
    start(command, options) {
      processes.push(lab.start(command, options));
      return processes.at(-1)!;
    },
    async serve(command, options) {
      const started = node.start(command, options);
      await listensOn(started, node.port);
      server = started;
    },
    async crash() {
      server = undefined;
      await Promise.all(processes.map((each) => each.kill()));
    },
  };
  return node;
}

/** Waits until this process, and not another program, listens on the port. */
export async function listensOn(server: Process, port: number): Promise<void> {
  await until(async () => {
    if (!server.isRunning) throw new Error(`${server.command[0]} exited before it listened on port ${port}`);
    const inode = await socketAt(port);
    return inode !== undefined && ownsSocket(server.pid, inode);
  });
}
