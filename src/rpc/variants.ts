/** The variants of a scenario, as its *Notes* tab lists them. */

export interface VariantRow {
  /** Identifies the variant in messages to the host. */
  readonly address: string;
  readonly title: string;
  /** The number of its notes and their authors, such as “2 notes by Anna and Boris”. Empty if it has none. */
  readonly notes: string;
}

export interface VariantList {
  /** The variants with notes come first. For a what-if, these are the variants that have its run. */
  readonly rows: readonly VariantRow[];
  /** The number of notes on all rows. */
  readonly notes: number;
  /** Changes whenever an outcome may have changed. */
  readonly version: number;
  /** If the scenario is a variant without an original: the reason, as a clause. */
  readonly problem?: string | undefined;
}

/** The sentence of a variant's run, or for a `problem` a clause that says why it has no run. */
export interface VariantOutcome {
  readonly kind: 'failure' | 'remedy' | 'neutral' | 'problem';
  readonly text: string;
}
