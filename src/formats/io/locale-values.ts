/** The dates and numbers whose meaning depends on a locale: `03/04/2026`, `1,234` and `1.234`. */

/** Returns the standard form of a match, or undefined if the match is invalid in that notation. */
export type Reading = (match: RegExpExecArray) => string | undefined;

export interface Ambiguity {
  readonly pattern: RegExp;
  readonly readings: readonly [Reading, Reading];
  readonly cause: string;
}

const isoDate = (year = '', month = '', day = '', time = ''): string | undefined =>
  Number(month) <= 12 ? `${year}-${Number(month)}-${Number(day)}${time}` : undefined;

export const DAY_OR_MONTH: Ambiguity = {
  pattern: /^(\d\d?)[/-](\d\d?)[/-](\d{4})(\D.*)$/,
  readings: [
    ([, month, day, year, time]) => isoDate(year, month, day, time),
    ([, day, month, year, time]) => isoDate(year, month, day, time),
  ],
  cause: 'it can start with the day or with the month; export dates with the year first, such as 2026-03-04',
};

/** The first reading is that of a decimal comma. */
export const COMMA: Ambiguity = {
  pattern: /^(\d[\d.\s]*,[\d,.]+)(\s?\p{L}*)$/u,
  readings: [
    ([text, digits]) =>
      /^\d+(?:[.\s]\d{3})*,\d+$/.test(digits!) ? text.replace(/[.\s]/g, '').replace(',', '.') : undefined,
    ([text, digits]) => (/^[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/.test(digits!) ? text.replaceAll(',', '') : undefined),
  ],
  cause: 'its comma can separate decimals or thousands; export numbers without formatting',
};

/** The first reading is that of a decimal point. */
export const POINT: Ambiguity = {
  pattern: /^(\d+(?:\.\d+)+)\s?\p{L}*$/u,
  readings: [
    ([text, digits]) => (/^\d+\.\d+$/.test(digits!) ? text : undefined),
    ([text, digits]) => (/^[1-9]\d{0,2}(?:\.\d{3})+$/.test(digits!) ? text.replaceAll('.', '') : undefined),
  ],
  cause: 'its point can separate decimals or thousands; export numbers without formatting',
};

/** Returns the different meanings of a match. */
export function meaningsOf({ readings }: Ambiguity, match: RegExpExecArray): string[] {
  return [...new Set(readings.flatMap((read) => read(match) ?? []))];
}

/** Returns the reading with which every value is valid, if there is exactly one. */
export function provenReading(ambiguity: Ambiguity, values: Iterable<unknown>): Reading | undefined {
  const valid = validReadings(ambiguity, values);
  return valid.length === 1 ? valid[0] : undefined;
}

/** Returns the readings with which every value is valid. There is none if the values mix both notations. */
export function validReadings({ pattern, readings }: Ambiguity, values: Iterable<unknown>): readonly Reading[] {
  let valid: readonly Reading[] = readings;
  for (const value of values) {
    const match = typeof value === 'string' ? pattern.exec(value) : null;
    const fitting = match === null ? [] : readings.filter((read) => read(match) !== undefined);
    if (fitting.length > 0) valid = valid.filter((read) => fitting.includes(read));
  }
  return valid;
}

/** Returns the order of day and month that gives the shorter duration, if the durations differ. */
export function shorterDateReading(durationOf: (read: Reading) => number | bigint): Reading | undefined {
  const [monthFirst, dayFirst] = DAY_OR_MONTH.readings;
  const [a, b] = [durationOf(monthFirst), durationOf(dayFirst)];
  if (a === b) return undefined;
  return a < b ? monthFirst : dayFirst;
}
