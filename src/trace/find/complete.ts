/** Completion for searches: field names, and after a colon the values of that field. */
import { EVENT_KINDS, LOSE_REASONS } from '../../kernel/event';
import { lex } from './lex';
import { quoteSearchValue } from './parse';
import { COMPARED_TRAITS, TRAITS } from './query';
import type { Trait } from './query';
import type { Vocabulary } from './vocabulary';

export interface Completion {
  readonly label: string;
  /** An explanation, if the label is not self-explanatory. */
  readonly detail?: string;
  /** The text that replaces [start, end). */
  readonly insert: string;
}
export interface Completions {
  readonly start: number;
  readonly end: number;
  readonly items: readonly Completion[];
}

const MAX_COMPLETIONS = 60;

const FIELD_DESCRIPTIONS: { readonly [field: string]: string } = {
  kind: 'kind of event',
  node: 'whose lifeline it is on',
  type: 'type of message',
  name: 'timer, operation, role …',
  is: 'fault, late, ignored …',
  from: 'sender',
  to: 'receiver',
  t: 'time, such as t>1.5s',
  i: 'number, such as i:14..30',
  reason: 'why it was lost',
  status: 'how an operation ended',
};

const TRAIT_DESCRIPTIONS: { readonly [T in Trait]: string } = {
  fault: 'losses, crashes, pauses, partitions …',
  violation: 'of an invariant',
  lost: 'a message that never arrived',
  duplicate: 'a further copy of a message',
  ignored: 'received, but not used',
  overtaken: 'a message that a later one overtook',
  late: 'a response that arrived after the timeout',
  left: 'only in the left run',
  right: 'only in the right run',
  changed: 'different in the two runs',
  moved: 'at a different time in the two runs',
};

/** Returns the completions at offset `at`. There are none inside quotes or before the user starts a word. */
export function completionsAt(text: string, at: number, vocabulary: Vocabulary | undefined): Completions {
  const token = lex(text.slice(0, at)).find(({ start, end }) => start < at && at <= end);
  if (token?.type === 'field' && token.sign !== '#' && !token.quoted) {
    const { start } = token.valueAt;
    return { start, end: at, items: filterByInput(valuesOf(token.name.toLowerCase(), vocabulary), token.value) };
  }
  // A word that was lexed as “or” may be the start of a name.
  if (token === undefined || (token.type === 'text' && token.quoted) || !/^[\p{L}_]/u.test(text.slice(token.start, at)))
    return { start: at, end: at, items: [] };
  return { start: token.start, end: at, items: filterByInput(fieldsOf(vocabulary), text.slice(token.start, at)) };
}

function fieldsOf(vocabulary: Vocabulary | undefined): readonly Completion[] {
  const builtIn = Object.keys(FIELD_DESCRIPTIONS).map((field) => ({
    label: field,
    detail: FIELD_DESCRIPTIONS[field]!,
    insert: field === 't' ? 't>' : `${field}:`,
  }));
  const others = (vocabulary?.fields ?? [])
    .filter((field) => !Object.hasOwn(FIELD_DESCRIPTIONS, field))
    .map((field) => ({ label: field, detail: 'field', insert: `${field}:` }));
  return [...builtIn, ...others];
}

function valuesOf(field: string, vocabulary: Vocabulary | undefined): readonly Completion[] {
  switch (field) {
    case 'kind':
      return toCompletions(EVENT_KINDS);
    case 'is':
      return [...(vocabulary?.compared ? COMPARED_TRAITS : []), ...TRAITS].map((trait) => ({
        label: trait,
        detail: TRAIT_DESCRIPTIONS[trait],
        insert: trait,
      }));
    case 'node':
    case 'from':
    case 'to':
    case 'voter':
    case 'for':
      return toCompletions(vocabulary?.nodes);
    case 'type':
      return toCompletions(vocabulary?.types);
    case 'name':
    case 'label':
      return toCompletions(vocabulary?.names);
    case 'reason':
      return toCompletions(LOSE_REASONS);
    case 'status':
      return toCompletions(['ok', 'fail', 'unknown']);
    default:
      return [];
  }
}

function toCompletions(names: readonly string[] = []): readonly Completion[] {
  return names.map((name) => ({ label: name, insert: quoteSearchValue(name) }));
}

/** Returns prefix matches first, then substring matches. Omits a single match that is already typed. */
function filterByInput(items: readonly Completion[], input: string): readonly Completion[] {
  const lower = input.toLowerCase();
  const starting = items.filter(({ label }) => label.toLowerCase().startsWith(lower));
  const containing =
    lower === ''
      ? []
      : items.filter(({ label }) => !label.toLowerCase().startsWith(lower) && label.toLowerCase().includes(lower));
  const matches = [...starting, ...containing].slice(0, MAX_COMPLETIONS);
  return matches.length === 1 && matches[0]!.insert === input ? [] : matches;
}
