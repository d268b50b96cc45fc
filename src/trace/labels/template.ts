/**
 * Text whose own words are separate from the user's names and values. Grammar reads and inflects only the words, and
 * the values are filled in last, so that the node `postgres` is never taken for a verb.
 */
import { listText, pluralVerb } from './wording';

/** Plain data: `values[i]` follows `literals[i]`. A null stands for the peers of a broadcast. */
export interface Template {
  readonly literals: readonly string[];
  readonly values: readonly (string | null)[];
}

export type Filling = string | number | null | Template;

/** Stands for a value in a skeleton. */
const SLOT = '\uFFFC';

/** A tag for template literals. A nested template adds its own words. */
export function template(parts: readonly string[], ...fillings: readonly Filling[]): Template {
  const literals = [parts[0]!];
  const values: (string | null)[] = [];
  fillings.forEach((filling, k) => {
    if (typeof filling === 'object' && filling !== null) {
      literals[literals.length - 1] += filling.literals[0]!;
      literals.push(...filling.literals.slice(1));
      values.push(...filling.values);
    } else if (filling !== '') {
      literals.push('');
      values.push(filling === null ? null : String(filling));
    }
    literals[literals.length - 1] += parts[k + 1]!;
  });
  return { literals, values };
}

/** Returns a template for words that contain no value. */
export function literal(words: string): Template {
  return { literals: [words], values: [] };
}

/** `s1, s2 and s3`, as in `listText`. */
export function listTemplate(items: readonly string[]): Template {
  const literals = listText(items.map(() => SLOT)).split(SLOT);
  return { literals, values: items.slice(0, literals.length - 1) };
}

/** Returns the words, with a placeholder for each value. */
export function skeletonOf({ literals }: Template): string {
  return literals.join(SLOT);
}

export function withPeers({ literals, values }: Template, peers: () => Template): Template {
  return template(literals, ...values.map((value) => value ?? peers()));
}

/** Inflects a predicate for several subjects. */
export function inPlural(predicate: Template): Template {
  const literals = pluralVerb(skeletonOf(predicate)).split(SLOT);
  return literals.length === predicate.literals.length ? { ...predicate, literals } : predicate;
}

export function filled({ literals, values }: Template): string {
  return literals.reduce((text, words, k) => `${text}${values[k - 1] ?? ''}${words}`);
}
