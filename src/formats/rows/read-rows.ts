/** Converts the rows of a file to spans, and decides what depends on all rows: the unit, and the meaning of the times. */
import { countText } from '../../base/wording/count';
import { truncatedLine } from '../../base/wording/text';
import { createOrigin } from '../../spans/span';
import type { MutableSpan, Span } from '../../spans/span';
import type { ReadOptions, UnitlessColumn } from '../format';
import { POINT } from '../io/locale-values';
import { asJsonObject, numberOf } from '../plain';
import { createIgnoredFields } from '../responses/ignored-fields';
import type { Records } from '../responses/reader';
import { hasPlainTime } from './columns';
import type { Cell, Row } from './columns';
import { findRows } from './find-rows';
import { layoutOf } from './layouts';
import type { Layout } from './layouts';
import { areLoggedAtEnd } from './logged-ends';
import { areMostChildrenLate, breaksNesting } from './nesting';
import { ambiguityText, createNotation } from './notation';
import { createRowConverter } from './row-span';
import { createRowTimes } from './times';
import { UNITS } from './units';
import type { Unit } from './units';

/** The name of the format in messages. */
export const TABLE = 'this table';
export const NO_TIMES =
  'these rows of spans have no times; each needs a start, such as "start_time", and an end or a duration, such as "duration_ms"';
const NO_PARENTS = 'No row names a parent, so it is unknown which span called which.';
/** What tables have instead of the parent of a root. */
const PLACEHOLDER = /^(?:root|null|none|nil|nan|n\/a|-1?)$/;
/** A row can also refer to its process in the ways of Jaeger and Zipkin, which are not read. */
const READ_KEYS = ['status', 'statusCode', 'status_code', 'attributes', 'tags', 'resource', 'process'];
const MAX_VALUE_CHARS = 60;
/** If a layout's unit makes every span shorter than this, the file does not confirm that unit. */
const MIN_LONGEST_NS = 20_000;

/** A duration whose key and value name no unit. */
interface BareDuration {
  readonly span: MutableSpan;
  readonly key: string;
  readonly value: number;
  readonly layout: Layout | undefined;
}

/** Yields the spans as they come, and completes their times after the last row. `values` can be called again. */
export function* spansOfRows(values: () => Iterable<unknown>, records: Records, options: ReadOptions): Generator<Span> {
  const origin = createOrigin();
  const invalid = new Map<string, { readonly first: Cell; count: number }>();
  const notation = createNotation(() => timeValuesIn(values()));
  const times = createRowTimes(origin, notation, countInvalid);
  const spanOf = createRowConverter(origin, times, countInvalid);
  const ignoredFields = createIgnoredFields('rows of spans', READ_KEYS);
  const spans: MutableSpan[] = [];
  const bare: BareDuration[] = [];
  /** The spans whose only time may be their end. */
  const stamped: MutableSpan[] = [];
  let first: Row | undefined;
  let stampKey = '';
  let index = -1;
  for (const { value, row, isLogLine } of findRows(values())) {
    index++;
    if (isLogLine) records.ignore('record', 'with a level and a message');
    else if (row === undefined) records.skipRecord(value, index);
    else if (records.isComplete(value)) {
      const span = ignoredFields.count(asJsonObject(value), spanOf(row));
      first ??= row;
      if (span.start !== undefined) span.end = endOf(row, span, layoutOf(asJsonObject(value)));
      if (notation.ambiguity !== undefined) return records.refuse(notation.ambiguity);
      spans.push(span);
      yield span;
    }
  }
  if (first === undefined) return;
  if (spans.every(({ start }) => start === undefined)) return records.refuse(noTimesText(first.start));
  if (!setBareEnds(spans, bare, records, options)) return;
  const { assumedDecimal } = notation;
  if (assumedDecimal !== undefined) {
    if (areMostChildrenLate(spans, ({ end }) => end)) return records.refuse(ambiguityText(assumedDecimal, POINT));
    records.note(assumedDecimalText(assumedDecimal));
  }
  if (spans.every(({ end }) => end === undefined)) return records.refuse(noTimesText(first.end, first.duration));
  const assumptions = [...times.assumed].map(([key, unit]) => `“${key}” is read as ${unit}, because of its size`);
  if (assumptions.length > 0) records.note(`The rows name no unit: ${assumptions.join('; ')}.`);
  for (const [key, { count }] of invalid)
    records.hole(`${countText(count, 'value')} of the column “${key}” could not be read.`);
  ignoredFields.report(records.hole);
  removePlaceholders(spans);
  if (areLoggedAtEnd(stamped)) {
    for (const span of stamped) [span.start, span.end] = [span.start! - (span.end! - span.start!), span.start];
    records.note(`“${stampKey}” is read as the end of each span, because children would start before their parents.`);
  }
  const areRoots = first.parent !== undefined && new Set(spans.map(({ trace }) => trace)).size === spans.length;
  if (!areRoots && spans.every(({ parent }) => parent === undefined)) records.hole(NO_PARENTS);

  function countInvalid(cell: Cell): void {
    const entry = invalid.get(cell.column.key) ?? { first: cell, count: 0 };
    entry.count++;
    invalid.set(cell.column.key, entry);
  }

  /** A database has 0 instead of the end of an unfinished span. */
  function endOf(row: Row, span: MutableSpan, layout: Layout | undefined): number | undefined {
    const end = times.timeOf(row.end);
    if (end !== undefined && (end >= span.start! || numberOf(row.end!.value) !== 0)) return end;
    const duration = times.durationOf(row.duration);
    if (duration === undefined) return undefined;
    const { value, unit } = duration;
    // An unfinished span is no reason to ask for the unit of a table with ends.
    if (unit === undefined && value === 0 && row.end !== undefined) return undefined;
    if (layout === undefined && hasPlainTime(row)) {
      stamped.push(span);
      stampKey = row.start!.column.key;
    }
    if (unit !== undefined) return span.start! + value * UNITS[unit];
    const { key } = row.duration!.column;
    bare.push({ span, key, value, layout: layout?.keys[0] === key ? layout : undefined });
    return undefined;
  }

  function noTimesText(...cells: readonly (Cell | undefined)[]): string {
    const cell = cells.map((each) => each && invalid.get(each.column.key)?.first).find((each) => each !== undefined);
    if (cell === undefined) return NO_TIMES;
    const { column, value } = cell;
    const text = JSON.stringify(value);
    if (/^"?[\d.]+"?$/.test(text))
      return `the unit of "${column.key}" is unknown; name it in the key, such as "${column.field!}_ms"`;
    const example = column.field === 'duration' ? '12.5ms' : '2026-03-04T10:00:00.125Z';
    return `the value ${truncatedLine(text, MAX_VALUE_CHARS)} of "${column.key}" cannot be read; export it in a form such as ${example}`;
  }
}

