/** Removes what the lists of the view repeat: the box of a write whose flush follows, and the name on each further lane. */
import type { ChangedList, Note, Statement } from '../statements';

/** Two boxes for one entry look like two writes. They stay apart if a message, a fault or a wait lies between them. */
export function withMergedFlushes(statements: readonly Statement[], ringed: number): Statement[] {
  const result: Statement[] = [];
  for (const statement of statements) {
    if (statement.is !== 'note' || statement.lists?.length !== 1) {
      result.push(statement);
      continue;
    }
    const index = result.findLastIndex((other) => !isPlainNote(other) || other.lane === statement.lane);
    const write = result[index];
    const isMerged = write?.is === 'note' && isFlushOf(write, statement) && !write.events.includes(ringed);
    if (isMerged) result.splice(index, 1);
    result.push(isMerged ? merged(write, statement) : statement);
  }
  return result;
}

function isPlainNote(statement: Statement): statement is Note {
  return statement.is === 'note' && typeof statement.lane === 'number' && statement.sign === undefined;
}

function isFlushOf(write: Note, flush: Note): boolean {
  if (write.lane !== flush.lane || write.lists?.length !== 1 || write.paragraphs.length > 0) return false;
  if (write.sign !== undefined || flush.sign !== undefined) return false;
  const [before, after] = [write.lists[0]!.change, flush.lists![0]!.change];
  if (before.figure !== after.figure || before.part !== after.part || before.boxes.length !== after.boxes.length)
    return false;
  return before.boxes.every(
    ({ look, text }, k) => look === 'pending' && after.boxes[k]!.look === 'safe' && after.boxes[k]!.text === text,
  );
}

/** The position of the write identifies the note, so that it has the same row before the flush. */
function merged(write: Note, flush: Note): Note {
  const list = flush.lists![0]!;
  return {
    ...flush,
    at: write.at,
    events: [...flush.events, ...write.events],
    sources: [...(flush.sources ?? []), ...(write.sources ?? [])],
    lists: [{ ...list, name: list.name || write.lists![0]!.name }],
  };
}

/** A lane omits the first name of its list, if all lists so far have that name. */
export function withoutRepeatedNames(statements: readonly Statement[]): Statement[] {
  const names = new Set<string>();
  const lanes = new Set<Note['lane']>();
  const unnamed = (list: ChangedList, { lane, paragraphs }: Note): ChangedList => {
    if (list.name === '') return list;
    const isKnown = names.size === 1 && names.has(list.name) && !lanes.has(lane);
    lanes.add(lane);
    names.add(list.name);
    // Without its name, the list would read as a part of a value above it, and “empty” would describe the node.
    const isAmbiguous = list.change.list()?.length === 0 || (paragraphs.length > 0 && list.followsState === true);
    return isKnown && !isAmbiguous ? { ...list, name: '' } : list;
  };
  return statements.map((each) =>
    each.is === 'note' && each.lists !== undefined
      ? { ...each, lists: each.lists.map((list) => unnamed(list, each)) }
      : each,
  );
}
