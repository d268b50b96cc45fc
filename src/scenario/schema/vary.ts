/** The schema of `vary`, which runs a scenario once per value of one or two axes and tabulates the results. */
import type { Plain } from '../../base/plain';
import { EVENT_KINDS } from '../../kernel/event';
import { nearest } from '../../base/wording/suggest';
import { anyTime } from './network';
import { choice, list, name, optional, plain, record, required, specShape } from './shape';
import type { CheckContext, ValueOf } from './shape';
import { paramValue, valuesOf } from '../vary/choice';
import { describeExpected } from '../parse/messages';

const MAX_VALUES = 100;

const axis = record(
  'an axis',
  {
    param: optional(name('param'), 'A parameter of the model: a run for each of its values.'),
    values: optional(list(plain, 'a value', 1, MAX_VALUES), 'The values to try. Default: all possible values.'),
    crash: optional(name('node'), 'A node that crashes: one run for each possible moment.'),
    after: optional(
      choice('event kind', EVENT_KINDS),
      'Before the first event of this kind on the node, and after each. Default: `disk`.',
    ),
    restart: optional(anyTime, 'How long after the crash the node starts again. Default: never.'),
    keep: optional(
      choice('choice', ['every']),
      'A run for every choice of unsynced writes that leaves a different disk after the crash.',
    ),
  },
  { exactlyOne: ['param', 'crash', 'keep'], check: checkAxis },
);

export const vary = record(
  '"vary"',
  {
    rows: required(axis, 'What changes from row to row.'),
    columns: optional(axis, 'What changes from column to column. Default: a single column.'),
  },
  { check: checkAxes },
);
export type VaryValue = ValueOf<typeof vary>;

function checkAxis(
  value: { readonly param?: string; readonly values?: readonly Plain[]; readonly restart?: number },
  context: CheckContext,
): void {
  const { model } = context.scope;
  for (const [key, requiredKey] of [
    ['values', 'param'],
    ['after', 'crash'],
    ['restart', 'crash'],
  ] as const) {
    if (context.tree(key) !== undefined && context.tree(requiredKey) === undefined)
      context.error(key, 'missing-key', `"${key}" goes with "${requiredKey}"`);
  }
  const spec =
    model === undefined || value.param === undefined || !Object.hasOwn(model.params, value.param)
      ? undefined
      : model.params[value.param]!;
  if (spec === undefined) return;
  const values = context.tree('values');
  if (values === undefined && valuesOf(spec) === undefined)
    context.warn(
      'param',
      'missing-key',
      `"${value.param}" can have any value, and "values" does not say which: ${describeExpected(specShape(spec))} each`,
    );
  if (values?.kind !== 'list') return;
  for (const item of values.items) {
    if (item.kind === 'scalar' && paramValue(spec, item.value) !== undefined) continue;
    const itemText = item.kind === 'scalar' ? String(item.value) : item.kind;
    const range = 'min' in spec && spec.type !== 'duration' ? ` from ${spec.min} to ${spec.max}` : '';
    context.errorAt(
      item,
      'unknown-value',
      `"${value.param}" is ${describeExpected(specShape(spec))}${range}, not ${itemText}`,
      spec.type === 'choice' ? nearest(itemText, spec.choices) : undefined,
    );
  }
}

type AxisValue = { readonly param?: string; readonly crash?: string; readonly keep?: string };

function checkAxes(
  { rows, columns }: { readonly rows?: AxisValue; readonly columns?: AxisValue },
  context: CheckContext,
): void {
  if (rows === undefined || columns === undefined) return;
  if (rows.param !== undefined && rows.param === columns.param)
    context.error('columns', 'overlap', `the rows have "${rows.param}" already`);
  if (rows.crash !== undefined && rows.crash === columns.crash)
    context.error('columns', 'overlap', `the rows crash "${rows.crash}" already`);
  if (rows.keep !== undefined)
    context.error(
      'rows',
      'wrong-order',
      'the surviving writes depend on the crash point, so "keep" must be the columns or the only axis',
    );
}
