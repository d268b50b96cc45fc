// Outbox: a crash between storing an order and publishing its
// event loses the event. The parameters below are the remedies.
// Assumes that nodes crash, and that a message can be lost, delayed
// or duplicated. Publishing is a message; there is no broker.
// See: faultline notes ch7/atomic-commit#transactional-outbox
import { Client, Node, parameters, type Rules } from './faultline';
const params = parameters({ outbox: false, deduplicate: false });

export class Orders extends Client {
  async place({ id = 'order-1' }) {
    await this.one(Database).insert(id);
    if (!params.outbox) this.one(Shipping).tell.placed(id);
  }
}

export class Database extends Node {
  static durable = ['orders', 'outbox']; // These survive a crash.
  orders: string[] = [];
  outbox: string[] = [];
  insert(id: string) { // One transaction, because it has no await.
    if (this.orders.includes(id)) return; // The primary key.
    this.orders.push(id);
    if (params.outbox) this.outbox.push(id);
  }
  async run() { // The relay. It restarts after each crash.
    for (;;) {
      await this.until(() => this.outbox.length > 0);
      const id = this.outbox[0];
      try {
        await this.within(100, this.one(Shipping).placed(id));
        this.outbox.shift();
      } catch {} // After a timeout, the loop retries the event.
    }
  }
}

export class Shipping extends Node {
  static durable = ['shipped'];
  shipped: string[] = [];
  placed(id: string) {
    if (params.deduplicate && this.shipped.includes(id)) return;
    this.shipped.push(id);
  }
}

export const always: Rules = {
  'shipped-at-most-once': (world) => {
    const { shipped } = world.one(Shipping);
    const twice = shipped.find((id, i) => shipped.indexOf(id) < i);
    return !twice || `${twice} is shipped twice`;
  },
};
export const atEnd: Rules = {
  'shipped-at-least-once': (world) => {
    const { orders } = world.one(Database);
    const { shipped } = world.one(Shipping);
    const lost = orders.find((id) => !shipped.includes(id));
    return !lost || `${lost} is stored, but never shipped`;
  },
};