function* timeValuesIn(values: Iterable<unknown>): Generator {
  for (const { row } of findRows(values))
    for (const cell of [row?.start, row?.end, row?.duration]) if (cell) yield cell.value;
}

/** Takes the unit from the user, or else from the layout. Refuses the file and returns false if neither has it. */
function setBareEnds(
  spans: readonly Span[],
  bare: readonly BareDuration[],
  records: Records,
  options: ReadOptions,
): boolean {
  const { durationUnit, onUnitless } = options;
  const unitless = isConverted(spans, bare) ? bare : bare.filter(({ layout }) => layout === undefined);
  if (unitless.length > 0) {
    onUnitless?.(columnOf(unitless));
    if (durationUnit === undefined) {
      records.refuse(`the unit of "${unitless[0]!.key}" is unknown; give it with --duration-unit ns, us, ms or s`);
      return false;
    }
  } else if (bare.length > 0) onUnitless?.({ ...columnOf(bare), hasDefault: true });
  // In a file with several tables, the user has answered only for those without a unit.
  const given = new Set(durationUnit === undefined ? [] : unitless.length > 0 ? unitless : bare);
  const [first] = given;
  if (first !== undefined) records.note(givenUnitText(first, durationUnit!));
  const layouts = new Set(bare.flatMap((each) => (given.has(each) ? [] : each.layout!)));
  for (const text of new Set([...layouts].map(layoutUnitText))) records.note(text);
  for (const each of bare)
    each.span.end = each.span.start! + each.value * UNITS[given.has(each) ? durationUnit! : each.layout!.unit];
  return true;
}

function columnOf(durations: readonly BareDuration[]): UnitlessColumn {
  return { key: durations[0]!.key, largest: durations.reduce((largest, { value }) => Math.max(largest, value), 0) };
}

/** Whether a query has kept the name of a table's column, but changed its unit: `Duration / 1e6 AS Duration`. */
function isConverted(spans: readonly Span[], bare: readonly BareDuration[]): boolean {
  const known = bare.filter(({ layout }) => layout !== undefined);
  if (known.some(({ layout, value }) => layout!.hasIntegers && !Number.isInteger(value))) return true;
  const lengths = new Map<Span, number>(known.map(({ span, layout, value }) => [span, value * UNITS[layout!.unit]]));
  const longestNs = [...lengths.values()].reduce((longest, ns) => Math.max(longest, ns), 0);
  if (longestNs === 0) return false;
  const endOf = (span: Span): number | undefined => (lengths.has(span) ? span.start! + lengths.get(span)! : span.end);
  return longestNs < MIN_LONGEST_NS || breaksNesting(spans, endOf);
}

/** No value shows that a query has kept the unit of its table, so the user has to know the assumption. */
function layoutUnitText({ keys: [key], name, unit }: Layout): string {
  return `“${key}” is read as ${unit}, as ${name} stores it. If your query converts it, use “Set Duration Unit…” or --duration-unit.`;
}

function assumedDecimalText({ column }: Cell): string {
  return `The points in “${column.key}” are read as decimal points. If they separate thousands, export numbers without formatting.`;
}

function givenUnitText({ key, layout }: BareDuration, unit: Unit): string {
  const text = `“${key}” is read as ${unit}, the unit that was given for this file.`;
  return layout === undefined || layout.unit === unit ? text : `${text} ${layout.name} stores ${layout.unit}.`;
}

/** Such a word is a parent only if a span has it as its ID. */
function removePlaceholders(spans: readonly MutableSpan[]): void {
  const ids = new Set(spans.filter(({ id }) => PLACEHOLDER.test(id)).map(({ trace, id }) => `${trace} ${id}`));
  for (const span of spans)
    if (PLACEHOLDER.test(span.parent ?? '') && !ids.has(`${span.trace} ${span.parent}`)) span.parent = undefined;
}
