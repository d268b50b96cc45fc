/** Describes what an edit changed in a scenario. Independent of VS Code. */
import type { EventRule } from '../../kernel/event-rule';
import type { FaultSpec, MessageRule, WorkloadItem } from '../../kernel/api/spec';
import type { PowerCut } from '../../kernel/disk/disk';
import type { Draft } from '../../scenario/edit/draft';
import { expectationText } from '../../scenario/run/expect';
import { formatDuration } from '../../scenario/schema/units';
import { settingsOf } from './scenario-settings';

/** Returns a description such as `lose the first Reply from shop to alice`. */
export function describeChange(before: Draft, after: Draft): string {
  const fault = difference(before.scenario.world.faults, after.scenario.world.faults);
  if (fault !== undefined)
    return fault.added?.map(describeFaultSpec).join('; ') ?? describeRemovedFaults(before, after, fault.removed!);
  const operation = difference(before.scenario.world.workload, after.scenario.world.workload);
  if (operation !== undefined)
    return operation.added === undefined
      ? `remove “${describeOperation(operation.removed!)}”`
      : describeOperation(operation.added[0]!);
  return (
    describeRemovedCondition(before, after) ??
    describeSetting(before, after) ??
    describeExpectation(before, after) ??
    'a change of the text'
  );
}

function describeRemovedFaults(before: Draft, after: Draft, first: FaultSpec): string {
  const others = before.scenario.world.faults.length - after.scenario.world.faults.length - 1;
  return `remove “${describeFaultSpec(first)}”${others === 0 ? '' : ` and ${others} more`}`;
}

function describeRemovedCondition(
  { scenario: { world: old } }: Draft,
  { scenario: { world } }: Draft,
): string | undefined {
  if (Object.keys(old.clocks).length > 0 && Object.keys(world.clocks).length === 0) return 'exact clocks';
  const link = difference(old.network.links, world.network.links)?.removed;
  return (
    link && `the default link ${link.both ? 'between' : 'from'} ${link.from} ${link.both ? 'and' : 'to'} ${link.to}`
  );
}

/** Describes a changed setting: `timeout 100ms`, or `timeout 50ms, the default` if it was removed from the text. */
function describeSetting(before: Draft, after: Draft): string | undefined {
  const old = new Map(settingsOf(before).sections.flatMap(({ settings }) => settings.map((each) => [each.id, each])));
  const changed = settingsOf(after).sections.flatMap(({ settings }) =>
    settings.filter(({ id, value, written }) => value !== old.get(id)?.value || written !== old.get(id)?.written),
  );
  // The first change is the latency's kind if that changed, and otherwise its parameter.
  const first = changed[0];
  if (first === undefined) return undefined;
  const label = first.part === true ? `latency, ${first.label}` : first.label;
  return `${label} ${first.value}${first.written ? '' : ', the default'}`;
}

function describeExpectation(before: Draft, after: Draft): string | undefined {
  const [old, now] = [before, after].map(({ scenario }) => scenario.expect.map(expectationText)) as [
    string[],
    string[],
  ];
  const added = difference(old, now)?.added?.[0];
  return added === undefined ? undefined : `expect ${added}`;
}

