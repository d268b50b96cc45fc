/** Classifies the commands of key-value and document stores by name, because their arguments are usually omitted. */
import { isKeyValueSystem } from '../../spans/key-value-commands';
import { anyOf } from '../../spans/patterns';
import { isAtomicDocumentUpdate } from './document-updates';
import { HARMLESS, UNKNOWN } from './statement';
import type { Statement } from './statement';

type Commands = readonly (readonly [RegExp, Statement])[];

const KEY_VALUE_READ = anyOf(
  /^(?:h?m?gets?|hgetall|h?keys|hvals|h?exists|p?ttl|type|[hsz]?scan|(?:str|[hlx])len|[sz]card|lindex)$/i,
  /^(?:(?:get|[lxz])(?:rev)?range(?:byscore)?|smembers|sm?ismember|z(?:score|count|rank))$/i,
  /^(?:ping|auth|hello|info|client|select|quit|multi|exec|(?:un)?watch)$/i,
);
const KEY_VALUE_WRITES: Commands = [
  [/^[hz]?(?:incr|decr)(?:by(?:float)?)?$/i, { kind: 'key-value', repetition: 'adds' }],
  [/^(?:publish|xadd)$/i, { kind: 'key-value', repetition: 'sends' }],
  [/^(?:[lr]push|append)$/i, { kind: 'key-value', repetition: 'may-add' }],
  [
    /^(?:(?:h?m?|p)set(?:ex|nx)?|[sz](?:add|rem)|h?del|unlink|p?expire(?:at)?)$/i,
    { kind: 'key-value', repetition: 'conditional' },
  ],
];
/** A pipeline has several commands in one span. */
const PIPELINE = /^(?:pipeline|multi|batch)\b/i;

const DOCUMENT_SYSTEM = /mongo|dynamo|cosmos|couch|elastic|opensearch/i;
const DOCUMENT_COMMANDS: Commands = [
  [/^(?:find(?:One)?|count\w*|distinct|get(?:More)?|(?:Batch)?GetItem|query|scan|search|hello|isMaster)$/i, HARMLESS],
  [/^(?:(?:delete|replace|upsert)\w*|PutItem)$/i, { kind: 'write', repetition: 'conditional' }],
  [/^(?:insert|update|find(?:One)?And)\w*$/i, { kind: 'write', repetition: 'may-add' }],
];
const UPDATE_COMMAND = /update|replace|modify/i;
const ASSIGNS = /\$set(?:OnInsert)?\b/;
const ACCUMULATES = /\$(?:inc|mul|push|pop)\b/;
/** An increment whose filter is only an ID. Any other filter may no longer match the second time. */
const INCREMENT_BY_ID = /"(?:q|query)": ?\{ ?"_id": ?[^,{}]+\}, ?"(?:u|update)": ?\{ ?"\$inc": ?\{[^$}]+\}/;

/** Returns undefined if the text may be SQL. */
export function commandOf(text: string, operation: string, system: string): Statement | undefined {
  const firstWord = /\w+/.exec(text)?.[0] ?? '';
  if (DOCUMENT_SYSTEM.test(system) || text.startsWith('{')) {
    const command = lookUp(DOCUMENT_COMMANDS, operation || firstWord) ?? UNKNOWN;
    if (command.kind !== 'write') return command;
    const write = documentWrite(text, command);
    return UPDATE_COMMAND.test(operation || firstWord) && isAtomicDocumentUpdate(text)
      ? { ...write, isAtomic: true }
      : write;
  }
  if (system === '') return /^h?m?get$/i.test(firstWord) ? HARMLESS : lookUp(KEY_VALUE_WRITES, firstWord);
  if (!isKeyValueSystem(system)) return undefined;
  const write = lookUp(KEY_VALUE_WRITES, firstWord) ?? lookUp(KEY_VALUE_WRITES, operation);
  if (write !== undefined) return write;
  if (PIPELINE.test(text) && text !== firstWord) return UNKNOWN;
  const isRead = KEY_VALUE_READ.test(firstWord) || (KEY_VALUE_READ.test(operation) && !PIPELINE.test(operation));
  return isRead ? HARMLESS : UNKNOWN;
}

function documentWrite(text: string, command: Statement): Statement {
  if (INCREMENT_BY_ID.test(text)) return { kind: 'write', repetition: 'adds' };
  return ASSIGNS.test(text) && !ACCUMULATES.test(text) ? { kind: 'write', repetition: 'conditional' } : command;
}

function lookUp(commands: Commands, name: string): Statement | undefined {
  return commands.find(([pattern]) => pattern.test(name))?.[1];
}
