// Webhook: a provider retries a notification, and the shop
// credits the payment twice. The parameter below is the remedy.
// Assumes that messages can be lost, delayed or duplicated, so
// events arrive in any order, and that every node can crash. A
// retry has the same event ID, and the ledger keeps every ID.
// See: faultline notes ch8/unreliable-networks#idempotency-keys
import { Client, Node, parameters, type Rules } from './faultline';

const params = parameters({ deduplicate: false });

// A client's methods are the operations in the scenario file.
export class Provider extends Client {
  events: string[] = []; // A crash ends their retries.
  async notify({ event = 'evt-1' }) {
    this.events.push(event);
    for (;;) {
      try {
        return await this.within(100, this.one(Shop).paid(event));
      } catch {} // After a timeout, the loop retries the request.
    }
  }
}

// A class is a service, and its methods are its endpoints.
export class Shop extends Node {
  async paid(event: string) {
    await this.one(Ledger).credit(event);
  }
}

export class Ledger extends Node {
  static durable = ['credits']; // A crash resets other fields.
  credits: string[] = [];

  // The check and the write are atomic: no await separates them.
  // A check in the shop would race with a concurrent retry.
  credit(event: string) {
    if (params.deduplicate && this.credits.includes(event)) return;
    this.credits.push(event);
  }
}

// An invariant returns true, or a description of the violation.
export const always: Rules = {
  'credited-at-most-once': (world) => {
    const { credits } = world.one(Ledger);
    const twice = credits.find((id, i) => credits.indexOf(id) < i);
    return !twice || `${twice} is credited twice`;
  },
};

export const atEnd: Rules = {
  'credited-at-least-once': (world) => {
    const { credits } = world.one(Ledger);
    const { events } = world.one(Provider);
    const lost = events.find((id) => !credits.includes(id));
    return !lost || `${lost} is never credited`;
  },
};
