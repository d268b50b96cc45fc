/** Follows one node through its log: its role and term, its restarts and its stalls. */
import { beside, infer, roleDetail } from './run';
import type { Lane, Leadership, LogEvent, Run } from './run';
import type { System } from './select';

export interface NodeState {
  readonly term: number | undefined;
  /** Sets the role, the term or both. A change of the role follows from `cause`, if there is one. */
  become(role: string | undefined, term: number | undefined, cause: LogEvent | undefined): void;
  /** Sets the role since the start of the log, unless the log has shown a role or a start. */
  was(role: string): void;
  restart(): void;
  stop(): void;
  stall(us: number): void;
}

/** Adds an event for the current line. */
export type AddEvent = (kind: LogEvent['kind'], detail: LogEvent['detail'], cause?: LogEvent) => LogEvent;

/** A process logs its first lines at most this long before the line that a `restart` rule matches. */
const START_UP_US = 5_000_000;
const MAX_START_UP_LINES = 500;

/** `now` returns the time of the current line. */
export function createNodeState(lane: Lane, run: Run, system: System, add: AddEvent, now: () => number): NodeState {
  const { signs, changes, stalls } = lane;
  let role: string | undefined;
  let term: number | undefined;
  let leadership: Leadership | undefined;
  let isStopped = false;
  /** The time of the last start, until the process takes a role. */
  let startedAt: number | undefined;
  let hasStarted = false;
  let hasFollowed = false;
  let mayShowTerm = false;

  const end = (kind: NonNullable<Leadership['end']>['kind'], event: LogEvent): void => {
    if (leadership === undefined) return;
    leadership.end = { kind, event };
    mayShowTerm = true;
    leadership = undefined;
  };
  const begin = (start: LogEvent, origin: Leadership['origin']): void =>
    void run.leaderships.push((leadership = { lane, term, start, origin, hasFollowed, end: undefined }));

  return {
    get term() {
      return term;
    },
    become(newRole, newTerm, cause) {
      if (isStopped && newRole !== undefined) restart();
      const isLeader = role === system.leaderRole;
      const isNewTerm = newTerm !== undefined && newTerm !== term;
      if (!isNewTerm && (newRole ?? role) === role) return;
      const isFirstTerm = term === undefined;
      term = newTerm ?? term;
      mayShowTerm ||= term !== undefined || isLeader;
      if (leadership !== undefined && isFirstTerm && (newRole ?? role) === role) {
        leadership.term = term;
        leadership.start.detail = roleDetail(role!, term);
      } else if (newRole === undefined) {
        // A leader learns of a new term just before it steps down. That event shows the term.
        if (!isLeader) add('state', { set: { term } }, cause ?? predecessor());
      } else {
        const origin = role !== undefined || term !== undefined || !hasStarted ? 'promoted' : 'started';
        // An earlier term would otherwise stay in the state. Other nodes can supply the term of a leader.
        const hasLostTerm = term === undefined && mayShowTerm;
        const event = add('state', roleDetail(newRole, hasLostTerm ? null : term), cause ?? predecessor());
        // The end of a term is unknown if the next line about the role is another election.
        if (isLeader && newRole === role) end('crashed', leadership!.start);
        else end('stepped-down', event);
        if (newRole === system.leaderRole) begin(event, origin);
        else hasFollowed = true;
        changes.push(event);
        [role, startedAt] = [newRole, undefined];
      }
    },
    was(oldRole) {
      if (changes.length > 0 || hasStarted) return;
      role = oldRole;
      const detail = roleDetail(role, term);
      const event = signs[0] === undefined ? add('state', detail) : infer(lane, beside(signs[0], -1), 'state', detail);
      changes.push(event);
      if (role === system.leaderRole) begin(event, 'before');
    },
    restart,
    stop() {
      if (isStopped) return;
      const event = add('crash', {});
      changes.push(event);
      end('shut-down', event);
      [isStopped, startedAt] = [true, undefined];
    },
    stall(us) {
      const from = Math.max(now() - us, changes.at(-1)?.t ?? -Infinity);
      if (from < (stalls.at(-1)?.to.t ?? -Infinity) || signs.length === 0) return;
      // The node was paused only while it logged nothing. A slow disk stalls one thread, and the others keep logging.
      const gap = longestGap(from);
      const [before, after] = [signs[gap]!, signs[gap + 1]];
      const [start, stop] = [Math.max(from, before.t), after?.t ?? now()];
      if ((stop - start) * 2 < now() - from || stop === start) return;
      const { line } = after ?? before;
      const pause = infer(lane, { t: start, rank: before.rank + 0.5, line }, 'pause', {});
      const resume = infer(lane, { t: stop, rank: before.rank + 0.6, line }, 'resume', {});
      stalls.push({ from: pause, to: resume });
    },
  };

  /**
   * Returns the event that a change of the state follows. The view takes a state without a cause, and the states that
   * it causes, for the initial state, which only the first role after a start is.
   */
  function predecessor(): LogEvent | undefined {
    const previous = changes.at(-1);
    if (previous === undefined ? hasStarted : previous.kind !== 'state' || previous.cause !== undefined)
      return previous;
    return lane.events.findLast(({ kind }) => kind !== 'state') ?? previous;
  }

  function restart(): void {
    if (startedAt !== undefined && now() - startedAt < START_UP_US) return;
    const from = Math.max(now() - START_UP_US, changes.at(-1)?.t ?? -Infinity);
    // The lines after the longest silence belong to the new process.
    const last = signs[longestGap(from, MAX_START_UP_LINES)];
    const wasRunning = changes.length > 0 || hasStarted || (signs[0] !== undefined && signs[0].t < from);
    if (wasRunning && last !== undefined) {
      if (!isStopped) {
        const crash = infer(lane, { ...last, rank: last.rank + 0.5 }, 'crash', { untimed: true });
        changes.push(crash);
        end('crashed', crash);
      }
      const first = signs[signs.lastIndexOf(last) + 1];
      changes.push(first === undefined ? add('restart', {}) : infer(lane, beside(first, -1), 'restart', {}));
    }
    [role, term, isStopped, hasStarted, startedAt] = [undefined, undefined, false, true, now()];
  }

  /** Returns the index of the line after which the node was silent for longest, between `from` and now. */
  function longestGap(from: number, maxLines = Infinity): number {
    let best = { index: signs.length - 1, us: -1 };
    for (let n = signs.length - 1; n >= 0 && signs.length - n <= maxLines; n--) {
      const us = (signs[n + 1]?.t ?? now()) - signs[n]!.t;
      if (us > best.us) best = { index: n, us };
      if (signs[n]!.t <= from) break;
    }
    return best.index;
  }
}
