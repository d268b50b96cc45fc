/** The live, read-only view of a world for invariants and statistics. */
import { KIND } from './event';
import type { PlainObject } from '../base/plain';
import type { EventDetails } from './event';
import type { EventLog } from './log';
import type { FilesView, Monitor, NodeView, OperationView, WorldView } from './api/model';
import type { UserCodeView } from './api/user-code';
import { readPosix } from './disk/posix-files';
import type { Tree } from './disk/posix-files';
import { MonitorRunner } from './monitors';
import { isPaused } from './state';
import type { NodeState, WorldState } from './state';

/** Returns the view of a world. There is one per world, because it caches lookups and monitor states. */
export function viewOf(world: WorldState): WorldView {
  world.view ??= new LiveView(world);
  return world.view;
}

class LiveView implements UserCodeView {
  readonly params: PlainObject;
  readonly nodes: readonly NodeView[];
  readonly log: EventLog;
  private readonly world: WorldState;
  private readonly roles = new Map<string, readonly NodeView[]>();
  /** Indices of the state events, by node and field. */
  private readonly changeEvents = new Map<string, Map<string, number[]>>();
  /** Index of the first event that `changes` has not scanned. */
  private scanned = 0;
  private readonly monitors = new MonitorRunner(this);

  constructor(world: WorldState) {
    this.world = world;
    this.params = world.spec.params;
    this.log = world.log;
    this.nodes = world.nodes.map((node) => new LiveNode(node));
  }

  get nowUs(): number {
    return this.world.nowUs;
  }

  get operations(): readonly OperationView[] {
    return this.world.operations;
  }

  get ruleMemory(): PlainObject | undefined {
    return this.world.ruleMemory;
  }

  set ruleMemory(memory: PlainObject | undefined) {
    this.world.ruleMemory = memory;
  }

  get optIns(): readonly string[] | undefined {
    return this.world.spec.optIns;
  }

  byRole(role: string): readonly NodeView[] {
    let nodes = this.roles.get(role);
    if (nodes === undefined) {
      nodes = this.nodes.filter((node) => node.role === role);
      this.roles.set(role, nodes);
    }
    return nodes;
  }

  changes(node: string, field: string): readonly number[] {
    const { log, world } = this;
    for (; this.scanned < log.length; this.scanned++) {
      if (log.kind[this.scanned] !== KIND.state) continue;
      const id = world.nodes[log.node[this.scanned]!]!.id;
      const { set } = log.detail(this.scanned) as EventDetails['state'];
      for (const changed of Object.keys(set)) this.list(id, changed).push(this.scanned);
    }
    return this.list(node, field);
  }

  observe<S extends object>(monitor: Monitor<S>): Readonly<S> {
    return this.monitors.observe(monitor);
  }

  private list(node: string, field: string): number[] {
    let fields = this.changeEvents.get(node);
    if (fields === undefined) this.changeEvents.set(node, (fields = new Map<string, number[]>()));
    let list = fields.get(field);
    if (list === undefined) fields.set(field, (list = []));
    return list;
  }
}

class LiveNode implements NodeView {
  readonly id: string;
  readonly role: string;
  private readonly node: NodeState;

  constructor(node: NodeState) {
    this.id = node.id;
    this.role = node.role;
    this.node = node;
  }

  get up(): boolean {
    return this.node.up;
  }

  get paused(): boolean {
    return isPaused(this.node);
  }

  get state(): PlainObject {
    return this.node.state;
  }

  get memory(): unknown {
    return this.node.memory;
  }

  get files(): NodeView['files'] {
    const { files, posix } = this.node;
    if (posix === undefined)
      return { visible: Object.fromEntries(files?.visible ?? []), durable: Object.fromEntries(files?.durable ?? []) };
    const read = (tree: Tree): FilesView =>
      Object.fromEntries([...tree.names.keys()].map((file) => [file, readPosix(tree, file)!]));
    return { visible: read(posix.visible), durable: read(posix.durable) };
  }
}
