/** Evaluates the user's modules. Each node evaluates them anew, so module variables are local to one incarnation. */
import type { Plain, PlainObject } from '../../base/plain';
import { SIGNATURE_MARK } from '../wire';
import type { Signature } from '../wire';
import { Client, first, Node } from './api';
import { Refused, Timeout } from './errors';
import {
  activity,
  checkIndex,
  checkLength,
  currentCaller,
  guardCallback,
  onDiscard,
  onCaught,
  onEscape,
  onExit,
  onLoop,
  onMutate,
  onResume,
  onTarget,
  onWrite,
} from './hooks';
import { declarationOf, definitionOf, lines, located, registerModule } from './position';
import { inheritedRole } from './remotes';
import { stopTracking } from './runtime';
import type { NodeClass, Roles } from './runtime';

type Exports = Record<string, unknown>;
export type ModuleFunction = (exports: Exports, require: (specifier: string) => Exports, ...hooks: unknown[]) => void;
/** The index of the file for each import specifier; -1 stands for the API. */
export type Imports = { readonly [specifier: string]: number };

export interface Program {
  readonly main: Exports;
  readonly roles: Roles;
  /** The defaults that were passed to `parameters`. */
  readonly defaults: PlainObject;
  require(file: number): Exports;
  signatureOf(method: unknown): Signature | undefined;
}

const modules: { readonly evaluate: ModuleFunction; readonly imports: Imports }[] = [];
let loading: { readonly params: PlainObject; readonly defaults: Record<string, Plain> };

export function defineModule(evaluate: ModuleFunction, imports: Imports): void {
  modules.push({ evaluate, imports });
  registerModule(evaluate);
}

function parameters(defaults: PlainObject): PlainObject {
  const values: Record<string, Plain> = {};
  for (const [name, value] of Object.entries(defaults)) {
    if (typeof value !== 'string' && typeof value !== 'boolean' && !Number.isFinite(value))
      throw new TypeError(`the default of the parameter "${name}" must be a number, a string or a boolean`);
    loading.defaults[name] = value;
    values[name] = Object.hasOwn(loading.params, name) ? loading.params[name]! : value;
  }
  return Object.freeze(values);
}

export const api = { __esModule: true, Node, Client, Timeout, Refused, first, parameters };

const roleNames = new Map<string, string>();

/** Converts `WebShop` to `web-shop`. */
function roleName(className: string): string {
  let name = roleNames.get(className);
  if (name === undefined)
    roleNames.set(className, (name = className.replace(/(?<=[a-z\d])(?=[A-Z])/g, '-').toLowerCase()));
  return name;
}

export function loadProgram(params: PlainObject): Program {
  const defaults = {};
  loading = { params, defaults };
  const loaded: Exports[] = [];
  const signatures: (() => readonly Signature[])[] = [];
  const require = (file: number): Exports => {
    if (file < 0) return api;
    if (loaded[file] !== undefined) return loaded[file];
    const { evaluate, imports } = modules[file]!;
    evaluate(
      (loaded[file] = {}),
      (specifier) => {
        if (!Object.hasOwn(imports, specifier)) throw new TypeError(`"${specifier}" cannot be imported at run time`);
        return require(imports[specifier]!);
      },
      onLoop,
      onEscape,
      onCaught,
      guardCallback,
      currentCaller,
      onResume,
      (result: unknown, line: number, isIntended: boolean) =>
        typeof result === 'object' ? onDiscard(result, `${file}:${line}`, isIntended) : undefined,
      (result: unknown, field: string, line: number, owner?: unknown) => (
        onWrite(field, lines.areTracked ? `${file}:${line}` : '', owner),
        result
      ),
      onMutate,
      activity,
      (result: unknown, method: string, line: number) => (
        lines.areTracked && onExit(method, `${file}:${line}`),
        result
      ),
      checkLength,
      onTarget,
      checkIndex,
      (list: () => readonly Signature[]) => (signatures[file] = list),
      stopTracking,
    );
    return loaded[file];
  };
  const main = require(0);
  const roles = new Map<NodeClass, string>();
  for (const key of Object.keys(main)) {
    const type = main[key] as NodeClass | undefined;
    if (type?.prototype instanceof Node && type !== Client) roles.set(type, roleName(type.name || key));
  }
  const signatureOf = (method: unknown): Signature | undefined =>
    signatures[parseInt(definitionOf(method), 10)]?.()[Number(SIGNATURE_MARK.exec(String(method))?.[1])];
  return { main, roles, defaults, require, signatureOf };
}

export function classOf({ roles }: Program, role: string): NodeClass {
  for (const [type, name] of roles) if (name === role) return type;
  throw new Error(`the class of the role ${role} is not exported with these parameters`);
}

/** Returns the answer's classes by the role that they replace. The default export or a subclass has priority. */
export function loadAnswer(program: Program, file: number): ReadonlyMap<string, NodeClass> {
  const { default: main, ...named } = program.require(file);
  const classes = new Map<string, NodeClass>();
  for (const type of [...Object.values(named), main] as NodeClass[]) {
    const role = inheritedRole(program.roles, type);
    if (role === undefined) continue;
    const other = classes.get(role);
    if (other === undefined || type === main || type.prototype instanceof other) classes.set(role, type);
  }
  if (classes.size > 0) return classes;
  const names = [...program.roles.keys()].map(({ name }) => name).join(', ');
  const message = `an answer must have "export default class extends …" with one of these classes: ${names}`;
  throw located(new Error(message), declarationOf(main) || `${file}:1`);
}
