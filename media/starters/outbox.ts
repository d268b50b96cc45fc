// Outbox: a service stores an order and then publishes an event.
// A crash between these two writes loses the event.
//
// Assumes that services crash and restart, and that the broker
// (not modelled) can lose, delay or duplicate an event. The
// outbox is a table in the same database as the orders.
// See: faultline notes ch7/atomic-commit
import { Client, Node, parameters, type Rules } from './faultline';

const params = parameters({ outbox: false, deduplicate: false });

export class Orders extends Client {
  static durable = ['orders', 'outbox']; // These survive a crash.
  orders: string[] = [];
  outbox: string[] = [];
  async place({ id = 'order-1' }) {
    this.orders.push(id); // One transaction, until the next await.
    if (params.outbox) this.outbox.push(id);
    await this.sleep(10); // The commit's latency.
    if (!params.outbox) this.one(Shipping).tell.placed(id);
  }
  // The relay starts with the service, and after each crash.
  async run() {
    for (;;) {
      await this.until(() => this.outbox.length > 0);
      await this.sleep(20); // The relay's polling delay.
      const id = this.outbox[0]!;
      try {
        await this.within(100, this.one(Shipping).placed(id));
        this.outbox.shift();
      } catch {} // The event stays in the outbox for a retry.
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

// A rule returns true, or a description of the violation.
export const always: Rules = {
  'shipped-at-most-once': (world) => {
    const { shipped } = world.one(Shipping);
    const twice = shipped.find((id, i) => shipped.indexOf(id) < i);
    return !twice || `${twice} is shipped twice`;
  },
};
export const atEnd: Rules = {
  'shipped-at-least-once': (world) => {
    const { orders } = world.one(Orders);
    const { shipped } = world.one(Shipping);
    const lost = orders.find((id) => !shipped.includes(id));
    return !lost || `${lost} is stored, but never shipped`;
  },
};
