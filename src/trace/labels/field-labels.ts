/** Formats state fields for display: `votedFor` as “voted for”, and `expiresUs: 10000000` as “expires 10 s”. */
import { formatMoment } from '../../base/wording/time';
import type { Plain } from '../trace';
import { truncatedLine } from '../../base/wording/text';

const IN_US = /[a-z]Us$/;

export function fieldLabel(name: string): string {
  return truncatedLine(
    name
      .replace(IN_US, (end) => end[0]!)
      .replace(/([a-z])([A-Z])(?=[a-z])/g, (_, before: string, letter: string) => `${before} ${letter.toLowerCase()}`),
    32,
  );
}

/** Formats a number as a time if the field name ends in `Us`. Returns undefined for any other value. */
export function timeOf(name: string, value: Plain): string | undefined {
  return IN_US.test(name) && typeof value === 'number' ? formatMoment(value) : undefined;
}
