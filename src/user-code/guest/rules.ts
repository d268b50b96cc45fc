/** Evaluates a rule of a protocol on a snapshot of the world. */
import type { PlainObject } from '../../base/plain';
import { defaultDetail } from '../../base/wording/rule-detail';
import { FIELD_SEPARATOR } from '../wire';
import type { MissingParts, NodeSnapshot, RulePhase, RuleResult, WorldSnapshot } from '../wire';
import { limitError } from './errors';
import { classOf, loadProgram } from './modules';
import type { Program } from './modules';
import { definitionOf, located } from './position';
import { FIELD_REVIVERS, findNode, remoteOf, rolesOf } from './remotes';
import { current } from './runtime';
import { revive, serializeField } from './values';
import type { Revivers } from './values';

const MAX_DETAIL_CHARS = 1_000;
const MAX_MEMORY_CHARS = 100_000;

/** A `Map` that a rule can also read as the diagram shows it: as an object. */
export class MapSnapshot extends Map<unknown, unknown> {
  constructor(entries: [unknown, unknown][]) {
    super(entries);
    for (const [key, value] of entries)
      if (!(String(key) in this)) Object.defineProperty(this, String(key), { value, enumerable: true });
  }
}

/** A `Set` that a rule can also read as the diagram shows it: as an array. */
export class SetSnapshot extends Set<unknown> {
  constructor(items: unknown[]) {
    super(items);
    Object.defineProperty(Object.assign(this, items), 'length', { value: items.length, writable: true });
  }

  toJSON(): unknown[] {
    return [...this];
  }
}
for (const name of ['at', 'every', 'filter', 'find', 'includes', 'join', 'map', 'slice', 'some', 'sort', 'toString'])
  Object.defineProperty(SetSnapshot.prototype, name, { value: Reflect.get(Array.prototype, name) });

const REVIVERS: Revivers = {
  map: (entries) => new MapSnapshot(entries),
  set: (items) => new SetSnapshot(items),
  node: remoteOf,
};

let loaded:
  | { readonly params: string; readonly program: Program; readonly viewTypes: Map<string, ViewType> }
  | undefined;

/** The parts that the running rule has read, although its snapshot lacks them. */
let missing: MissingParts;

/** The prototype and the proxy handler of the views that lack the same fields. Both report a read of these fields. */
interface ViewType {
  readonly prototype: object;
  readonly handler: ProxyHandler<object>;
}

function viewTypeOf(classPrototype: object, omitted: readonly string[]): ViewType {
  const prototype = Object.create(classPrototype) as object;
  for (const field of omitted) {
    const report = (): void => void missing.fields.push(field);
    Object.defineProperty(prototype, field, { get: report, set: report });
  }
  const handler: ProxyHandler<object> = {
    ownKeys: (target) => (missing.fields.push(...omitted), Reflect.ownKeys(target)),
    getOwnPropertyDescriptor(target, key) {
      if (omitted.includes(key as string)) missing.fields.push(key as string);
      return Reflect.getOwnPropertyDescriptor(target, key);
    },
  };
  return { prototype, handler: Object.setPrototypeOf(handler, null) as ProxyHandler<object> };
}

/** Returns a node as a rule sees it. It inherits from its class, so that getters work. */
function nodeView(role: string, { 0: omitted, 1: fields, 2: hasTags }: NodeSnapshot): { readonly name: string } {
  const { program, viewTypes } = loaded!;
  const key = role + omitted;
  let type = viewTypes.get(key);
  if (type === undefined)
    viewTypes.set(
      key,
      (type = viewTypeOf(classOf(program, role).prototype, omitted.split(FIELD_SEPARATOR).filter(Boolean))),
    );
  const view = Object.setPrototypeOf(hasTags ? revive(fields, REVIVERS) : fields, type.prototype) as object;
  return new Proxy(view, type.handler) as { readonly name: string };
}

export function checkRule(phase: RulePhase, id: string, params: PlainObject, snapshot: WorldSnapshot): RuleResult {
  current.node = undefined;
  const paramsJson = JSON.stringify(params);
  if (loaded?.params !== paramsJson)
    loaded = { params: paramsJson, program: loadProgram(params), viewTypes: new Map() };
  const { program } = loaded;
  missing = { roles: [], fields: [], operations: false };
  const views = new Map<string, readonly { readonly name: string }[]>();
  const viewsOf = (role: string): readonly { readonly name: string }[] => {
    if (!Object.hasOwn(snapshot.roles, role)) missing.roles.push(role);
    else if (!views.has(role))
      views.set(
        role,
        snapshot.roles[role]!.map((node) => nodeView(role, node)),
      );
    return views.get(role) ?? [];
  };
  // `flatMap` is several times slower in QuickJS.
  const all = (type: unknown): { readonly name: string }[] =>
    ([] as { readonly name: string }[]).concat(...rolesOf(program.roles, type).map(viewsOf));
  let memory: unknown;
  const world = {
    all,
    one: (type: unknown, name?: unknown) => findNode(all(type), type, name),
    get memory() {
      return (memory ??= revive(snapshot.memory ?? {}, FIELD_REVIVERS));
    },
    get operations() {
      missing.operations ||= snapshot.operations === undefined;
      return snapshot.operations?.slice() ?? [];
    },
  };
  const isIncomplete = (): boolean => missing.operations || missing.roles.length + missing.fields.length > 0;
  try {
    const rule = (program.main[phase] as Record<string, ((world: unknown) => unknown) | undefined>)[id];
    // Other parameters can export fewer rules.
    const violation = rule === undefined ? null : violationOf(id, rule, rule(world));
    if (isIncomplete()) return { missing };
    return memory === undefined ? { violation } : { violation, memory: memoryJson(id, rule, memory) };
  } catch (error) {
    if (isIncomplete()) return { missing };
    throw error;
  }
}

function memoryJson(id: string, rule: unknown, memory: unknown): string {
  try {
    const json = serializeField(memory, 'durable');
    if (json.length > MAX_MEMORY_CHARS) throw new RangeError('it has grown to more than 100,000 characters');
    return json;
  } catch (error) {
    throw located(limitError(`the memory of the rule ${id}: ${(error as Error).message}`, Error), definitionOf(rule));
  }
}

function violationOf(id: string, rule: unknown, result: unknown): string | null {
  if (typeof result !== 'boolean' && typeof result !== 'string')
    throw located(new Error(`the rule ${id} must return true, false or a string`), definitionOf(rule));
  return result === true ? null : (result || defaultDetail(id)).slice(0, MAX_DETAIL_CHARS);
}
