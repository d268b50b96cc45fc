/** Figures and labels of the offline notes. */
import type { Show } from '../../../kernel/api/show';

export const show: Show = {
  tracks: { span: { device: [{ while: 'offline', word: 'offline', look: 'waits' }] } },
  figures: [
    {
      is: 'boxes',
      title: 'Edits that the server received',
      role: 'server',
      list: 'log',
      say: ['{text}', '{value}', 'delete'],
      lost: 'discarded',
      lane: false,
      words: { safe: 'received', lost: 'discarded' },
    },
    {
      is: 'boxes',
      title: 'Unsynced edits',
      role: 'device',
      list: 'unsent',
      say: ['{text}', 'delete'],
      safe: false,
      queue: true,
      words: { pending: 'not acknowledged' },
    },
  ],
  says: [
    { event: 'invoke', where: { f: 'edit' }, say: 'edits the {value.field}' },
    { event: 'invoke', where: { f: 'read' }, say: 'reads {value.note}' },
    { event: 'invoke', where: { f: 'delete' }, say: 'deletes {value.note}' },
    { event: 'invoke', where: { f: 'resolve' }, say: 'resolves the conflict' },
    { event: 'return', where: { f: 'read' }, say: '“{result.title}”, “{result.plan}”' },
    { event: 'return', where: { f: 'read', status: 'ok' }, say: '{result}' },
    { event: 'return', where: { status: 'ok' }, say: '' },
    { event: 'lose', where: { type: 'Push' }, story: false },
    { event: 'lose', where: { type: 'Pull' }, story: false },
    { field: 'discarded', say: 'discards “{discarded.last}”', story: true },
    { field: 'conflicts', where: { conflicts: [] }, say: 'conflict resolved', story: true },
    { field: 'conflicts', say: 'conflict in {added.last}, keeps both', story: true },
    { field: 'conflicts', say: 'conflict in {removed.last} resolved', story: true },
    { field: 'log', where: { 'log.last.value': null }, say: 'merges the deletion', story: true },
    { field: 'log', say: 'merges the {log.last.part}', story: true },
    // This adds the response that delivers the edits of other devices.
    { role: 'device', field: 'notes', say: '', story: true },
    { sends: 'Push', where: { 'changes.last.text': '' }, say: 'Push: delete {changes.last.note}' },
    { sends: 'Push', where: { 'changes.last.atUs': 0 }, say: 'Push “{changes.last.text}”' },
    { sends: 'Push', say: 'Push “{changes.last.text}”, timestamp {changes.last.atUs:time}' },
    { sends: 'Pushed', say: 'Pushed' },
    { sends: 'Pull', say: 'Pull' },
    { sends: 'Changes', say: 'Changes' },
  ],
  routine: [{ type: 'Push' }, { type: 'Pushed' }, { type: 'Pull' }, { type: 'Changes' }],
  violations: {
    'is gone, and nobody has seen it': 'is lost, and no user chose to replace it',
    'shows something else for': 'shows a different version of',
  },
};
