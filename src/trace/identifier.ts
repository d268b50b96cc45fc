/** An identifier names one thing of the application in several requests, such as an order. It is plain data. */

export interface Identifier {
  /** One word in the singular and in lower case, such as `order`. */
  readonly kind: string;
  /** As recorded. It has no white space. */
  readonly value: string;
}

/** Returns `order 116`. Two identifiers are equal if their texts are. */
export function identifierText({ kind, value }: Identifier): string {
  return `${kind} ${value}`;
}
