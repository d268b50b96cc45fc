/** A data warehouse: a periodically refreshed copy of the database. Its reports take no locks, but can be stale. */
import type { Message, Process, Timer } from '../../../kernel/api/process';
import { initialRows, sumOf } from './state';
import type { Messages, Params, WarehouseState } from './state';

type WarehouseTimer =
  | (Timer & { readonly name: 'refresh' })
  | (Timer<{ readonly to: string; readonly sum: number }> & { readonly name: 'report' });

export const warehouse: Process<WarehouseState, Params, Messages> = {
  init: (_, params) => ({ rows: Object.fromEntries(initialRows(params)) }),
  stable: ['rows'],

  onStart(ctx) {
    ctx.setTimer('refresh', ctx.params.refresh);
  },

  /** A crash ends the running reports. */
  onRestart(ctx) {
    ctx.setTimer('refresh', ctx.params.refresh);
    for (const session of ctx.nodes('session')) ctx.send(session, 'Reset');
  },

  onMessage(ctx, { from, type, body, isDuplicate }: Message<Messages, 'Rows' | 'Report'>) {
    // A late duplicate would replace a newer copy.
    if (type === 'Rows') return isDuplicate ? undefined : ctx.set({ rows: body.rows });
    // A report uses the current copy, even if a newer one arrives while it runs.
    const { rows } = ctx.state;
    ctx.work('report', ctx.params.step * Object.keys(rows).length, { to: from, sum: sumOf(rows) });
  },

  onTimer(ctx, { name, data }: WarehouseTimer) {
    if (name === 'report') return ctx.send(data.to, 'Sum', { sum: data.sum });
    ctx.send(ctx.nodes('database')[0]!, 'Copy');
    ctx.setTimer('refresh', ctx.params.refresh);
  },
};
