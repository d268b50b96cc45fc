/**
 * Converts the times in a file to trace microseconds. Programs log clock readings in their own unit and often since
 * 1970. Such times are made relative to the first event, whose date is reported in a note.
 */

import { memoize } from '../../base/structures/memoize';
import { dateText } from '../../base/wording/clock-time';
import { calendarOfTimes } from '../io/log-calendar';
import { createTimestamps } from '../io/timestamps';
import type { DateCorrection } from '../io/timestamps';

/** Microseconds per unit. */
const UNITS: { readonly [unit: string]: number } = { ns: 0.001, us: 1, ms: 1000, s: 1_000_000 };
export const UNIT_NAMES: readonly string[] = Object.keys(UNITS);
const UNIT_ALIASES: readonly (readonly [unit: string, words: RegExp])[] = [
  ['ns', /^(?:nsecs?|nanos?|nanoseconds?)$/],
  ['us', /^(?:[µμ]s|usecs?|micros?|microseconds?)$/],
  ['ms', /^(?:msecs?|millis?|milliseconds?)$/],
  ['s', /^(?:secs?|seconds?)$/],
];
/** Fields other than `t` that hold times. */
const TIME_FIELDS = ['due', 'arrived'] as const;

/** 1 January 2000. No run lasts this long, so a later start time must be a Unix timestamp. */
const DATES_FROM_US = 946_684_800_000_000;

export interface TimeConverter {
  /** Parses a number or a date to a time in the file's unit. */
  read(value: unknown): number | string | undefined;
  /** Sets the file's unit, one of `UNIT_NAMES`. Call it before the first event. */
  useUnit(unit: string): void;
  /** Takes the time of the first event, in the file's unit, and makes it the origin if it is a Unix timestamp. */
  setOrigin(t: number | string): void;
  /** True if the file's times need no conversion. */
  readonly isIdentity: boolean;
  /** True if the file's unit is the microsecond, the trace's resolution, so that times must be integers. */
  readonly requiresIntegers: boolean;
  /** Converts to trace microseconds. The result is rounded, unless the file's unit is already the microsecond. */
  toUs(t: number | string): number;
  /** Converts trace microseconds back to the file's unit and origin. */
  fromUs(us: number): number;
  /** Converts the event's other time fields in place. */
  convertFields(raw: { [field: string]: unknown }): void;
  /** Note for the user that gives the date of the origin; undefined if the times are not Unix timestamps. */
  readonly originNote: string | undefined;
}

/** Returns the canonical name of a time unit, or undefined if it is unknown. */
export function parseTimeUnit(value: string): string | undefined {
  const word = value.trim().toLowerCase();
  return UNIT_NAMES.includes(word) ? word : UNIT_ALIASES.find(([, pattern]) => pattern.test(word))?.[0];
}

export function createTimeConverter(): TimeConverter {
  let usPerUnit = 1;
  let origin: number | string = 0;

  const toUs = (t: number | string): number => {
    const us = exactDifference(t, origin) * usPerUnit;
    return usPerUnit === 1 ? us : Math.round(us);
  };
  const timestamps = createTimestamps(createRunningCalendar());
  return {
    read(value) {
      const time = timeOf(value);
      if (time !== undefined || typeof value !== 'string' || value.length > 40) return time;
      const ns = timestamps.read(value);
      if (ns === undefined) return undefined;
      return usPerUnit < 1 ? String(ns) : Number(ns / 1000n) / usPerUnit;
    },
    useUnit(unit) {
      usPerUnit = UNITS[unit]!;
    },
    setOrigin(t) {
      const us = Number(t) * usPerUnit;
      if (us >= DATES_FROM_US && us <= Number.MAX_SAFE_INTEGER) origin = t;
    },
    get isIdentity() {
      return usPerUnit === 1 && origin === 0;
    },
    get requiresIntegers() {
      return usPerUnit === 1;
    },
    toUs,
    fromUs: (us) => us / usPerUnit + Number(origin),
    convertFields(raw) {
      for (const name of TIME_FIELDS) {
        const time = timeOf(raw[name]);
        if (time !== undefined) raw[name] = toUs(time);
      }
    },
    get originNote() {
      return origin === 0
        ? undefined
        : `Times are counted from the first event, ${dateText(Number(origin) * usPerUnit)} UTC.`;
    },
  };
}

/**
 * A trace file is drawn while it is read, so a later line cannot move the earlier events. Each date therefore gets its
 * distance from the first date, in the calendar of the first two dates and itself.
 */
function createRunningCalendar(): DateCorrection {
  const firstDates: string[] = [];
  return {
    daysToAdd: memoize((date: string) => {
      if (firstDates.length < 2) firstDates.push(date);
      const { daysToAdd } = calendarOfTimes([...firstDates, date], (each) => each);
      return daysToAdd(date) - daysToAdd(firstDates[0]!);
    }),
  };
}

/** Parses a possibly quoted number. An integer beyond 2^53 stays a string. */
function timeOf(value: unknown): number | string | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string' || !/^\s*-?\d{1,30}(?:\.\d+)?\s*$/.test(value)) return undefined;
  const time = Number(value);
  return /^\s*-?\d+\s*$/.test(value) && !Number.isSafeInteger(time) ? value.trim() : time;
}

/** Returns `t - origin` without losing digits of large integers. */
function exactDifference(t: number | string, origin: number | string): number {
  const areIntegers = [t, origin].every((time) => typeof time === 'string' || Number.isSafeInteger(time));
  if (!areIntegers || (typeof t === 'number' && typeof origin === 'number')) return Number(t) - Number(origin);
  return Number(BigInt(t) - BigInt(origin));
}
