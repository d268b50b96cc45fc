/** Formats a fault as scenario YAML or as a sentence. */
import type { FaultSpec } from '../kernel/api/spec';
import { ruleText } from '../kernel/event-rule';
import { formatDuration } from '../scenario/schema/units';
import { countText } from '../base/count';
import { formatTime } from '../base/time';
import { toFaultSpecs } from './search-fault';
import type { PowerCutFault, SearchFault } from './search-fault';

/** Formats the faults of a schedule as YAML list items. A power cut takes two. */
export function faultLines(faults: readonly SearchFault[]): string[] {
  return toFaultSpecs(faults).map(faultLine);
}

/**
 * Formats a fault as YAML: `crash: { node: a2, at: 40ms, restart: 50ms }`. Supports only faults that a search creates.
 */
function faultLine(fault: FaultSpec): string {
  const fields: [string, string | undefined][] = [];
  const time = (us: number | undefined): string | undefined => (us === undefined ? undefined : formatDuration(us));
  switch (fault.kind) {
    case 'lose':
    case 'delay':
    case 'duplicate':
      fields.push(
        ['type', fault.type],
        ['from', fault.from],
        ['to', fault.to],
        ['nth', fault.nth === undefined ? undefined : String(fault.nth)],
      );
      if (fault.kind === 'delay') fields.push(['by', time(fault.byUs)]);
      if (fault.kind === 'duplicate') fields.push(['after', time(fault.afterUs)]);
      break;
    case 'crash':
      fields.push(['node', fault.node]);
      if ('atUs' in fault) fields.push(['at', time(fault.atUs)], ['restart', time(fault.restartUs)]);
      else fields.push(['after', ruleText(fault.event)], ['restart', time(fault.restartAfterUs)]);
      break;
    case 'disk': {
      const { node, atUs, keep = [] } = fault;
      const kept = 'first' in keep ? 'all' : keep.length === 0 ? 'none' : `[${keep.join(', ')}]`;
      fields.push(['node', node], ['at', atUs === 0 ? undefined : time(atUs)], ['keep', kept]);
      break;
    }
    case 'pause':
      fields.push(['node', fault.node], ['at', time(fault.atUs)], ['for', time(fault.forUs)]);
      break;
    case 'partition':
      fields.push(['at', time(fault.atUs)], ['until', time(fault.untilUs)]);
      if ('groups' in fault.cut) fields.push(['groups', `[${fault.cut.groups.map(listOf).join(', ')}]`]);
      else fields.push(['from', listOf(fault.cut.from)], ['to', listOf(fault.cut.to)]);
      break;
    default:
      throw new Error(`a search makes no fault of the kind ${fault.kind}`);
  }
  const isFormatted = (key: string): boolean =>
    fault.kind === 'partition' || key === 'keep' || (key === 'after' && fault.kind === 'crash');
  return `${fault.kind}: { ${fields.flatMap(([key, value]) => (value === undefined ? [] : [`${key}: ${isFormatted(key) ? value : quoteIfNeeded(value)}`])).join(', ')} }`;
}

function listOf(names: readonly string[]): string {
  return `[${names.map(quoteIfNeeded).join(', ')}]`;
}

/** Describes a fault: `40 ms to 50 ms: a2 is down, and comes back without its memory`. */
export function faultSentence(fault: SearchFault): string {
  const message = (): string => {
    const { type, from, to, nth } = fault as {
      readonly type?: string;
      readonly from?: string;
      readonly to?: string;
      readonly nth?: number;
    };
    return `the ${ordinal(nth ?? 1)} ${type} from ${from} to ${to}`;
  };
  const span = (from: number, to: number | undefined): string =>
    to === undefined ? `from ${formatTime(from)} on` : `${formatTime(from)} to ${formatTime(to)}`;
  switch (fault.kind) {
    case 'lose':
      return `${message()} is lost`;
    case 'delay':
      return `${message()} is ${formatTime(fault.byUs)} late`;
    case 'duplicate':
      return `${message()} arrives again ${formatTime(fault.afterUs ?? 0)} later`;
    case 'crash':
      return 'atUs' in fault
        ? `${span(fault.atUs, fault.restartUs)}: ${fault.node} is down${fault.restartUs === undefined ? '' : ', and comes back without its memory'}`
        : '';
    case 'power-cut':
      return powerCutSentence(fault);
    case 'pause':
      return `${span(fault.atUs, fault.atUs + fault.forUs)}: ${fault.node} is paused`;
    case 'partition': {
      if ('from' in fault.cut)
        return `${span(fault.atUs, fault.untilUs)}: all messages from ${namesText(fault.cut.from)} to ${namesText(fault.cut.to)} are lost`;
      const [group = [], rest = []] = fault.cut.groups;
      const others = fault.isPartial ? namesText(rest) : 'the others';
      return `${span(fault.atUs, fault.untilUs)}: ${namesText(group)} ${group.length === 1 ? 'is' : 'are'} partitioned from ${others}`;
    }
    default:
      return fault.kind;
  }
}

/** `s1, s2 and alice`. It lists every name, because the groups define the fault. */
function namesText(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

function powerCutSentence({ node, after, keep, restartAfterUs, observed }: PowerCutFault): string {
  const restart = restartAfterUs === undefined ? '' : `, and restarts ${formatTime(restartAfterUs)} later`;
  if (observed === undefined)
    return `${node} loses power after its ${ordinal(after.nth)} ${after.kind} event${restart}`;
  const { timeUs, label, lost } = observed;
  const trigger = { disk: `“${label}”`, send: `it sends ${label}`, return: `${label} returns` }[after.kind];
  const changes = countText(lost + keep.length, 'unsynced change');
  const loss = lost === 0 ? '' : keep.length === 0 ? ` (${changes} lost)` : ` (${lost} of ${changes} lost)`;
  return `${formatTime(timeUs)}: ${node} loses power after ${trigger}${loss}${restart}`;
}

/** Quotes text that YAML would not read as a plain value, such as the name `no`. */
export function quoteIfNeeded(text: string): string {
  return /^(?:[a-z_][\w.-]*|\d+(?:\.\d+)?(?:us|ms|s|min|h)|\d+)$/i.test(text) &&
    !/^(?:y|n|yes|no|on|off|true|false|null)$/i.test(text)
    ? text
    : JSON.stringify(text);
}

function ordinal(n: number): string {
  const name = ['first', 'second', 'third'][n - 1];
  if (name !== undefined) return name;
  return `${n}${Math.floor((n % 100) / 10) === 1 ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th')}`;
}
