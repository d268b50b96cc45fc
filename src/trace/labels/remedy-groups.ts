/** The headings under which *Why* lists parameter changes, in the side area, the player and the command line. */

const HEADINGS = [
  ['checked', 'What prevents it'],
  ['tradeOffs', 'What trades it for another violation'],
  ['lucky', 'What is not enough'],
] as const;

/** Returns the non-empty groups. Only the first heading offers its changes as remedies. */
export function remedyGroups<T>(remedies: {
  readonly [K in (typeof HEADINGS)[number][0]]: readonly T[];
}): { readonly heading: string; readonly changes: readonly T[] }[] {
  return HEADINGS.map(([key, heading]) => ({ heading, changes: remedies[key] })).filter(
    ({ changes }) => changes.length > 0,
  );
}
