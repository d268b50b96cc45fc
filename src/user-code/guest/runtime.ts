/** The state of a running node, and the recording of its effects. */
import { ENDLESS } from '../wire';
import type { Effect, Failure, NodeNames, Position, RoleDescription } from '../wire';
import { isLimitError, limitError } from './errors';
import { calleeIn, innermostFrame, isInPuzzle, lines, located, positionIn } from './position';
import { CIRCULAR, formatValue, Handle, serializeField } from './values';
import type { Remote } from './values';

const MAX_EFFECTS = 10_000;
const MAX_FIELD_CHARS = 100_000;

export type NodeClass = (new () => object) & {
  readonly names?: unknown;
  readonly durable?: unknown;
  readonly hidden?: unknown;
  readonly files?: unknown;
};
/** The role of each exported class. Every node loads the modules anew, so it has its own classes. */
export type Roles = ReadonlyMap<NodeClass, string>;

export interface Wait {
  readonly resolve: (result: never) => void;
  readonly reject: (error: Error) => void;
  readonly position: Position;
  /** Whether `position` is the answer's line that called into the puzzle. */
  readonly isCaller: boolean;
  /** For a request: the type of its response. */
  readonly responseType?: string;
}

/** A pending call of `this.until`. */
interface Condition extends Omit<Wait, 'responseType'> {
  readonly holds: () => unknown;
  readonly caller: string | undefined;
}

export interface NodeRuntime {
  readonly name: string;
  readonly role: RoleDescription;
  readonly nodes: NodeNames;
  readonly incarnation: number;
  readonly waits: Map<number, Wait>;
  /** In the order of the calls. */
  readonly conditions: Set<Condition>;
  /** The last reported value of each field: primitives as they are, objects as JSON. */
  readonly primitives: Map<string, unknown>;
  readonly objects: Map<string, string>;
  /** The line that last assigned each field. */
  readonly writes: Map<string, Position>;
  /** The line of each method's latest `return`, during the current input. */
  readonly exits: Map<string, Position>;
  /** The handles of each class that `this.all` or `this.one` was called with. */
  readonly remotes: Map<unknown, readonly Remote[]>;
  /** Whether an object may have changed since the last report. If not, only the fields in `writes` can differ. */
  hasMutation: boolean;
  roles: Roles;
  /** The user's object; undefined while its constructor runs. */
  instance: Record<string, unknown> | undefined;
  /** The sender of the message on whose behalf the running code was started. */
  caller: string | undefined;
  randomState: number;
  lastWait: number;
  /** Numbers of consecutive timers without a delay, and of consecutive messages from the node to itself. */
  zeroDelays: number;
  ownMessages: number;
  /** The method or the `await` at which the current input entered user code. */
  entry: Pick<Wait, 'position' | 'isCaller'>;
  /** During a replay, the host already has the effects. */
  isReplaying: boolean;
  /** The inputs that wait for `recover`; undefined once it has returned. */
  backlog: (() => void)[] | undefined;
}

/** The node whose code is running, and its effects as JSON. */
export const current: { node: NodeRuntime | undefined; effects: string[] } = { node: undefined, effects: [] };

let isTracking = true;

/** Makes every report compare all fields, because a field can change without a hook. */
export function stopTracking(): void {
  isTracking = false;
}

export function currentNode(): NodeRuntime {
  if (current.node === undefined) throw new TypeError('a rule can only read fields, files and operations');
  return current.node;
}

/** Returns the position of the calling user code. A puzzle's helper counts as the answer's line that called it. */
export function callSite({ entry }: NodeRuntime): Pick<Wait, 'position' | 'isCaller'> {
  if (!lines.areTracked) return entry;
  const stack = new Error().stack!;
  const innermost = innermostFrame(stack);
  const position = isInPuzzle(innermost) ? positionIn(stack) : innermost;
  if (position === '' || (entry.isCaller && isInPuzzle(position))) return entry;
  return { position, isCaller: position !== innermost };
}

/**
 * Records an effect, after the changes of fields that precede it. A replay skips this, so an error here must end the
 * run even if user code catches it.
 */
export function emit(node: NodeRuntime, effectOf: () => Effect): void {
  if (node.isReplaying) return;
  try {
    if (current.effects.length > MAX_EFFECTS)
      throw limitError(`${ENDLESS}: it makes more than 10,000 calls in one step`);
    const effect = effectOf();
    emitChanges(node);
    current.effects.push(JSON.stringify(effect));
  } catch (error) {
    fail(error);
    throw error;
  }
}

