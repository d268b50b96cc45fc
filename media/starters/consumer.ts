// Consumer: a crash between its work and its offset commit skips
// or repeats a message. The parameters below are the remedies.
// Assumes that nodes crash or pause, and that a request can be
// lost or delayed. There is one partition, one consumer and no
// rebalance, and each message has a unique ID.
// See: faultline notes ch8/unreliable-networks#offset-commits
import { Node, parameters, type Rules } from './faultline';

const params = parameters({ commitLast: false, deduplicate: false });
const LOG = ['msg-1', 'msg-2'];

// A class is a service, and its methods are its endpoints.
export class Broker extends Node {
  static durable = ['offset']; // A crash resets other fields.
  offset = 0;
  fetch() { return { offset: this.offset, id: LOG[this.offset] }; }
  commit(next: number) { this.offset = Math.max(this.offset, next); }
}

export class Consumer extends Node {
  async run() { // It starts with the service, and after each crash.
    const broker = this.one(Broker);
    for (;;) {
      try {
        const { offset, id } = await this.within(100, broker.fetch());
        if (id === undefined) return; // The end of the log.
        const commit = () => this.within(100, broker.commit(offset + 1));
        if (!params.commitLast) await commit();
        await this.within(100, this.one(Database).insert(id));
        if (params.commitLast) await commit();
      } catch {} // After a timeout, the loop fetches again.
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

// An invariant returns true, or a description of the violation.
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
