// Consumer: a crash between its work and its offset commit skips
// or repeats a message. The parameters below are the remedies.
//
// Assumes that the consumer can crash and restart, and that a
// request can be delayed, but not lost. There is one partition,
// and each message has a unique ID.
// See: faultline notes ch7/files-and-crashes#idempotent-recovery
import { Node, parameters, type Rules } from './faultline';

const params = parameters({ commitLast: false, deduplicate: false });
const LOG = ['msg-1', 'msg-2'];

// A class is a service, and its methods are its endpoints.
export class Broker extends Node {
  static durable = ['offset']; // A crash resets other fields.
  offset = 0;
  fetch() { return { offset: this.offset, id: LOG[this.offset] }; }
  commit(offset: number) { this.offset = offset; }
}

export class Consumer extends Node {
  // The loop starts with the service, and after each crash.
  async run() {
    const broker = this.one(Broker);
    for (;;) {
      const { offset, id } = await broker.fetch();
      if (id === undefined) return; // The end of the log.
      if (!params.commitLast) await broker.commit(offset + 1);
      await this.one(Database).insert(id);
      if (params.commitLast) await broker.commit(offset + 1);
    }
  }
}

export class Database extends Node {
  static durable = ['rows'];
  rows: string[] = [];
  // The check and the write are atomic: no await separates them.
  insert(id: string) {
    if (params.deduplicate && this.rows.includes(id)) return;
    this.rows.push(id);
  }
}

// A rule returns true, or a description of the violation.
export const always: Rules = {
  'processed-at-most-once': (world) => {
    const { rows } = world.one(Database);
    const twice = rows.find((id, i) => rows.indexOf(id) < i);
    return !twice || `${twice} is processed twice`;
  },
};

export const atEnd: Rules = {
  'processed-at-least-once': (world) => {
    const { rows } = world.one(Database);
    const skipped = LOG.find((id) => !rows.includes(id));
    return !skipped || `${skipped} is never processed`;
  },
};
