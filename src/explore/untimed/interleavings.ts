/**
 * Explicit-state search over all interleavings, without time: any pending input may be handled next. The search is
 * exhaustive for small models whose processes read no clock.
 *
 * A handler is a pure function of its node's state and its input, so its result is memoized. States and inputs are
 * interned as numbers. A world is a row of numbers: one state per node, followed by the sorted pending inputs. Rows are
 * compared in full, so a hash collision cannot hide a state.
 */
import { grown } from '../../base/structures/collections';
import type { Plain } from '../../base/plain';
import { createPairMap } from '../../check/pair-map';
import { createNumbering } from '../../check/numbering';

/** An input to a node: a message, a timer or an operation. */
export interface Input {
  readonly node: number;
  readonly what: Plain;
  /** The input is never duplicated, regardless of the network. Set for timers and operations. */
  readonly once?: true;
}

export interface Protocol {
  readonly states: readonly Plain[];
  readonly pending: readonly Input[];
  /**
   * Returns the node's next state, the inputs that it creates, and the inputs that it cancels (such as timers). Returns
   * undefined if the input is not enabled in this state.
   */
  step(
    node: number,
    state: Plain,
    input: Plain,
  ): { readonly state: Plain; readonly sends: readonly Input[]; readonly cancelled?: readonly Input[] } | undefined;
  /** Checks the node states of a world. Returns a description of the violation, if any. */
  checkInvariants?(states: readonly Plain[]): string | undefined;
}

export interface InterleavingOptions {
  /**
   * If true, a delivered message stays pending, which models loss, duplication and unbounded delay. Otherwise each
   * message is delivered once.
   */
  readonly redeliver: boolean;
  readonly maxStates: number;
}

export interface InterleavingJob {
  /** Runs up to `maxSteps` steps. Returns true once the search has ended. */
  advance(maxSteps: number): boolean;
  readonly states: number;
  readonly steps: number;
  /** Number of steps from the initial world to the most distant one. */
  readonly depth: number;
  readonly complete: boolean;
  readonly bytes: number;
  /** The first violation, with the inputs that lead to it. */
  readonly found: { readonly description: string; readonly order: readonly Input[] } | undefined;
  /** Yields the node states of every world, e.g. to count the distinct values of some fields. */
  worlds(): Generator<readonly Plain[]>;
}

/** The memoized result of handling an input in a state. */
interface Effect {
  readonly state: number;
  readonly sends: readonly number[];
  readonly cancelled: readonly number[];
}

/** Maximum interned id. 16 bits are enough for small models and halve the memory per world. */
const MAX_ID = 0xffff;