/** Records an effect whose result arrives as a later input. */
export function request<T>(effectOf: (position: Position, wait: number) => Effect, responseType?: string): Promise<T> {
  const node = currentNode();
  const id = ++node.lastWait;
  const { position, isCaller } = callSite(node);
  emit(node, () => effectOf(position, id));
  return new Promise<T>((resolve, reject) => node.waits.set(id, { resolve, reject, position, isCaller, responseType }));
}

/** Records the fields that have changed since the last call. */
export function emitChanges(node: NodeRuntime): void {
  const { instance, primitives, objects, writes } = node;
  const comparesAll = node.hasMutation || !isTracking;
  if (instance === undefined || (!comparesAll && writes.size === 0)) return;
  let changes = '';
  let position: Position | undefined;
  for (const field of comparesAll ? Object.keys(instance) : writtenFields(instance, writes)) {
    const value = instance[field];
    let json: string | undefined;
    if (typeof value === 'function') continue;
    if (typeof value === 'object' && value !== null) {
      if (!Array.isArray(value) && (value instanceof Promise || value instanceof Handle)) continue;
      json = serializeField(value, 'fast');
      if (objects.get(field) === json) continue;
      // A cycle may include the node itself, so an assignment to another field changes this field too.
      if (json.includes(CIRCULAR)) stopTracking();
      objects.set(field, json);
      primitives.delete(field);
    } else {
      if (primitives.get(field) === value && primitives.has(field)) continue;
      primitives.set(field, value);
      objects.delete(field);
    }
    if (node.isReplaying) continue;
    const written = writes.get(field);
    position ??= written;
    changes += `,${JSON.stringify(field)}:${fieldJson(node, field, json, written)}`;
  }
  writes.clear();
  node.hasMutation = false;
  if (changes !== '') current.effects.push(`["set","${position ?? node.entry.position}",{${changes.slice(1)}}]`);
}

/** Returns the assigned fields in the order of their declarations. An assignment to a setter is not a field. */
function writtenFields(instance: object, writes: NodeRuntime['writes']): string[] {
  if (writes.size > 1) return Object.keys(instance).filter((field) => writes.has(field));
  const field = writes.keys().next().value!;
  return Object.prototype.propertyIsEnumerable.call(instance, field) ? [field] : [];
}

function fieldJson(node: NodeRuntime, field: string, fast: string | undefined, written: Position | undefined): string {
  const value = node.instance![field];
  if (typeof value === 'boolean' || value === null || Number.isFinite(value)) return String(value);
  try {
    if ((fast?.length ?? (typeof value === 'string' ? value.length : 0)) > MAX_FIELD_CHARS)
      throw limitError(`the field ${field} has grown to more than 100,000 characters`);
    if (node.role.durable.includes(field)) return serializeField(value, 'durable');
    return fast === undefined || fast.includes('null') ? serializeField(value, 'exact') : fast;
  } catch (error) {
    throw located(error as Error, written ?? node.entry.position);
  }
}

/** QuickJS reports some failed allocations by these messages. */
const ALLOCATION_FAILURE =
  /^(?:string too long|invalid string length|invalid array buffer length|BigInt is too large to allocate)$/;

/** Describes a thrown value. `fallback` is the position if the value has no stack trace. */
export function failureOf(error: unknown, fallback = current.node?.entry.position ?? ''): Failure {
  if (!(error instanceof Error))
    return ['error', current.node?.exits.get('throw') ?? fallback, `${formatValue(error)} was thrown`];
  const entry = current.node?.entry;
  const thrown = positionIn(error.stack) || fallback;
  const position = entry?.isCaller === true && isInPuzzle(thrown) ? entry.position : thrown;
  const [name, message] = [String(error.name), String(error.message)];
  if (ALLOCATION_FAILURE.test(message)) return ['error', position, `out of memory: ${message}`, true];
  const callee = message === 'not a function' ? calleeIn(error.stack) : undefined;
  if (callee !== undefined) return ['error', position, `${name}: ${callee} is not a function`];
  if (name === 'InternalError') return ['error', position, message, true];
  const text = name === 'Error' && message !== '' ? message : `${name}: ${message}`;
  return isLimitError(error) ? ['error', position, text, false, true] : ['error', position, text];
}

/** Records an error, which ends the run. */
export function fail(error: unknown, fallback?: Position): void {
  if (current.node !== undefined) {
    // The error may have interrupted a change before its hook ran.
    current.node.hasMutation = true;
    try {
      emitChanges(current.node);
    } catch {
      // The first error is the one to report.
    }
  }
  current.effects.push(JSON.stringify(failureOf(error, fallback)));
}
