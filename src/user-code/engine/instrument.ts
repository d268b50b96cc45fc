/**
 * Inserts calls of the guest's hooks into JavaScript code, without moving any line:
 * - `$$loop` in each loop, to find the line of a loop that does not end.
 * - `$$escape` and `$$callback` around async code, because QuickJS drops a rejection that no code awaits.
 * - `$$caught` before each `catch` block, to report a bug that the block hides.
 * - `$$context` and `$$resume` in async code, so that `this.caller` keeps its value after an `await`.
 * - `$$discard` around a call whose result is unused, to warn about a missing `await`.
 * - `$$write` around a change of a field, to find the line of a state event.
 * - `$$mutate` around any other change of an object, so that unchanged fields need not be serialized.
 * - `$$activity` at a change of local state and in a loop that awaits, to recognize an endless loop.
 * - `$$exit` around the value of `return` and `throw`, to find the line of a response or a thrown string.
 * - `$$length` around the length of an array, to report a huge sparse array where it is created.
 * - `$$target` and `$$index` around the parts of `list[index] = value`, for the same reason.
 * - `$$signatures` at the end, with the parameters of each method.
 * - `$$untracked` at the end, if the module can change an object in a way that `$$mutate` does not report.
 */
import { parse } from 'acorn';
import type { AnyNode, CallExpression, Function as FunctionNode, MemberExpression, Pattern, Program } from 'acorn';
import type { CompiledCode, Import } from '../engine';
import { classFactMark, SHADOWABLE_MEMBERS } from '../wire';
import type { ClassFact } from '../wire';
import { apisUsedBy } from './api-uses';
import { changesLocalState, iterationHooks, LOOPS, loopStarts, SET_CHANGED, startsWithChange } from './loop-state';
import { childrenOf, mutationsIn, MUTATORS } from './mutations';

