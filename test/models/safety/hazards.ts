/**
 * Generates runs with the hazards that short random delays do not produce: messages that outlive a timeout or an
 * election, duplicates that arrive after a restart, crashes inside a handler, and power cuts between two syncs.
 */
import type { Plain, PlainObject } from '../../../src/base/plain';
import type { FaultSpec, WorkloadItem, WorldSpec } from '../../../src/kernel/api/spec';
import { createSeededRandom } from '../run';

/** An argument: a constant, a list to choose from, or a function of the operation's number for unique values. */
type Argument = string | number | readonly Plain[] | ((number: number) => Plain);
export type Operation = readonly [name: string, args?: { readonly [name: string]: Argument }];

export interface Hazards {
  /** The random workload draws from these operations. */
  readonly operations: readonly Operation[];
  /** The number of operations; 8 by default. */
  readonly count?: number;
  /** Each run adds one of these sets of parameters. */
  readonly variants?: readonly PlainObject[];
  /** The roles whose crashes are power cuts. */
  readonly powerCuts?: readonly string[];
  /** False if the protocol assumes that the network does not duplicate messages. */
  readonly duplicates?: false;
  /** False if the protocol counts a node that crashes inside a handler as faulty. */
  readonly crashesInHandlers?: false;
  /** The max number of restarts; 3 by default. */
  readonly restarts?: number;
}

type Random = ReturnType<typeof createSeededRandom>;

const oneOf = <T>(random: Random, items: readonly T[]): T => items[random(items.length)]!;

/** Returns the world of one seed. The workload takes up to a third of the run. */
export function withHazards(world: WorldSpec, hazards: Hazards, seed: number): WorldSpec {
  const random = createSeededRandom(seed);
  const scaleUs = oneOf(random, [1_000, 5_000, 10_000, 20_000]);
  const workload = workloadOf(random, world, hazards);
  const { variants = [{}], duplicates = true, restarts = 3 } = hazards;
  const faults = Array.from({ length: random(restarts + 1) }, () =>
    restartOf(random, world, hazards, oneOf(random, workload).atUs + random(oneOf(random, [3, 10]) * scaleUs), scaleUs),
  );
  return {
    ...world,
    seed,
    params: { ...world.params, ...oneOf(random, variants) },
    network: {
      ...world.network,
      latency: { kind: 'pareto', scaleUs, shape: oneOf(random, [0.7, 0.7, 1, 1.5]) },
      duplicate: duplicates ? oneOf(random, [0, 0.3]) : 0,
    },
    workload,
    faults: [...world.faults, ...faults.flat()],
    limits: { ...world.limits, events: 10_000 },
  };
}

function workloadOf(random: Random, { model, nodes, untilUs }: WorldSpec, hazards: Hazards): WorkloadItem[] {
  const { operations, count = 8 } = hazards;
  const spanUs = Math.floor(untilUs / oneOf(random, [3, 3, 10]));
  const timesUs = Array.from({ length: count }, () => random(spanUs)).sort((a, b) => a - b);
  return timesUs.map((atUs, i) => {
    const [op, given = {}] = oneOf(random, operations);
    const { role, args: specs } = model.operations[op]!;
    const clients = nodes.filter((node) => node.role === role);
    const args = Object.entries(specs).map(([name, spec]) => [
      name,
      valueOf(random, given[name] ?? spec.default, i + 1),
    ]);
    return { atUs, client: oneOf(random, clients).id, op, args: Object.fromEntries(args) as PlainObject };
  });
}

function valueOf(random: Random, argument: Argument | boolean, number: number): Plain {
  if (typeof argument === 'function') return argument(number);
  return typeof argument === 'object' ? oneOf(random, argument) : argument;
}

/** Restarts a random node. Copies of the messages to that node arrive later, some of them after the restart. */
function restartOf(
  random: Random,
  { nodes, untilUs }: WorldSpec,
  hazards: Hazards,
  atUs: number,
  scaleUs: number,
): FaultSpec[] {
  const { id: node, role } = oneOf(random, nodes);
  const downUs = oneOf(random, [1, 1_000, 30_000]);
  const event = { kind: oneOf(random, ['state', 'send'] as const), nth: 1 + random(oneOf(random, [5, 30])) };
  const faults: FaultSpec[] = [
    hazards.crashesInHandlers !== false && random(2) === 0
      ? { kind: 'crash', node, on: 'after', event, restartAfterUs: downUs }
      : { kind: 'crash', node, atUs: atUs + 1, restartUs: atUs + 1 + downUs },
  ];
  if (hazards.duplicates !== false)
    faults.push({
      kind: 'duplicate',
      to: node,
      afterUs: downUs + 1 + random(oneOf(random, [10 * scaleUs, 100 * scaleUs, untilUs >> 3])),
    });
  if (hazards.powerCuts?.includes(role) === true) {
    const keep = [1, 2, 3, 4].filter(() => random(2) === 0);
    const cut = oneOf(random, [{}, { loseUnsynced: false, torn: true }, { keep }]);
    faults.push({ kind: 'disk', node, atUs: 0, loseUnsynced: true, torn: false, ...cut });
  }
  return faults;
}
