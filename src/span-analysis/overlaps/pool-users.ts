/** Finds the other requests of a process that used a database while one request waited for a connection to it. */
import { addTo } from '../../base/structures/collections';
import { isConnectionWait } from '../../spans/queues';
import { isSameProcess } from '../../spans/span';
import { hasFailed } from '../../spans/span-error';
import type { ListedTrace } from '../trace-list';
import { PARSED_PER_SLICE, onePerRequest, overlapMargin, routeOf, tracesDuring } from './candidates';
import type { Match, Selection } from './candidates';
import type { Call, Period, Session } from './sessions';

/** Requests with running statements come first. Within each relation, the route with the most requests comes first. */
export function* poolUsersOf(selection: Selection): Generator<void, Match[]> {
  const { call: wait, sessionsOf } = selection;
  const matches: Match[] = [];
  for (const [n, trace] of (yield* tracesDuring(selection, wait)).entries()) {
    if (n % PARSED_PER_SLICE === PARSED_PER_SLICE - 1) yield;
    for (const session of sessionsOf(trace.spans))
      if (isSameProcess(session.calls[0]!.span.process, wait.span.process))
        matches.push(...matchOf(trace, session, wait));
  }
  matches.sort((a, b) => Math.abs(a.to - wait.to) - Math.abs(b.to - wait.to) || a.from - b.from);
  const running = matches.filter(({ relation }) => relation === 'running');
  const users = onePerRequest([...running, ...matches]);
  return ['running', 'connected'].flatMap((wanted) =>
    byRoute(users.filter(({ relation }) => relation === wanted)).flatMap(([, group]) => group),
  );
}

/** Groups requests by route, largest group first. */
export function byRoute(matches: readonly Match[], nameOf = routeOf): [route: string, matches: Match[]][] {
  const groups = new Map<string, Match[]>();
  for (const match of matches) addTo(groups, nameOf(match.session.handler), match);
  return [...groups].sort(([, a], [, b]) => b.length - a.length);
}

/** A request counts if it ran statements, or may have kept a connection, for at least half of the wait. */
function matchOf(trace: ListedTrace, session: Session, wait: Call): Match[] {
  const halfNs = (wait.to - wait.from) / 2;
  const statements = session.calls.filter(({ span }) => !isConnectionWait(span));
  const running = statements.filter((call) => overlapMargin(call, wait) > 0);
  const match = (relation: Match['relation'], call: Call, { from, to }: Period): Match[] => {
    const label = call.accesses.find((access) => 'label' in access)?.label ?? 'a statement';
    return [{ trace, session, call, label, relation, from, to, marginNs: overlapMargin({ from, to }, wait) }];
  };
  if (running.length > 0 && coveredNs(running, wait) >= halfNs) {
    const longest = running.reduce((a, b) => (coveredNs([b], wait) > coveredNs([a], wait) ? b : a));
    const to = running.reduce((last, call) => Math.max(last, call.to), -Infinity);
    return match('running', longest, { from: running[0]!.from, to });
  }
  // An ORM's session keeps its connection between statements.
  const first = session.calls.find(({ span }) => !isConnectionWait(span) || !hasFailed(span));
  if (first === undefined) return [];
  const kept = { from: isConnectionWait(first.span) ? first.to : first.from, to: session.end };
  const keptNs = coveredNs([kept], wait);
  return keptNs > 0 && keptNs >= halfNs ? match('connected', statements[0] ?? first, kept) : [];
}

/** Returns how much of the wait the periods cover. They are in order of their start. */
function coveredNs(periods: readonly Period[], wait: Period): number {
  let [covered, until] = [0, wait.from];
  for (const { from, to } of periods) {
    const end = Math.min(to, wait.to);
    covered += Math.max(0, end - Math.max(until, from));
    until = Math.max(until, end);
  }
  return covered;
}
