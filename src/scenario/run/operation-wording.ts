/** Words a client's operation and its values, as part of a sentence. */
import type { Plain } from '../../base/plain';
import { nodeText, proseValue } from '../../trace/labels/wording';

/** The nouns for the names of operations. Any other name is quoted. */
const NOUNS: ReadonlyMap<string, string> = new Map([
  ...'read write commit update insert delete append increment scan query search report upload patch edit release transfer deposit charge post lookup order call visit change'
    .split(' ')
    .map((name) => [name, name] as const),
  ...Object.entries({
    put: 'write',
    save: 'write',
    replace: 'write',
    enqueue: 'write',
    get: 'read',
    dequeue: 'read',
    total: 'read',
    ask: 'request',
    transact: 'transaction',
    cas: 'compare-and-set',
    abort: 'rollback',
    rollBack: 'rollback',
    book: 'booking',
    propose: 'proposal',
    acquire: 'lock request',
    resize: 'rebalancing',
    email: 'e-mail',
  }),
]);

interface Named {
  readonly name: string;
  /** The model's own noun for the operation. */
  readonly noun?: string | undefined;
}

/** Examples: `alice’s write`, `alice’s new write`. */
export function operationText(operation: Named & { readonly client: string }, adjective?: string): string {
  const { client } = operation;
  const owner = `${nodeText(client)}${client.endsWith('s') ? '’' : '’s'}`;
  const noun = operationNoun(operation);
  return adjective === undefined ? `${owner} ${noun}` : `${owner} ${adjective} ${noun}`;
}

export function operationNoun({ name, noun }: Named): string {
  return noun ?? NOUNS.get(name) ?? `“${name}” request`;
}

export function isReadOperation(name: string): boolean {
  return ['read', 'scan', 'query', 'search', 'lookup', 'report'].includes(operationNoun({ name }));
}

export function pluralOf(noun: string): string {
  if (noun.endsWith('y')) return `${noun.slice(0, -1)}ies`;
  return noun.endsWith('ch') ? `${noun}es` : `${noun}s`;
}

export function valueText(value: Plain | undefined): string {
  return typeof value === 'string' ? `“${proseValue(value)}”` : proseValue(value);
}
