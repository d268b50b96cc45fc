/**
 * Estimates how long a loop must be observed. Local variables are not visible, so an endless loop looks like one with
 * 1,000 attempts. The numbers in the code only bound the cost of the observation; they never cause a warning.
 */
import type { WorldSpec } from '../../kernel/api/spec';

/** A list of delays limits a loop without any number for its length. */
const MIN_ATTEMPTS = 10;
const MAX_ATTEMPTS = 5_000;
/** A number above `MAX_ATTEMPTS` is probably a duration, which the code can divide into polls. */
const ATTEMPTS_OF_DURATION = 1_000;

const COMMENT = /(?<=^|\s)(?:\/\/.*|\/\*[^]*?\*\/)/g;
const STRING = /'[^'\n]*'|"[^"\n]*"/g;
/** A trace shows the changes of a public field. */
const FIELD_COUNTING = /(?:\+\+|--)this\.\w+|this\.\w[\w.[\]]*\s*(?:\+\+|--|[-+*]=)/g;
const WAIT_ARGUMENT = /\b(?:sleep|within)\(\s*[\d_]+/g;
const COUNTING = /\+\+|--|[-+*]=|[-+]\s*1\b|\b1\s*\+|\b(\w+) = (?:this\.#?)?\1 [-+*]|\bArray(?:\.from)?\(/;
const PRODUCT = /\b\d[\d_]*(?:e\d+)?(?:\s*\*\s*\d[\d_]*)*/g;

/** `isCounting` means that the loop visibly changes a field or a message. */
export function maxAttempts({ model, params, workload }: WorldSpec, isCounting: boolean): number {
  const code = model
    .sources!.files.map(({ text }) => text.replace(COMMENT, '').replace(STRING, '').replace(WAIT_ARGUMENT, ''))
    .join('\n');
  const inputs = JSON.stringify([params, workload.map(({ args }) => args)]);
  const numbers = (`${code} ${inputs}`.match(PRODUCT) ?? []).map(productOf);
  if (!isCounting && !COUNTING.test(code.replace(FIELD_COUNTING, ''))) return MIN_ATTEMPTS;
  return numbers.reduce((max, each) => Math.max(max, each > MAX_ATTEMPTS ? ATTEMPTS_OF_DURATION : each), MIN_ATTEMPTS);
}

function productOf(text: string): number {
  return text.split('*').reduce((product, factor) => product * Number(factor.replaceAll('_', '')), 1);
}
