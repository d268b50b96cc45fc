/** Composes long regular expressions from readable parts. */

/** Returns an expression that matches any of the patterns. It has the flags of the first one. */
export function anyOf(first: RegExp, ...others: readonly RegExp[]): RegExp {
  return new RegExp([first, ...others].map(({ source }) => source).join('|'), first.flags);
}
