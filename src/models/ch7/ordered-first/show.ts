/** Display hints: the balances, the execution order, and the labels of transactions. */
import type { NodeView } from '../../../kernel/api/model';
import type { Show } from '../../../kernel/api/show';

export function showFor(nodes: readonly Pick<NodeView, 'id' | 'role'>[]): Show {
  const shards = nodes.filter(({ role }) => role === 'shard');
  return {
    bands: { coordinator: { looks: { coordinator: 'rests' } } },
    figures: [
      { is: 'cells', title: 'Balances', role: 'shard', fields: ['balance'], say: 'balance {balance}' },
      {
        is: 'boxes',
        title: 'Execution order',
        role: 'shard',
        list: 'done',
        pending: 'queue',
        say: 'T{value}',
        lane: false,
        words: { safe: 'executed', pending: 'queued' },
      },
    ],
    says: [
      { event: 'invoke', where: { f: 'transfer' }, say: 'transfers {value.amount} to {value.to}' },
      { event: 'invoke', where: { f: 'double' }, say: 'doubles all balances' },
      { event: 'return', where: { status: 'fail' }, say: '{result}' },
      { event: 'return', say: '' },
      { field: 'done', story: true, say: 'executes {ran}' },
      { field: 'steps', say: 'plans step {steps.length}' },
      { sends: 'Propose', say: 'T{tx}: transfer {body.amount}' },
      { sends: 'Propose', say: 'T{tx}: {body.what}' },
      { sends: 'Prepared', say: 'Prepared T{tx}' },
      { sends: 'Plan', say: 'Plan T{tx}' },
      { sends: 'TooLate', say: 'T{tx}: deadline passed' },
      { sends: 'Step', say: 'Step {step}: T{txs.0}, then T{txs.1}', where: { 'txs.length': 2 } },
      { sends: 'Step', say: 'Step {step}: T{txs.0}', where: { 'txs.length': 1 } },
      { sends: 'Step', say: 'Step {step}: {txs.length} transactions' },
      { sends: 'ReadSet', say: 'ReadSet T{tx}' },
      { sends: 'Result', where: { ok: true }, say: 'T{tx} done' },
      { sends: 'Result', say: 'T{tx} failed' },
    ],
    captions: [
      { field: 'done', say: 'executes the transaction “{ran}”' },
      { sends: 'Step', say: 'orders T{txs.0} before T{txs.1}' },
      { sends: 'Step', say: 'schedules T{txs.0}' },
      { event: 'invoke', where: { f: 'transfer' }, say: 'transfers {value.amount} from {value.from} to {value.to}' },
      { event: 'return', where: { status: 'ok' }, say: 'learns that the transaction has committed' },
      { event: 'return', where: { status: 'fail' }, say: 'learns that the transaction {result}' },
      { sends: 'Prepared', say: 'prepares T{tx}' },
      { sends: 'Plan', say: 'asks {$receivers} to order T{tx}' },
      { sends: 'TooLate', say: 'rejects T{tx}, because its deadline has passed' },
      { sends: 'ReadSet', say: 'sends its read set for T{tx}' },
      { sends: 'Result', where: { ok: true }, say: 'reports that T{tx} is done' },
    ],
    violations: {
      ...Object.fromEntries(shards.map(({ id }) => [`first, and ${id}`, `first, but ${id} starts with`])),
      'there should be': 'the total should be',
      ', and there are': ', but is',
      'still waits with': 'is still blocked in',
    },
  };
}