export function startInterleavingSearch(
  { states: initial, pending, step, checkInvariants }: Protocol,
  { redeliver, maxStates }: InterleavingOptions,
): InterleavingJob {
  const nodes = initial.length;
  const values = createNumbering();
  const inputs = createNumbering();
  const inputsById: Input[] = [];
  const effectAt = createPairMap();
  const effects: (Effect | undefined)[] = [];
  const rows = createRows();
  /** For each world, the parent world and the input by which it was first reached. */
  let parents = new Int32Array(1024);
  let causes = new Uint16Array(1024);
  let next = 0;
  /** The row of world `next`, and the index of the next input to try in it. */
  let world: Uint8Array | Uint16Array;
  let inputIndex = nodes;
  let steps = 0;
  let found: InterleavingJob['found'];
  let isFull = false;
  add([...initial.map(values.numberOf), ...pending.map(inputNumber).sort((a, b) => a - b)], -1, 0);

  return {
    advance(maxSteps) {
      for (let i = 0; i < maxSteps; i++) if (!stepOnce()) return true;
      return false;
    },
    get states() {
      return rows.count;
    },
    get steps() {
      return steps;
    },
    get depth() {
      return orderTo(rows.count - 1).length;
    },
    get complete() {
      return found === undefined && !isFull && next >= rows.count;
    },
    get bytes() {
      return rows.bytes + parents.byteLength + causes.byteLength;
    },
    get found() {
      return found;
    },
    *worlds() {
      for (let row = 0; row < rows.count; row++) yield statesOf(rows.at(row));
    },
  };

  function stepOnce(): boolean {
    if (found !== undefined || isFull || next >= rows.count) return false;
    if (inputIndex === nodes) world = rows.at(next);
    if (inputIndex >= world.length) {
      next++;
      inputIndex = nodes;
      return next < rows.count;
    }
    const inputId = world[inputIndex++]!;
    const { node, once } = inputsById[inputId]!;
    const effect = effectOf(world[node]!, inputId);
    // Identical pending inputs have the same effect, so only the first is tried.
    if (effect === undefined || (inputIndex - 1 > nodes && world[inputIndex - 2] === inputId)) return true;
    steps++;
    const staysPending = redeliver && once !== true;
    // Most redelivered messages change nothing.
    if (staysPending && effect.state === world[node] && effect.sends.length + effect.cancelled.length === 0)
      return true;
    const row: number[] = [];
    for (let i = 0; i < world.length; i++) if (i !== inputIndex - 1 || staysPending) row.push(world[i]!);
    row[node] = effect.state;
    for (const input of effect.cancelled) if (row.includes(input, nodes)) row.splice(row.indexOf(input, nodes), 1);
    for (const sent of effect.sends)
      if (!redeliver || inputsById[sent]!.once === true || !row.includes(sent, nodes)) insertSorted(row, sent);
    add(row, next, inputId);
    return true;
  }

  function insertSorted(row: number[], input: number): void {
    let index = row.length;
    for (; index > nodes && row[index - 1]! > input; index--) row[index] = row[index - 1]!;
    row[index] = input;
  }

  function add(row: readonly number[], parent: number, cause: number): void {
    if (!rows.add(row)) return;
    const added = rows.count - 1;
    if (added >= parents.length) [parents, causes] = [grown(parents), grown(causes)];
    parents[added] = parent;
    causes[added] = cause;
    const description = checkInvariants?.(statesOf(rows.at(added)));
    if (description !== undefined) found = { description, order: orderTo(added) };
    if (rows.count >= maxStates) isFull = true;
  }

  function orderTo(row: number): Input[] {
    const order: Input[] = [];
    for (let i = row; parents[i]! >= 0; i = parents[i]!) order.push(inputsById[causes[i]!]!);
    return order.reverse();
  }

  function effectOf(state: number, input: number): Effect | undefined {
    const index = effectAt.get(state, input);
    if (index !== undefined) return effects[index];
    const { node, what: payload } = inputsById[input]!;
    const result = step(node, values.at(state), payload);
    effectAt.add(state, input, effects.length);
    const effect: Effect | undefined = result && {
      state: checkId(values.numberOf(result.state)),
      sends: result.sends.map(inputNumber),
      cancelled: (result.cancelled ?? []).map(inputNumber),
    };
    effects.push(effect);
    return effect;
  }

  function inputNumber(input: Input): number {
    const number = checkId(inputs.numberOf([input.node, input.what, input.once ?? false]));
    inputsById[number] ??= input;
    return number;
  }

  function statesOf(row: Uint8Array | Uint16Array): Plain[] {
    return Array.from(row.subarray(0, nodes), values.at);
  }
}

function checkId(number: number): number {
  if (number > MAX_ID) throw new RangeError(`more than ${MAX_ID} different states of a node or messages`);
  return number;
}

/** A hash set of variable-length rows, stored contiguously. */
function createRows() {
  /** One byte per number, widened when a number exceeds 255. */
  let data: Uint8Array | Uint16Array = new Uint8Array(1 << 14);
  /** Start offset of each row, followed by the end offset of the last row. */
  let starts = new Uint32Array(1024);
  let slots = new Int32Array(2048);
  let mask = slots.length - 1;
  let count = 0;
  return {
    get count() {
      return count;
    },
    get bytes() {
      return data.byteLength + starts.byteLength + slots.byteLength;
    },
    at: (row: number) => data.subarray(starts[row], starts[row + 1]),
    add(row: readonly number[]): boolean {
      const start = starts[count]!;
      let bits = 0;
      for (const number of row) bits |= number;
      if (bits > 0xff && data instanceof Uint8Array) data = new Uint16Array(data);
      if (start + row.length > data.length) {
        data = grown(data, Math.ceil((start + row.length) * 1.25));
      }
      for (let i = 0; i < row.length; i++) data[start + i] = row[i]!;
      const end = start + row.length;
      let slot = hash(start, end) & mask;
      for (; slots[slot] !== 0; slot = (slot + 1) & mask) if (rowEquals(slots[slot]! - 1, start, end)) return false;
      slots[slot] = ++count;
      if (count + 1 >= starts.length) {
        starts = grown(starts, starts.length * 2);
      }
      starts[count] = end;
      if (count * 2 > mask) rehash();
      return true;
    },
  };

  function rowEquals(row: number, start: number, end: number): boolean {
    const from = starts[row]!;
    if (starts[row + 1]! - from !== end - start) return false;
    for (let i = start; i < end; i++) if (data[i] !== data[from + i - start]) return false;
    return true;
  }

  function hash(start: number, end: number): number {
    let mixed = end - start;
    for (let i = start; i < end; i++) {
      mixed = Math.imul(mixed ^ data[i]!, 0x9e3779b1);
      mixed ^= mixed >>> 15;
    }
    return mixed;
  }

  function rehash(): void {
    mask = mask * 2 + 1;
    slots = new Int32Array(mask + 1);
    for (let row = 0; row < count; row++) {
      let slot = hash(starts[row]!, starts[row + 1]!) & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = row + 1;
    }
  }
}
