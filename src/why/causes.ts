/**
 * Finds the causes that a violation needs, by running the scenario without each suspect.
 *
 * If no single removal helps, several faults may each suffice. All are then removed, and put back one by one while the
 * property still holds, which leaves a minimal set.
 */
import { formatTime } from '../base/wording/time';
import type { Trace } from '../trace/trace';
import type { Cause, Causes, Suspect } from '../rpc/why';
import { listText } from '../trace/labels/wording';
import { brokenAssumptions } from './assumptions';
import { endFaults } from '../scenario/run/faults-ended';
import { SKIPPED, verdictOf } from './experiment';
import type { Lab, Trial } from './experiment';
import { faultEndText } from '../scenario/run/fault-end-wording';
import { needsOriginalCauses } from './original-causes';
import type { Violation } from './property';
import { suspectsOf, without } from './suspects';

const MAX_SUSPECTS = 200;

export function* findCauses(lab: Lab, violation: Violation): Generator<void, Causes> {
  if (violation.recovery !== undefined) return { needed: [], notNeeded: [], remarks: [] };
  const causes = yield* runWithoutSuspects(lab, violation);
  // A scenario with a verdict was written for its faults, and explains them itself.
  if (lab.isAsWritten) return causes;
  const assumptions = brokenAssumptions(lab.scenario.world, lab.trace, causes.needed, violation.event);
  const faultEnd = (yield* endFaults(lab)).find(({ id }) => id === violation.id);
  const contradictsNotes = violation.notes.length > 0 && !(yield* needsOriginalCauses(lab, violation));
  return {
    ...causes,
    assumptions,
    ...(contradictsNotes && { contradictsNotes }),
    ...(faultEnd && { afterFaults: faultEndText(faultEnd) }),
  };
}

function* runWithoutSuspects(lab: Lab, violation: Violation): Generator<void, Causes> {
  const { world } = lab.scenario;
  const count = world.faults.length + world.network.links.length;
  if (count > MAX_SUSPECTS)
    return only(`The experiments were skipped, because the scenario has more than ${MAX_SUSPECTS} faults and links.`);
  if (!lab.affords(2 * count + 4)) return only(SKIPPED);
  const all = suspectsOf(world, lab.trace);
  if (all.length === 0) return only('No fault is needed: the scenario has none.');
  const suspects = all.filter(({ event }) => event < violation.event);
  if (suspects.length === 0) return only('No fault is needed: the violation precedes them all.');
  const run = (removed: readonly Suspect[]): Generator<void, Trial | undefined> =>
    lab.run(without(world, removalsOf(removed)));

  const needed: Cause[] = [];
  const notNeeded: Suspect[] = [];
  const undecided: Suspect[] = [];
  for (const suspect of suspects) {
    const trial = yield* run([suspect]);
    const verdict = verdictOf(trial, violation);
    if (verdict === 'holds') needed.push(causeOf(suspect, [suspect], trial!, violation));
    else (verdict === 'violated' ? notNeeded : undecided).push(suspect);
  }
  const remarks = [
    ...unneededRemark(notNeeded, lab.trace),
    ...listRemark('The run gives no result without', undecided, lab.trace),
  ];
  if (needed.length > 0) return { needed, notNeeded, remarks };

  let removed = suspects;
  let trial = yield* run(removed);
  // A later fault is no cause of this violation, but it can violate the same invariant again.
  const later = verdictOf(trial, violation) === 'violated' ? all.filter((each) => !suspects.includes(each)) : [];
  if (later.length > 0) trial = yield* run(all);
  const verdict = verdictOf(trial, violation);
  if (verdict === 'violated') {
    const remark = `No fault is needed: ${violation.id} is also violated without ${namesOf(all)}.`;
    return { needed, notNeeded, remarks: [remark] };
  }
  if (verdict === 'unknown') return { needed, notNeeded, remarks };
  for (const suspect of suspects) {
    const fewer = removed.filter((each) => each !== suspect);
    const next = yield* run([...fewer, ...later]);
    if (verdictOf(next, violation) === 'holds') [removed, trial] = [fewer, next];
  }
  const others = notNeeded.filter((each) => !removed.includes(each));
  return {
    needed: removed.map((suspect) => causeOf(suspect, removed, trial!, violation, later)),
    notNeeded: others,
    remarks: [
      ...(removed.length > 1 ? ['Removing any single fault is not enough.'] : []),
      ...unneededRemark(others, lab.trace),
    ],
  };
}

function only(remark: string): Causes {
  return { needed: [], notNeeded: [], remarks: [remark] };
}

function removalsOf(suspects: readonly Suspect[]): Cause['remove'] {
  return suspects.map(({ removal }) => removal);
}

function causeOf(
  suspect: Suspect,
  removed: readonly Suspect[],
  { violated }: Trial,
  { id }: Violation,
  later: readonly Suspect[] = [],
): Cause {
  const others = [...violated.keys()];
  const result =
    others.length === 0
      ? 'no violation'
      : `${id} holds, but ${listText(others)} ${others.length === 1 ? 'is' : 'are'} violated`;
  const subject =
    removed.length > 1
      ? `Without this fault and the other ${removed.length === 2 ? 'one' : removed.length - 1}`
      : suspect.kind === 'clocks'
        ? 'With exact clocks'
        : suspect.removal.of === 'link'
          ? 'With the default link'
          : 'Without this fault';
  const proof = `${subject}${later.length === 0 ? '' : ', and without the faults after the violation'}: ${result}`;
  return { ...suspect, proof, remove: removalsOf([...removed, ...later]) };
}

/** Names the kinds of the suspects: `the faults and the clock errors`. */
function namesOf(suspects: readonly Suspect[]): string {
  const name = ({ kind }: Suspect): string =>
    kind === 'clocks' ? 'the clock errors' : kind === 'link' ? 'the slow or lossy links' : 'the faults';
  return listText([...new Set(suspects.map(name))]);
}

/** Omits links and disks: they describe the setup, and a reader doesn't take them for the cause. */
function unneededRemark(suspects: readonly Suspect[], trace: Trace): string[] {
  const faults = suspects.filter(({ kind }) => kind !== 'link' && kind !== 'disk');
  return listRemark('The violation also occurs without', faults, trace);
}

const MAX_LISTED = 3;

function listRemark(heading: string, suspects: readonly Suspect[], { t }: Trace): string[] {
  const texts = suspects
    .slice(0, MAX_LISTED)
    .map(({ text, event }) => (event < 0 ? text : `${text} (at ${formatTime(t[event]!)})`));
  if (suspects.length > MAX_LISTED) texts.push(`and ${suspects.length - MAX_LISTED} more`);
  return texts.length === 0
    ? []
    : [`${heading} ${texts.length === 1 ? 'the following' : 'any one of these'}: ${texts.join('; ')}.`];
}
