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

export interface FoundIdentifier extends Identifier {
  readonly requestCount: number;
}

export interface LookUp {
  /** The identifiers that a typed text can mean, the likeliest first. */
  readonly found: readonly FoundIdentifier[];
  /** Set if none is found, although the text looks like an identifier. It says what to type or to record. */
  readonly advice?: string | undefined;
}

/** The requests of an identifier that are drawn first. */
export interface FollowedTraces {
  /** The trace from which the user has come is the first. */
  readonly traces: readonly string[];
  /** Set if there are not several requests, so that no diagram states their order. */
  readonly message?: string | undefined;
}

/** Searches all requests of a file. */
export interface IdentifierSearch {
  lookUp(typed: string): Generator<void, LookUp>;
  /** `from` is the ID of the trace in which the user has chosen the identifier. */
  follow(identifier: Identifier, from?: string): Generator<void, FollowedTraces>;
}