const PROMISE_METHODS = new Set(['then', 'catch', 'finally']);
const ES_MODULE_MARKER = /^Object\.defineProperty\(exports, "__esModule"/;
const SAVE_CALLER = 'const $$caller=$$context();';
const RESTORE_CALLER = '$$resume(0,$$caller);';
const BEFORE_CATCH = 'catch($$error){$$caught($$error);try{throw $$error}';
const ESCAPE = 'catch($$error){throw $$escape($$error)}';

/** Instruments a CommonJS module. `lines` are those of the source, which still has its TypeScript modifiers. */
export function instrument(code: string, lines: readonly string[]): CompiledCode {
  const program = parse(code, { ecmaVersion: 'latest', locations: true, preserveParens: true });
  // The compiler's marker of an ES module calls `defineProperty`, but changes no field.
  const body = program.body.filter(({ start, end }) => !ES_MODULE_MARKER.test(code.slice(start, end)));
  const mutations = mutationsIn({ ...program, body });
  const insertions: { readonly offset: number; readonly text: string }[] = [];
  const imports: Import[] = [];
  const signatures: string[] = [];
  /** The text before and after a node. A parent registers it, and the outer wrapper comes first. */
  const wrappers = new Map<AnyNode, (readonly [before: string, after: string])[]>();
  const wrap = (node: AnyNode, before: string, after: string): void =>
    void wrappers.set(node, [...(wrappers.get(node) ?? []), [before, after]]);

  function wrapDiscarded(expression: AnyNode): void {
    const isIntended = expression.type === 'UnaryExpression' && expression.operator === 'void';
    const call = isIntended ? expression.argument : expression;
    if (call.type === 'CallExpression' || call.type === 'ChainExpression')
      wrap(call, ' $$discard(', `,${lineOf(call)},${isIntended})`);
  }

  function wrapExit(value: AnyNode, method: string): void {
    wrap(value, ' $$exit((', `),${JSON.stringify(method)},${lineOf(value)})`);
  }

  /** Restores the caller wherever an async function continues: after a result, and after a rejection. */
  function wrapContinuations(node: AnyNode, statement = node): void {
    if (isFunction(node)) return;
    if (node.type === 'AwaitExpression') wrap(node, ' $$resume(', ',$$caller)');
    else if (node.type === 'TryStatement') {
      for (const block of [node.handler?.body, node.finalizer]) if (block) wrap(block, `{${RESTORE_CALLER}`, '}');
    } else if (node.type === 'ForOfStatement' && node.await) {
      // A label must stay directly before its loop.
      wrap(statement, '{', `;${RESTORE_CALLER}}`);
      wrap(node.body, `{${RESTORE_CALLER}`, '}');
    }
    for (const child of childrenOf(node))
      wrapContinuations(child, node.type === 'LabeledStatement' ? statement : child);
  }

  function inspectCall(node: CallExpression): void {
    const [first] = node.arguments;
    if (node.callee.type === 'Identifier' && node.callee.name === 'require' && first?.type === 'Literal')
      imports.push({ specifier: String(first.value), line: lineOf(node) });
    const method = memberName(node.callee) ?? '';
    if (PROMISE_METHODS.has(method))
      for (const each of node.arguments) if (each.type !== 'SpreadElement') wrap(each, '$$callback(', ')');
    if (method === 'forEach' && first?.type === 'ArrowFunctionExpression' && !first.async) wrapDiscarded(first.body);
  }

  function inspect(node: AnyNode): void {
    if (LOOPS.has(node.type)) wrap((node as { body: AnyNode }).body, `{${iterationHooks(node, mutations)}`, '}');
    else if (node.type === 'ExpressionStatement') wrapDiscarded(node.expression);
    else if (node.type === 'CallExpression') inspectCall(node);
    else if (node.type === 'ClassDeclaration' || node.type === 'ClassExpression')
      wrap(node.body, `/*@${lineOf(node)}*/${classFacts(node, program).map(classFactMark).join('')}`, '');
    else if (node.type === 'CatchClause') wrap(node, BEFORE_CATCH, '}');
    else if (node.type === 'ThrowStatement') wrapExit(node.argument, 'throw');
    else if ((node.type === 'MethodDefinition' || node.type === 'PropertyDefinition') && isFunction(node.value)) {
      const isHidden = new RegExp(`\\b(?:private|protected)\\s+(?:\\w+\\s+)*${identifierOf(node.key)}\\b`);
      wrap(node.value.body, `/*#${signatures.length}*/`, '');
      for (const value of returnValues(node.value.body)) wrapExit(value, identifierOf(node.key));
      signatures.push(signatureOf(node.value, isHidden.test(lines[lineOf(node.key) - 1] ?? ''), code));
    } else if (isFunction(node) && node.async) {
      if (node.body.type === 'BlockStatement') wrap(node.body, `{${SAVE_CALLER}try`, `${ESCAPE}}`);
      else wrap(node.body, `{${SAVE_CALLER}try{return(`, `)}${ESCAPE}}`);
      wrapContinuations(node.body);
    }
    const length = arrayLength(node);
    if (length !== undefined) wrap(length, ' $$length(', ')');
    const element = assignedElement(node);
    if (element !== undefined) {
      wrap(element.object, ' $$target(', ')');
      wrap(element.property, '$$index((', '))');
    }
    const field = changedField(node);
    if (field !== undefined)
      wrap(node, ' $$write(', `,${JSON.stringify(field)},${lineOf(node)}${assignsField(node) ? ',this' : ''})`);
    else if (mutations.expressions.has(node)) wrap(node, ' $$mutate(', ')');
  }

  function wrapLocalChanges(node: AnyNode): void {
    if (changesLocalState(node)) wrap(node, `(${SET_CHANGED},`, ')');
    // A leading parenthesis would continue a previous line that has no semicolon.
    if (node.type === 'ExpressionStatement' && startsWithChange(node)) wrap(node, '{', '}');
    for (const loop of loopStarts(node)) wrap(loop, `{${SET_CHANGED};`, '}');
  }

  function visit(node: AnyNode): void {
    inspect(node);
    wrapLocalChanges(node);
    const around = wrappers.get(node) ?? [];
    for (const [before] of around) insertions.push({ offset: node.start, text: before });
    for (const child of childrenOf(node)) visit(child);
    for (const [, after] of [...around].reverse()) insertions.push({ offset: node.end, text: after });
  }

  visit(program);
  insertions.sort((a, b) => a.offset - b.offset);
  const pieces = insertions.map(({ offset, text }, i) => code.slice(insertions[i - 1]?.offset ?? 0, offset) + text);
  const rest = code.slice(insertions.at(-1)?.offset ?? 0);
  const facts = `$$signatures(() => [${signatures.join()}]);${mutations.hasIndirect ? '$$untracked();' : ''}`;
  return { code: `${pieces.join('')}${rest}\n;${facts}`, imports, apis: apisUsedBy(program, program) };
}

function classFacts(declaration: AnyNode, program: Program): ClassFact[] {
  const assigned = assignedFields(declaration);
  const shadowed = SHADOWABLE_MEMBERS.filter((name) => assigned.includes(name));
  const facts = shadowed.map((name): ClassFact => `assigns ${name}`);
  return apisUsedBy(declaration, program).includes('disk') ? [...facts, 'uses disk'] : facts;
}

function assignedFields(node: AnyNode): string[] {
  const nested = childrenOf(node).flatMap(assignedFields);
  const own = assignsField(node) ? changedField(node) : undefined;
  return own === undefined ? nested : [own, ...nested];
}

function lineOf(node: AnyNode): number {
  return node.loc!.start.line;
}

function returnValues(node: AnyNode): AnyNode[] {
  if (node.type === 'ReturnStatement') return node.argument == null ? [] : [node.argument];
  return isFunction(node) ? [] : childrenOf(node).flatMap(returnValues);
}

function isFunction(node: AnyNode | null | undefined): node is AnyNode & FunctionNode {
  return /^(?:Arrow)?Function(?:Expression|Declaration)$/.test(node?.type ?? '');
}

function identifierOf(node: AnyNode): string {
  return node.type === 'Identifier' ? node.name.replaceAll('$', '\\$') : '';
}

function memberName(node: AnyNode): string | undefined {
  return node.type === 'MemberExpression' && !node.computed && node.property.type === 'Identifier'
    ? node.property.name
    : undefined;
}

/** Returns `n` in `new Array(n)`, `Array(n)` and `list.length = n`. */
function arrayLength(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return memberName(node.left) === 'length' ? node.right : undefined;
  if (node.type !== 'NewExpression' && node.type !== 'CallExpression') return undefined;
  const [first, ...others] = node.arguments;
  const isArray = identifierOf(node.callee) === 'Array' && others.length === 0;
  return isArray && first?.type !== 'SpreadElement' ? first : undefined;
}

/** Returns `list[index]` in `list[index] = value` and in `list[index]++`. */
function assignedElement(node: AnyNode): MemberExpression | undefined {
  const target = assignmentTarget(node);
  return target?.type === 'MemberExpression' && target.computed && target.object.type !== 'Super' ? target : undefined;
}

/** Returns the field that an expression changes: `log` for `this.log.push(x)` and for `this.log[0] = x`. */
function changedField(node: AnyNode): string | undefined {
  if (node.type === 'AssignmentExpression') return rootField(node.left);
  if (node.type === 'UpdateExpression' || (node.type === 'UnaryExpression' && node.operator === 'delete'))
    return rootField(node.argument);
  if (node.type !== 'CallExpression' || node.optional || node.callee.type !== 'MemberExpression') return undefined;
  return MUTATORS.has(memberName(node.callee) ?? '') && !node.callee.optional
    ? rootField(node.callee.object)
    : undefined;
}

/** Whether an expression assigns a field of `this`, as opposed to a part of that field's value. */
function assignsField(node: AnyNode): boolean {
  const target = assignmentTarget(node);
  return target?.type === 'MemberExpression' && target.object.type === 'ThisExpression';
}

function assignmentTarget(node: AnyNode): AnyNode | undefined {
  return node.type === 'AssignmentExpression'
    ? node.left
    : node.type === 'UpdateExpression'
      ? node.argument
      : undefined;
}

function rootField(node: AnyNode): string | undefined {
  if (node.type !== 'MemberExpression' || node.optional) return undefined;
  const object = node.object.type === 'ParenthesizedExpression' ? node.object.expression : node.object;
  return object.type === 'ThisExpression' ? memberName(node) : rootField(object);
}

/** Returns the source code of a `Signature`. It is evaluated in the module's scope, where the defaults have values. */
function signatureOf({ params, body }: FunctionNode, isHidden: boolean, code: string): string {
  const targets = params.map(targetOf);
  const parameters = targets.map((target, i) => (target.type === 'Identifier' ? target.name : `arg${i + 1}`));
  const hasRest = params.at(-1)?.type === 'RestElement';
  const returnsValue = body.type !== 'BlockStatement' || returnValues(body).length > 0;
  const common = JSON.stringify({ parameters, hasRest, returnsValue, isHidden }).slice(1, -1);
  const [only] = targets;
  if (targets.length !== 1 || only!.type !== 'ObjectPattern') return `{${common}}`;
  const pattern = only!.properties.flatMap((property) => {
    if (property.type === 'RestElement') return [];
    const { key, value } = property;
    const name = key.type === 'Identifier' ? key.name : key.type === 'Literal' ? String(key.value) : '';
    const fallback = value.type === 'AssignmentPattern' ? code.slice(value.right.start, value.right.end) : 'undefined';
    // A private name would be a syntax error outside its class.
    return [`[${JSON.stringify(name)},()=>(${/\.#|\bsuper\b/.test(fallback) ? 'undefined' : fallback})]`];
  });
  return `{${common},pattern:[${pattern.join()}]}`;
}

function targetOf(parameter: Pattern): Pattern {
  if (parameter.type === 'AssignmentPattern') return parameter.left;
  return parameter.type === 'RestElement' ? parameter.argument : parameter;
}
