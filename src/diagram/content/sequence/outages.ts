/**
 * Shows which lane an outage is about. The view draws a block on the lane. Mermaid has no statement for that, so an export
 * has a background, which also covers the nodes that are up, and repeats the state in a note: “still down”.
 */
import { isLine } from './statements';
import type { Arrow, Note, Outage, Statement } from './statements';

const REMINDERS = { down: 'still down', paused: 'still paused', waits: 'still waiting' } as const;
/** The number of lines from one note on an outage to the next, so that a screen has one. */
const REMINDER_INTERVAL = 10;
/** An outage that outlasts the diagram has a final note, if the previous one is this many lines above. */
const MIN_FINAL_DISTANCE = 3;

export function withReminders(statements: readonly Statement[]): Statement[] {
  const lastLine = statements.findLast(isLine);
  // A final note must not extend an outage that ends with the last line.
  const end = statements.findLast((statement) => isLine(statement) || endsOutage(statement));
  /** For each current outage, the number of lines since its lane's last note. */
  const distances = new Map<Outage, number>();
  const result: Statement[] = [];
  const remind = ({ at }: Arrow | Note, isDue: (outage: Outage, distance: number) => boolean): void => {
    for (const [outage, distance] of distances) {
      if (!isDue(outage, distance)) continue;
      result.push({ is: 'note', lane: outage.lane, at, events: [], paragraphs: [REMINDERS[outage.look]] });
      distances.set(outage, 0);
    }
  };
  for (const statement of statements) {
    // Before an arrow, a reminder separates no message from its effect. A loop must stay in one piece.
    if (statement.is === 'arrow' && statement.loop === undefined) remind(statement, isDueAgain);
    result.push(statement);
    const outage = outageOf(statement);
    if (outage !== undefined && statement.is === 'open') distances.set(outage, 0);
    if (outage !== undefined && statement.is === 'close') distances.delete(outage);
    if (isLine(statement))
      for (const [each, distance] of distances) distances.set(each, isNoteOn(statement, each.lane) ? 0 : distance + 1);
    if (statement === end && lastLine !== undefined) remind(lastLine, isDueAtEnd);
  }
  return result;
}

/** Several nodes often wait at once, so a repeated note on each of them would crowd out the messages. */
function isDueAgain({ look }: Outage, distance: number): boolean {
  return look !== 'waits' && distance >= REMINDER_INTERVAL;
}

function isDueAtEnd({ isOngoing }: Outage, distance: number): boolean {
  return isOngoing && distance >= MIN_FINAL_DISTANCE;
}

function outageOf(statement: Statement): Outage | undefined {
  if (statement.is !== 'open' && statement.is !== 'close') return undefined;
  return statement.band.look === 'partition' ? undefined : statement.band;
}

function endsOutage(statement: Statement): boolean {
  return statement.is === 'close' && outageOf(statement)?.isOngoing === false;
}

function isNoteOn(line: Arrow | Note, lane: number): boolean {
  return line.is === 'note' && line.lane === lane;
}
