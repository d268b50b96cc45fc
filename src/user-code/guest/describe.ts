/** Derives the roles, messages, operations, parameters and rules of a protocol from its exports. */
import type { Plain } from '../../base/plain';
import type { Description, FileLines, MethodDescription, RoleDescription, RulePhase, Signature } from '../wire';
import { Client, hasFact, Node } from './api';
import type { Program } from './modules';
import { declarationOf, located } from './position';
import type { NodeClass } from './runtime';

/** Names of the members of `Node`, of a handle for another node, and of a node as a rule sees it. */
const RESERVED = new Set('name disk all one sleep within clock random become tell then up files'.split(' '));
const LIFECYCLE = new Set(['constructor', 'recover', 'run']);
const MAX_NODES = 64;
/** An identifier, or text in which a class name is not a call: a comment, a string, or the head of a class. */
const TOKEN = /\/\/.*|\/\*[^]*?\*\/|'.*?'|".*?"|\bclass\s[^{]*|[\p{ID_Continue}$]+/gu;

function reject(message: string, definition: unknown): never {
  throw located(new Error(message), declarationOf(definition));
}

export function checkMemberName(name: string, kind: 'method' | 'field', definition: unknown): void {
  if (RESERVED.has(name)) reject(`"${name}" is a name that Faultline uses; rename the ${kind}`, definition);
}

function isStrings(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}

function evaluateSafely(evaluate: () => unknown): unknown {
  try {
    return evaluate();
  } catch {
    return undefined;
  }
}

/** Returns the default arguments of a client's method, or undefined if the method is not an operation. */
function operationArgs(name: string, method: unknown, signature: Signature): Record<string, Plain> | undefined {
  if (signature.parameters.length === 0) return {};
  if (signature.pattern === undefined) return undefined;
  const args: Record<string, Plain> = {};
  for (const [key, evaluateDefault] of signature.pattern) {
    const value = evaluateSafely(evaluateDefault);
    if (typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) args[key] = value as Plain;
    else if (signature.isHidden) return undefined;
    else reject(`give "${key}" a number, a string or a boolean as its default: ${name}({ ${key} = 0 })`, method);
  }
  return args;
}

/** Returns the description of a method, or undefined for a member that is not a message or an operation. */
export function describeMethod(
  program: Program,
  type: NodeClass,
  name: string,
  method: unknown,
): MethodDescription | undefined {
  if (typeof method !== 'function' || LIFECYCLE.has(name)) return undefined;
  checkMemberName(name, 'method', method);
  const signature = program.signatureOf(method);
  if (signature === undefined) return { parameters: ['args'], hasRest: true, returnsValue: true };
  const args = type.prototype instanceof Client ? operationArgs(name, method, signature) : undefined;
  return { parameters: signature.parameters, hasRest: signature.hasRest, returnsValue: signature.returnsValue, args };
}

function methodsOf(program: Program, type: NodeClass): RoleDescription['methods'] {
  const methods: Record<string, MethodDescription> = Object.create(null);
  for (let owner: object = type.prototype; owner !== Node.prototype; owner = Object.getPrototypeOf(owner))
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      const method = name in methods ? undefined : describeMethod(program, type, name, value);
      if (method !== undefined) methods[name] = method;
    }
  return methods;
}

/** Returns the default node names. A class does not inherit the names of another role, because names are unique. */
function namesOf(program: Program, type: NodeClass, role: string): readonly string[] {
  const isInherited = [...program.roles.keys()].some(
    (other) => type.prototype instanceof other && other.names === type.names,
  );
  const names = isInherited ? [role] : (type.names ?? [role]);
  if (!isStrings(names) || names.length > MAX_NODES)
    reject(`static names must be an array of at most ${MAX_NODES} strings`, type);
  const invalid = names.find((name) => name === '' || name.length > 40 || name in Object.prototype);
  if (invalid !== undefined) reject(`"${invalid}" cannot be the name of a node`, type);
  return names;
}

export function filesOf(type: NodeClass): FileLines | undefined {
  const { files } = type;
  if (files !== undefined && (typeof files !== 'object' || files === null || !Object.values(files).every(isStrings)))
    reject('static files must map each file name to an array of strings', type);
  return files as FileLines | undefined;
}

function sourceWithBases(type: unknown): string {
  return type === Node || type === Client ? '' : `${String(type)}\n${sourceWithBases(Object.getPrototypeOf(type))}`;
}

function mentionedRoles({ roles }: Program, type: NodeClass): readonly string[] {
  const others = new Map([...roles].filter(([other]) => other !== type).map(([other, role]) => [other.name, role]));
  const tokens = sourceWithBases(type).match(TOKEN) ?? [];
  return [...new Set(tokens.flatMap((token) => others.get(token) ?? []))];
}

function describeRole(program: Program, type: NodeClass, role: string, answer: NodeClass | undefined): RoleDescription {
  const { durable = [] } = type;
  const { hidden } = answer ?? type;
  if (!isStrings(durable)) reject('static durable must be an array of field names', type);
  return {
    position: declarationOf(type),
    names: namesOf(program, type, role),
    durable,
    // Any other value is a static member with the protocol's own meaning.
    hidden: isStrings(hidden) ? hidden : [],
    files: filesOf(type),
    usesDisk: hasFact(answer ?? type, 'uses disk'),
    mentionedRoles: mentionedRoles(program, type),
    isClient: type.prototype instanceof Client,
    methods: methodsOf(program, type),
  };
}

function ruleIds({ main }: Program, phase: RulePhase): readonly string[] {
  const rules = main[phase] ?? {};
  if (typeof rules !== 'object' || !Object.values(rules).every((rule) => typeof rule === 'function'))
    reject(`${phase} must map each id to a function: { 'my-rule': (world) => true }`, rules);
  return Object.keys(rules);
}

/** `answers` has the answer's class for each role that it replaces. The answer must not have run in `program`. */
export function describeProgram(program: Program, answers: ReadonlyMap<string, NodeClass>): Description {
  if (program.roles.size === 0)
    throw located(new Error('a protocol must export at least one class that extends Node or Client'), '0:1');
  const roles: Record<string, RoleDescription> = Object.create(null);
  const nodes = new Set<string>();
  for (const [type, role] of program.roles) {
    if (role in roles) reject(`two classes have the role name "${role}"`, type);
    roles[role] = describeRole(program, type, role, answers.get(role));
    for (const name of roles[role].names) {
      if (nodes.has(name)) reject(`two nodes have the name "${name}"`, type);
      nodes.add(name);
    }
  }
  const rules = { always: ruleIds(program, 'always'), atEnd: ruleIds(program, 'atEnd') };
  return { roles, params: program.defaults, rules, answered: [...answers.keys()] };
}
