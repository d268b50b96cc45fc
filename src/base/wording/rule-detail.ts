/** The description of a violation, for a user's rule that returns only `false`. */

/** This text is part of the trace hash. */
export function defaultDetail(rule: string): string {
  return `${rule} does not hold`;
}

/** Returns `: detail` for a sentence that already names the violated rule, unless the detail only repeats that. */
export function detailSuffix(rule: string, detail: string): string {
  return detail === '' || detail === defaultDetail(rule) ? '' : `: ${detail}`;
}
