/** Formats a count with its noun: `1 vote`, `2 votes`. */
export function countText(count: number, noun: string, none: 0 | 'no' = 0): string {
  return `${count === 0 ? none : count} ${noun}${count === 1 ? '' : 's'}`;
}

/** Like `countText`, with thousands separators: `1,200 runs`. */
export function groupedCountText(count: number, noun: string): string {
  return `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** `first`, `second`, `third`, `4th`, `11th`, `21st` */
export function ordinal(n: number): string {
  return ORDINAL_WORDS[n - 1] ?? shortOrdinal(n);
}

/** Example: `2nd` */
export function shortOrdinal(n: number): string {
  const isTeen = n % 100 > 10 && n % 100 < 20;
  return `${n}${isTeen ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th')}`;
}

export const ORDINAL_WORDS: readonly string[] = ['first', 'second', 'third'];

/** Formats an event index as in files and on the command line, from 0: `#1,234`. */
export function eventNumber(index: number): string {
  return `#${grouped(index)}`;
}

/** Adds thousands separators: `12,345,678`. */
export function grouped(integer: number): string {
  return String(integer).replace(/\B(?=(\d{3})+$)/g, ',');
}
