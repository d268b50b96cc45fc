/** Invariants of the list. They apply only while the editor is idle, that is, neither saving nor recovering. */
import { deepEqual } from '../../../base/plain';
import type { Invariant, NodeView, OperationView, RunOutcome, WorldView } from '../../../kernel/api/model';
import { LIST, NEW, OLD } from './state';
import type { EditorState, Lines } from './state';

const editorOf = (view: WorldView): NodeView => view.byRole('editor')[0]!;
const isIdle = ({ up, state }: NodeView): boolean => up && (state as EditorState).doing === 'ready';
const linesOf = (editor: NodeView): Lines => (editor.files.visible[LIST] as Lines | undefined) ?? [];

function listStatus(editor: NodeView): 'old' | 'new' | 'mixed' | 'gone' {
  const lines = linesOf(editor);
  if (lines.length === 0) return 'gone';
  return deepEqual(lines, OLD) ? 'old' : deepEqual(lines, NEW) ? 'new' : 'mixed';
}

const acknowledgedSave = (view: WorldView): OperationView | undefined =>
  view.operations.find(({ name, status }) => name === 'replace' && status === 'ok');

const saveIsAtomic: Invariant = {
  id: 'list-is-whole',
  summary: 'Whenever the editor is idle, the file contains the complete old list or the complete new list.',
  held: 'the list is not left half-written',
  failure: 'the list is corrupt',
  see: 'ch7/files-and-crashes',
  when: 'always',
  check(view) {
    const editor = editorOf(view);
    if (!isIdle(editor) || ['old', 'new'].includes(listStatus(editor))) return undefined;
    const lines = linesOf(editor).map((line) => line ?? '(nothing)');
    return {
      detail: `the list on ${editor.id} says: ${lines.join(', ') || 'nothing'}`,
      text: `the list on ${editor.id} ${lines.join(', ') === '' ? 'is empty' : `is neither the old nor the new version: ${lines.join(', ')}`}`,
      transcript: `the list on ${editor.id} contains: ${lines.join(', ') || 'nothing'}`,
      events: [],
    };
  },
};

const saveIsDurable: Invariant = {
  id: 'saved-stays-saved',
  summary: 'After a save is acknowledged, the idle editor never has the old list.',
  failure: 'an acknowledged save is lost',
  see: 'ch7/files-and-crashes#fsync',
  when: 'always',
  check(view) {
    const editor = editorOf(view);
    const save = acknowledgedSave(view);
    if (save === undefined || !isIdle(editor) || listStatus(editor) !== 'old') return undefined;
    return { detail: `${editor.id} has the old list after “saved”`, events: [save.invoke] };
  },
};

const sumIsRight: Invariant = {
  id: 'sum-is-right',
  summary: 'Whenever the editor is idle, the last line is the sum of the other lines.',
  failure: 'the sum doesn’t match the items',
  see: 'ch7/files-and-crashes',
  when: 'always',
  check(view) {
    const editor = editorOf(view);
    if (!isIdle(editor)) return undefined;
    const lines = linesOf(editor);
    const amounts = lines.map((line) => Number(/\d+$/.exec(line ?? '')?.[0] ?? 0));
    const sum = amounts.slice(0, -1).reduce((total, amount) => total + amount, 0);
    if (lines.length === 0 || sum === amounts.at(-1)) return undefined;
    return {
      detail: `the items come to ${sum}, and the list says ${lines.at(-1) ?? 'nothing'}`,
      text: `the items add up to ${sum}, but the last line is ${lines.at(-1) ?? 'nothing'}`,
      events: [],
    };
  },
};

export const invariants: readonly Invariant[] = [saveIsAtomic, saveIsDurable, sumIsRight];

export function outcome(view: WorldView): RunOutcome {
  const status = listStatus(editorOf(view));
  if (status === 'old' && acknowledgedSave(view) !== undefined) return { word: 'old after “saved”', bad: true };
  return { word: status, bad: status === 'mixed' || status === 'gone' };
}
