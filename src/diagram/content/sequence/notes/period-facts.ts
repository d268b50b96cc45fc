/** Converts the blocks of a lane to text: faults, waits, roles, leases and timers. */
import { isFutureHidden } from '../../../scene/viewpoint';
import type { WholePeriod } from '../../periods';
import type { StripRange } from '../../range';
import { nodesIn } from '../../text-frame';
import type { TextFrame } from '../../text-frame';
import { EXPIRY_LABEL } from '../../tracks/lease';
import { needsRoleLabel, role, roleLabel } from '../../tracks/role';
import type { Period } from '../../tracks/track';
import type { Fact } from './note-text';

export function isFault({ kind }: Pick<Period, 'kind'>): boolean {
  return kind === 'down' || kind === 'paused' || kind === 'slow';
}

/** `blocks` has the periods that the view draws with their names. The view also has its own rows for expiries. */
export function periodFacts(
  frame: TextFrame,
  range: StripRange,
  periods: readonly WholePeriod[],
  blocks: ReadonlySet<WholePeriod> | undefined,
): Fact[] {
  const facts: Fact[] = [];
  for (const each of periods) {
    const isInBlock = blocks?.has(each) === true;
    if (each.period.kind === 'timer') {
      // A timer is named where it fires, unless its own phrase does that.
      if (each.replaced.includes(each.period.to)) facts.push({ ...timerFact(each), isInBlock });
      continue;
    }
    if (!isLeaseOfRole(each, periods)) facts.push({ ...startFact(each), isInBlock });
    if (blocks === undefined && expiresIn(range, each))
      facts.push({ node: each.node, at: each.to, event: -1, text: EXPIRY_LABEL });
  }
  return [...facts, ...nodesIn(frame).flatMap((node) => roleFacts(frame, range, periods, node))];
}

/** Returns the text of a block. The name of a timer can end in a number, so a comma separates its duration. */
export function periodParagraphs({ scene }: TextFrame, whole: WholePeriod): readonly string[] {
  const { durationText, period } = whole;
  // The lower bound of a duration is longer than the final text, so it would move the rows below it.
  if (period.kind === 'paused' && period.to < 0 && isFutureHidden(scene.seenBy)) return period.lines;
  if (period.kind !== 'timer') return [startFact(whole).text];
  return [[...period.lines, durationText].filter(Boolean).join(/\d$/.test(period.lines[0]!) ? ', ' : ' ')];
}

function timerFact({ node, to, period, durationText }: WholePeriod): Fact {
  return { node, at: to, event: period.to, text: [...period.lines, durationText].join(' ').trim() };
}

/** The role that a lease confers stands for the lease. */
export function isLeaseOfRole({ node, from, period }: WholePeriod, periods: readonly WholePeriod[]): boolean {
  if (period.kind !== 'lease') return false;
  return periods.some((other) => other.period.kind === 'role' && other.node === node && other.from === from);
}

/** A fault is an event. Any other period is a state. */
function startFact(whole: WholePeriod): Fact {
  const { node, from, period } = whole;
  const text = [nameWithDuration(whole), ...period.lines.slice(1)].join(', ');
  const fact = { node, at: from, event: period.from, text };
  return isFault(period) ? fact : { ...fact, gist: text };
}

/** `paused for 2 s`, but `waits for ben (30 ms)`, because the name of a wait may have an object. */
function nameWithDuration({ period, durationText }: WholePeriod): string {
  const name = period.lines[0] ?? '';
  if (durationText === '') return name;
  return period.kind === 'waits' ? `${name} (${durationText})` : `${name} for ${durationText}`;
}

export function expiresIn(range: StripRange, { to, period }: WholePeriod): boolean {
  return period.untilUs !== undefined && to <= range.last;
}

/** Returns the role changes that start no block, such as that of a leader that becomes a follower. */
function roleFacts(frame: TextFrame, range: StripRange, periods: readonly WholePeriod[], node: number): Fact[] {
  const changes = frame.scene.tracks.of(role.id, node);
  const lastChangeAt = new Map(range.indicesOf(changes).map((k) => [range.positionOf(changes.event(k)), k]));
  const facts: Fact[] = [];
  for (const [at, k] of lastChangeAt) {
    if (at < 0 || at > range.last) continue;
    const event = changes.event(k);
    const startsBlock = periods.some(({ period }) => period.kind === 'role' && period.from === event);
    if (startsBlock || !needsRoleLabel(frame, node, changes, k)) continue;
    const text = roleLabel(frame.scene, changes, k);
    facts.push({ node, at, event, text, gist: text });
  }
  return facts;
}
