// Cache-aside: a reader fills the cache with a stale price after
// a writer has invalidated it. The parameter below is the remedy.
//
// Assumes that messages can be lost, delayed or duplicated, and
// that every node can crash. The invariant applies once all writes have
// returned: an unfinished write can still leave a stale entry.
// See: faultline notes ch5/caches-in-two-regions#leases
import { Client, Node, parameters, type Rules } from './faultline';

const params = parameters({ leases: false });

// A client's methods are the operations in the scenario file.
export class App extends Client {
  static names = ['reader', 'writer'];
  async read() {
    const { cached, lease } = await this.one(Cache).get();
    if (cached !== null) return cached;
    const price = await this.one(Database).select();
    this.one(Cache).tell.fill(price, lease);
    return price;
  }
  async write({ price = 12 }) {
    await this.one(Database).update(price);
    await this.one(Cache).invalidate();
  }
}

export class Cache extends Node {
  static durable = ['lease']; // A crash resets other fields.
  cached: number | null = null;
  lease = 1;
  get() { return { cached: this.cached, lease: this.lease }; }
  fill(price: number, lease: number) {
    if (params.leases && lease !== this.lease) return;
    this.cached = price;
  }
  invalidate() {
    this.cached = null;
    if (params.leases) this.lease++; // Revokes the issued leases.
  }
}

export class Database extends Node {
  static durable = ['price'];
  price = 10;
  select() { return this.price; }
  update(price: number) { this.price = price; }
}

// An invariant returns true, or a description of the violation.
export const atEnd: Rules = {
  'cache-is-fresh': (world) => {
    const writes = world.operations.filter((op) => op.name === 'write');
    if (writes.some(({ status }) => status !== 'ok')) return true;
    const { cached } = world.one(Cache);
    const { price } = world.one(Database);
    const isFresh = cached === null || cached === price;
    return isFresh || `the cache keeps ${cached}, not ${price}`;
  },
};
