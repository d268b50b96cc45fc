/** Formatting of the times that a clock shows, as opposed to the time since the start of a run. */

const DAY_S = 86_400;
/** A log without dates begins in 1970, and one without years in 2003 or 2004 (src/formats/io/missing-years.ts). */
const [YEAR_2003_US, YEAR_2005_US] = [1_041_379_200_000_000, 1_104_537_600_000_000];
const [YEAR_2000_MS, YEAR_2200_MS] = [946_684_800_000, 7_258_118_400_000];

/**
 * Formats a time of a trace as its logs have it: `08:46:40.986`. The form `dated` adds as much of the date as they
 * have. Returns undefined if the header has no `start`.
 */
export function clockTime(start: number | undefined, us: number, form: 'time' | 'dated' = 'time'): string | undefined {
  if (start === undefined) return undefined;
  const text = dateText(start + us);
  const from = form === 'time' || start < YEAR_2003_US ? 'YYYY-MM-DD ' : start < YEAR_2005_US ? 'YYYY-' : '';
  return text.slice(from.length);
}

/** A time before the year 2000 is relative, such as the time since a boot. One after 2200 has a wrong unit. */
export function isDate(ms: number): boolean {
  return ms >= YEAR_2000_MS && ms < YEAR_2200_MS;
}

/** Formats milliseconds since 1970 as `2024-06-10 06:13:20.003 UTC`. */
export function utcText(ms: number): string {
  return `${dateText(Math.round(ms * 1000))} UTC`;
}

/** Formats milliseconds since 1970 as `2024-06-10T06:13:20.003Z`. */
export function isoText(ms: number): string {
  return `${dateText(Math.round(ms * 1000)).replace(' ', 'T')}Z`;
}

/** Formats microseconds since 1970 as `2024-06-10 06:13:20.003`. The core must not use `Date`. */
export function dateText(us: number): string {
  const ms = Math.floor(us / 1000);
  const seconds = Math.floor(ms / 1000);
  const pad2 = (value: number): string => String(value).padStart(2, '0');
  // Years start in March here, so that the leap day is the last day of the year.
  const days = Math.floor(seconds / DAY_S) + 719_468;
  const era = Math.floor(days / 146_097);
  const dayOfEra = days - era * 146_097;
  const yearOfEra = Math.floor(
    (dayOfEra - Math.floor(dayOfEra / 1460) + Math.floor(dayOfEra / 36_524) - Math.floor(dayOfEra / 146_096)) / 365,
  );
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const fromMarch = Math.floor((5 * dayOfYear + 2) / 153);
  const day = dayOfYear - Math.floor((153 * fromMarch + 2) / 5) + 1;
  const month = fromMarch < 10 ? fromMarch + 3 : fromMarch - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  const secondOfDay = seconds - Math.floor(seconds / DAY_S) * DAY_S;
  const time = [Math.floor(secondOfDay / 3600), Math.floor(secondOfDay / 60) % 60, secondOfDay % 60]
    .map(pad2)
    .join(':');
  return `${year}-${pad2(month)}-${pad2(day)} ${time}.${String(ms - seconds * 1000).padStart(3, '0')}`;
}
