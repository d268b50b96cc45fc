/** The example that “New Protocol…” starts from: synchronous replication to one follower. */
import { reservedNameProblem } from '../base/files/file-names';

const CODE = `import { Client, Node, type Rules } from './faultline';

// An exported class is a role. Its fields are its memory, and its
// methods are the messages that it accepts.
export class Follower extends Node {
  static durable = ['log']; // A crash clears all other fields.
  log: string[] = [];

  append(value: string) {
    if (!this.log.includes(value)) this.log.push(value);
  }
}

export class Leader extends Node {
  async write(value: string) {
    // Try it: remove "await". The search then finds a run that
    // loses an acknowledged write.
    await this.one(Follower).append(value);
  }
}

// The methods of a client are the operations of the workload.
export class User extends Client {
  static names = ['alice', 'bob'];

  async save({ value = 'tea' }) {
    await this.within(200, this.one(Leader).write(value));
  }
}

// An invariant returns true, or a description of the violation.
export const atEnd: Rules = {
  'acknowledged-writes-survive': (world) => {
    const { log } = world.one(Follower);
    const lost = world.operations.find(
      ({ status, args }) => status === 'ok' && !log.includes(args.value),
    );
    return !lost || \`the follower lacks “\${lost.args.value}”\`;
  },
};
`;

export const PROTOCOL_NAME_RULE =
  'Use letters, digits, “-” and “_”. The name “faultline” is reserved, and so are the device names of Windows, such as “con”.';

/** The name “faultline” would hide the API's type declarations. */
export function isProtocolName(name: string): boolean {
  return (
    /^[a-z\d][\w-]{0,59}$/i.test(name) && name.toLowerCase() !== 'faultline' && reservedNameProblem(name) === undefined
  );
}

interface ExampleProject {
  /** The text of each file, by its name. */
  readonly files: { readonly [name: string]: string };
  /** The names of the two files. */
  readonly code: string;
  readonly scenario: string;
}

export function exampleProject(name: string): ExampleProject {
  const [code, scenario] = [`${name}.ts`, `${name}.scenario.yaml`];
  const text = `faultline: 1
title: "Synchronous replication: the leader waits for the follower"
model: ./${code}
workload:
  - { at: 0ms, client: alice, op: save, args: { value: tea } }
  - { at: 100ms, client: bob, op: save, args: { value: milk } }
until: 1s
explore: { faults: 1 } # After each edit, a search tries every schedule with up to this many faults.
expect:
  - holds: acknowledged-writes-survive
`;
  return { files: { [code]: CODE, [scenario]: text }, code, scenario };
}
