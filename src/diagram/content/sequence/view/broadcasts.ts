/** Bundles the messages of a broadcast. Each keeps its own line, because a shared line would look like a relay. */
import { triggerOf } from '../../../../trace/trace';
import type { Scene } from '../../../scene/scene';
import type { ArrowRow, EntryList, NoteRow, Row } from '../rows';
import type { Arrow, Statement } from '../statements';
import { followsModel } from '../../../../trace/origin';

/** Moves each message of a broadcast above the effects that its other messages have at the same instant. */
export function withAdjacentBroadcasts(scene: Scene, statements: readonly Statement[]): Statement[] {
  const result: Statement[] = [];
  for (const statement of statements) {
    const index = statement.is === 'arrow' ? indexInBroadcast(scene, result, statement) : result.length;
    result.splice(index, 0, statement);
  }
  return result;
}

function indexInBroadcast(scene: Scene, above: readonly Statement[], arrow: Arrow): number {
  if (arrow.fate !== 'delivered' || arrow.isSloped === true || arrow.loop !== undefined) return above.length;
  const arrivalUs = scene.columns.t[arrow.events[0]!];
  const isIndependent = (other: Statement): boolean =>
    other.is === 'note' && other.us === arrivalUs && other.lane !== arrow.from && other.lane !== arrow.to;
  const index = above.findLastIndex((other) => !isIndependent(other));
  const sibling = above[index];
  return sibling?.is === 'arrow' && isSameBroadcast(scene, sibling, arrow) ? index + 1 : above.length;
}

/** Adjacent arrows in one direction share a label. A row of the past keeps a label that it has in the `whole` story. */
export function withSharedLabels(scene: Scene, rows: readonly Row[], whole: readonly Row[] | undefined): Row[] {
  return rows.map((row, k) => {
    const above = rows[k - 1];
    if (!canBeBundled(row) || !canBeBundled(above) || !isSameBroadcast(scene, above, row)) return row;
    if (above.from < above.to !== row.from < row.to) return row;
    const final = whole?.[row.line];
    const sharesLabel = final?.is === 'arrow' ? final.sharesLabel === true : looksAlike(above, row);
    return { ...row, sharesLabel };
  });
}

function canBeBundled(row: Row | undefined): row is ArrowRow {
  return row?.is === 'arrow' && row.departure === undefined && !row.isRinged && row.from !== row.to;
}

/** A gray or red label does not stand for an arrow in another colour. */
function looksAlike(above: ArrowRow, row: ArrowRow): boolean {
  const hasSameFate = (above.end === 'cross') === (row.end === 'cross');
  return (
    hasSameFate && (row.isBackground || !above.isBackground) && above.branches.at(-1)?.id === row.branches.at(-1)?.id
  );
}

function isSameBroadcast({ columns, info }: Scene, a: Arrow | ArrowRow, b: Arrow | ArrowRow): boolean {
  const [first = -1, second = -1] = [a.send, b.send];
  if (!followsModel(info.header) || first < 0 || second < 0 || a.to === b.to) return false;
  return triggerOf(columns, first) === triggerOf(columns, second) && a.paragraphs.join() === b.paragraphs.join();
}

/**
 * If a broadcast appends the same entry on several lanes, the earlier entries are omitted, so that the notes fit in one
 * row. A ringed list stays whole, and so does one with entries of several clients, because it shows their order.
 */
export function withCompactEffects(rows: readonly Row[]): Row[] {
  const instants: NoteRow[][] = [];
  for (const row of rows) {
    if (row.is === 'arrow') continue;
    if (row.isSimultaneous !== true) instants.push([]);
    if (row.lists.length > 0) instants.at(-1)!.push(row);
  }
  const isRepeated = (notes: readonly NoteRow[]): boolean =>
    notes.length > 1 && notes.every((note) => isPlainAppend(note) && note.lists[0]!.text === notes[0]!.lists[0]!.text);
  const compact = new Set<Row>(instants.filter(isRepeated).flat());
  return rows.map((row) =>
    row.is === 'note' && compact.has(row) ? { ...row, lists: row.lists.map(withEllipsis) } : row,
  );
}

function isPlainAppend({ isRinged, lists }: NoteRow): boolean {
  const { entries } = lists[0]!;
  const isAppend = entries.length > 1 && entries.every(({ isContext }, k) => isContext === k < entries.length - 1);
  return !isRinged && lists.length === 1 && isAppend && entries.every(({ colour }) => colour === entries[0]!.colour);
}

function withEllipsis(list: EntryList): EntryList {
  return { ...list, entries: [{ text: '…', look: 'plain', colour: '', isContext: false }, list.entries.at(-1)!] };
}
