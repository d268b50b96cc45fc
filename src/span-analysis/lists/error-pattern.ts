/** The pattern of an error's message, which is equal for all occurrences of one problem. */
import type { SpanError } from '../../trace/span-report/explanation';
import { shortReason } from '../../trace/span-report/short-reason';

const MAX_READ_CHARS = 20_000;
const MAX_PATTERN_CHARS = 1_000;
/** A word, including a UUID, a decimal number, an address with its port, or an email address. */
const WORD = /[\p{L}\p{N}_]+(?:[-+.:@]+[\p{L}\p{N}_]+)*/gu;
const BEFORE_CODE = /(?:status|code|errno|http(?:\/[\d.]+)?(?: error)?)\W*$/i;
const CONTEXT_CHARS = 20;
/** Such as `40P01`, `ORA-00942`, `E11000` or `14`. A long number is an ID, and one with a unit is a measure. */
const CODE = /^(?:[A-Z]{1,5}-?)?\d[\dA-Z]{0,4}$/;
const NAMED_CODE = /^(?:status|code|errno|http)[-.:_]?\d{1,5}$/i;
const QUOTED_ARGUMENT = /(?<=^|: ?)(?:'[^']*'|"[^"]*")$/;

/**
 * Replaces each word that has a digit, apart from codes, and a quoted value that is the message or ends it. These parts
 * usually differ between the requests of one problem.
 */
export function errorPattern(error: SpanError): string {
  const message = shortReason(bareMessage(error), MAX_READ_CHARS).replace(QUOTED_ARGUMENT, '?');
  const pattern = message.replace(WORD, (word: string, at: number): string => {
    if (!/\d/.test(word) || NAMED_CODE.test(word)) return word;
    const before = message.slice(Math.max(0, at - CONTEXT_CHARS), at);
    return CODE.test(word) && (/^[([]?$/.test(before) || BEFORE_CODE.test(before)) ? word : '?';
  });
  return pattern.slice(0, MAX_PATTERN_CHARS);
}

/** Returns the message without the type, with which the status of a span often starts. */
export function bareMessage({ type, message = '' }: SpanError): string {
  const prefix = /^([\w.$]+):(?:\s+|$)/.exec(message);
  return prefix !== null && `.${type}`.endsWith(`.${prefix[1]}`) ? message.slice(prefix[0].length) : message;
}

/** Returns whether an error says more than its type and its status. */
export function hasMessage(error: SpanError): boolean {
  const message = bareMessage(error);
  return message !== '' && message !== error.status && message !== error.type;
}

/** Returns a type such as `ECONNRESET` or `TypeError`, without its package. A bare number is no name, but `22P02` is. */
export function typeName(error: SpanError | undefined): string | undefined {
  return /\d*[a-z_][\w$]*$/i.exec(error?.type?.slice(-100) ?? '')?.[0];
}