/** Describes a fault in a short phrase. */
export function describeFaultSpec(fault: FaultSpec): string {
  switch (fault.kind) {
    case 'lose':
      return `lose ${describeMessageRule(fault)}`;
    case 'delay':
      return `delay by ${formatDuration(fault.byUs)}: ${describeMessageRule(fault)}`;
    case 'duplicate':
      return `duplicate ${describeMessageRule(fault)}${fault.afterUs === undefined ? '' : ` after ${formatDuration(fault.afterUs)}`}`;
    case 'crash':
      if (!('atUs' in fault))
        return `crash ${fault.node} ${fault.on} ${describeEventRule(fault.event)}${fault.restartAfterUs === undefined ? '' : `, back after ${formatDuration(fault.restartAfterUs)}`}`;
      return `crash ${fault.node} at ${formatDuration(fault.atUs)}${fault.restartUs === undefined ? '' : `, back at ${formatDuration(fault.restartUs)}`}`;
    case 'pause':
      if (fault.again !== undefined) return `pause ${fault.node} again and again ${timesOf(fault)}`;
      return `pause ${fault.node} at ${formatDuration(fault.atUs)} for ${formatDuration(fault.forUs)}`;
    case 'partition': {
      const { cut } = fault;
      const groups =
        'groups' in cut ? cut.groups.map(shortList).join(' | ') : `${shortList(cut.from)} → ${shortList(cut.to)}`;
      return `partition: ${groups} ${timesOf(fault)}`;
    }
    case 'clock': {
      const parts = [
        fault.jumpUs === undefined ? [] : [`${fault.jumpUs < 0 ? '−' : '+'}${formatDuration(Math.abs(fault.jumpUs))}`],
        fault.driftPpm === undefined ? [] : [`drift ${fault.driftPpm}ppm`],
      ].flat();
      return `clock: ${fault.node} ${parts.join(', ')} at ${formatDuration(fault.atUs)}`;
    }
    case 'slow':
      return `slow: ${fault.node} ${fault.factor} times${fault.again === undefined ? '' : ', again and again,'} ${timesOf(fault)}`;
    case 'lie':
      return `lie: ${fault.node} ${fault.behaviour} ${timesOf(fault)}`;
    case 'disk':
      if (fault.keep !== undefined) return `disk: ${fault.node} keeps ${describeKeptWrites(fault.keep)}`;
      return `disk: ${fault.node} at ${formatDuration(fault.atUs)}`;
  }
}

function describeKeptWrites(keep: NonNullable<PowerCut['keep']>): string {
  if ('first' in keep)
    return Number.isFinite(keep.first) ? `the first ${keep.first} unsynced writes` : 'all unsynced writes';
  return keep.length === 0 ? 'no unsynced write' : `of its unsynced writes ${keep.join(', ')}`;
}

function describeOperation({ atUs, after, client, op }: WorkloadItem): string {
  if (after !== undefined)
    return `operation: ${client} ${op}${atUs === 0 ? '' : ` ${formatDuration(atUs)}`} after ${describeEventRule(after)}`;
  return `operation: ${client} ${op} at ${formatDuration(atUs)}`;
}

/** `the second disk write wal` */
function describeEventRule({ kind, type, name, node, nth = 1 }: EventRule): string {
  return `the ${[ordinal(nth), kind, type ?? name].filter(Boolean).join(' ')}${node === undefined ? '' : ` on ${node}`}`;
}

function describeMessageRule({ type, from, to, nth }: MessageRule): string {
  const which = nth === undefined ? 'every' : `the ${ordinal(nth)}`;
  return `${which} ${type ?? 'message'}${from === undefined ? '' : ` from ${from}`}${to === undefined ? '' : ` to ${to}`}`;
}

/** first, second, third, 4th, 11th, 21st … */
function ordinal(n: number): string {
  const word = ['first', 'second', 'third'][n - 1];
  if (word !== undefined) return word;
  const teen = n % 100 > 10 && n % 100 < 20;
  return `${n}${teen ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th')}`;
}

function timesOf({ atUs, untilUs }: { readonly atUs: number; readonly untilUs?: number }): string {
  return `from ${formatDuration(atUs)}${untilUs === undefined ? '' : ` to ${formatDuration(untilUs)}`}`;
}

function shortList(names: readonly string[]): string {
  return names.length <= 4 ? names.join(', ') : `${names.slice(0, 3).join(', ')} and ${names.length - 3} more`;
}

/**
 * Finds the first added or removed item. If the lengths are equal, returns all changed items, because one run of a
 * table can change both a crash and the writes it keeps.
 */
function difference<T>(
  before: readonly T[],
  after: readonly T[],
): { readonly removed: T | undefined; readonly added: readonly T[] | undefined } | undefined {
  const [old, now] = [before, after].map((list) => list.map((item) => JSON.stringify(item))) as [string[], string[]];
  const at = Array.from({ length: Math.max(old.length, now.length) }, (_, k) => k).find((k) => old[k] !== now[k]);
  if (at === undefined) return undefined;
  if (now.length < old.length) return { removed: before[at], added: undefined };
  return {
    removed: undefined,
    added: now.length > old.length ? [after[at]!] : after.filter((_, k) => old[k] !== now[k]),
  };
}
