/** Builds a kernel model from the classes of a user-written protocol. */
import type { Plain, PlainObject } from '../base/plain';
import type { Model, ParamSpec, ParamSpecs, RoleSpec } from '../kernel/api/model';
import { usesApi } from '../kernel/api/user-code';
import type { CodeProblem, ProtocolSources } from '../kernel/api/user-code';
import { pick } from './fields';
import { processOf } from './process';
import { createLocator } from './program';
import { nodeNamesOf } from './protocol';
import type { Protocol } from './protocol';
import { invariantsOf } from './rules';
import { isFailure } from './runner';
import type { CodeRunner } from './runner';
import { showOf } from './show';
import { RESPONSE_SUFFIX } from './wire';
import type { Description, Failure } from './wire';

const MAX_NODES_PER_ROLE = 64;
const MAX_NUMBER = 1e15;
const MAX_TEXT_CHARS = 200;

/** `id` is the path as the scenario writes it. Returns the problem if the code fails while it loads. */
export function modelOf(id: string, sources: ProtocolSources, runner: CodeRunner): Model | CodeProblem {
  const locate = createLocator(sources);
  const problemOf = ([, position, message]: Failure): CodeProblem => ({ message, location: locate(position) });
  const description = runner.describe();
  if (isFailure(description)) return problemOf(description);
  const code = sources.files.map(({ text }) => text).join('\n');
  const protocol: Protocol = {
    description,
    runner,
    locate,
    warnings: new Map(),
    usesRandom: usesApi(sources, 'random'),
    diskRoles: diskRolesOf(description, sources),
  };
  const defaultNodes = nodeNamesOf(protocol, (role) => description.roles[role]!.names);
  const members = new Set(code.match(/(?<=\.)[\w$]+/g));
  const fields = new Map<string, PlainObject>();
  const roles: Record<string, RoleSpec> = {};
  for (const [role, { names, position, hidden, mentionedRoles }] of Object.entries(description.roles)) {
    const values = runner.request('initialFields', names[0] ?? role, role, description.params, defaultNodes);
    if (isFailure(values)) return problemOf(values);
    fields.set(
      role,
      pick(values, (field) => !hidden.includes(field)),
    );
    const { file, line } = locate(position);
    // A field without a declaration exists only after its first assignment.
    const unknown = hidden.find((field) => !Object.hasOwn(values, field) && !members.has(field));
    if (unknown !== undefined)
      protocol.warnings.set(
        role,
        problemOf(['error', position, `"${unknown}" is listed in hidden, but there is no such field`]),
      );
    roles[role] = {
      summary: `The class at ${file}:${line}.`,
      names,
      min: Math.min(1, names.length),
      max: MAX_NODES_PER_ROLE,
      // A puzzle keeps its author's lanes, because its calls are in the answer, which changes with each edit.
      ...(description.answered.length === 0 && { calls: mentionedRoles }),
      process: processOf(protocol, role),
    };
  }
  return {
    id,
    title: titleOf(id),
    chapter: 'own',
    source: sources.entries[0]!,
    summary: `The protocol in ${sources.entries.join(' and ')}.`,
    sources,
    answeredRoles: description.answered,
    params: specsOf(description.params),
    roles,
    messages: messagesOf(description),
    operations: operationsOf(description),
    nonOperations: nonOperationsOf(description),
    invariants: [...invariantsOf(protocol, 'always'), ...invariantsOf(protocol, 'atEnd')],
    ...(protocol.diskRoles.length > 0 && { files: 'posix' }),
    show: showOf(protocol, fields, code),
  };
}

/** Example: `Order outbox` for `./flows/order-outbox.ts`. */
function titleOf(path: string): string {
  const fileName = path.split(/[\\/]/).at(-1)!;
  const words = fileName.replace(/\.\w+$/, '').replaceAll(/[-_]/g, ' ');
  return words.charAt(0).toUpperCase() + words.slice(1);
}

function diskRolesOf({ roles }: Description, sources: ProtocolSources): readonly string[] {
  const all = Object.keys(roles);
  const known = all.filter((role) => roles[role]!.usesDisk || roles[role]!.files !== undefined);
  // A helper in another file can use the disk of any node.
  return known.length === 0 && usesApi(sources, 'disk') ? all : known;
}

function rolesWith({ roles }: Description, method: string): string[] {
  return Object.keys(roles).filter((role) => Object.hasOwn(roles[role]!.methods, method));
}

function messagesOf(description: Description): Model['messages'] {
  const all = Object.keys(description.roles);
  const names = Object.values(description.roles).flatMap(({ methods }) => Object.keys(methods));
  return Object.fromEntries([
    ...names.map((name) => [name, { summary: `A call of ${name}().`, from: all, to: rolesWith(description, name) }]),
    ...names
      .filter((name) => !names.includes(name + RESPONSE_SUFFIX))
      .map((name) => [
        name + RESPONSE_SUFFIX,
        { summary: `The response to ${name}().`, from: rolesWith(description, name), to: all },
      ]),
  ]);
}

function operationsOf({ roles }: Description): Model['operations'] {
  const operations = new Map<string, Model['operations'][string]>();
  for (const [role, { methods }] of Object.entries(roles))
    for (const [name, { args }] of Object.entries(methods)) {
      if (args === undefined) continue;
      const first = operations.get(name);
      operations.set(
        name,
        first === undefined
          ? { summary: `The method ${name}() of ${role}.`, role, args: specsOf(args) }
          : { ...first, otherRoles: [...(first.otherRoles ?? []), role], args: { ...specsOf(args), ...first.args } },
      );
    }
  return Object.fromEntries(operations);
}

function nonOperationsOf({ roles }: Description): Model['nonOperations'] {
  const reasons = new Map<string, string>();
  for (const [role, { methods, isClient }] of Object.entries(roles))
    for (const [name, { parameters, args }] of Object.entries(methods)) {
      const pattern = parameters.map((each) => `${each.replace(/^arg\d+$/, 'value')} = 0`).join(', ');
      if (isClient && args === undefined)
        reasons.set(name, `it must take one object pattern with defaults, such as ${name}({ ${pattern} })`);
      else if (!isClient && !reasons.has(name)) reasons.set(name, `the class of ${role} does not extend Client`);
    }
  return Object.fromEntries(reasons);
}

function specsOf(defaults: PlainObject): ParamSpecs {
  return Object.fromEntries(Object.entries(defaults).map(([name, value]) => [name, specOf(value)]));
}

function specOf(value: Plain): ParamSpec {
  const summary = `A ${typeof value}.`;
  if (typeof value === 'boolean') return { type: 'boolean', default: value, summary };
  if (typeof value !== 'number')
    return { type: 'text', default: value as string, maxChars: MAX_TEXT_CHARS, isOpaque: true, summary };
  const range = { default: value, min: -MAX_NUMBER, max: MAX_NUMBER, summary };
  return { type: 'number', ...range, ...(Number.isInteger(value) && { drawsIntegers: true }) };
}
