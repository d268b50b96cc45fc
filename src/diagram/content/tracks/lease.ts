/**
 * A block on the lane while its node believes that it holds a lease, and a line where the lease expires.
 *
 * A lease expires at a time on its holder's clock. The true time is derived from the holder's last reading of that
 * clock and its drift, as far as the trace records them. A change's values are that time, or -Infinity if no lease
 * is held, and a serial number that a lease shares with its renewals. Its texts are the label and, if the label
 * identifies the lease by its holder or its number, the lease's name.
 */
import { firstWhere } from '../../../base/structures/binary-search';
import type { RowAxis } from '../../structure/row-axis';
import type { Changes, EmitChange } from '../../../trace/state/track-changes';
import { fieldOf, maySetFields, textOf } from '../../../trace/state/state-fields';
import { KIND } from '../../../trace/trace';
import type { Columns, EventDetail, EventDetails, LeaseShow, Plain, Trace } from '../../../trace/trace';
import { formatTime } from '../../../base/wording/time';
import { isTimed } from '../../scene/scene';
import type { Scene } from '../../scene/scene';
import type { Period, Track } from './track';

export const EXPIRY_LABEL = 'lease expires';

export const lease: Track = {
  id: 'lease',
  kinds: ['state', 'clock', 'clock-set', 'crash', 'restart'],
  isFor: ({ show }, role) => show?.leases !== undefined && Object.hasOwn(show.leases, role),
  read,
  periodAt,
  describe({ info }, changes, k, now) {
    const [untilUs, text, name] = [changes.value(k), changes.text(k), changes.text(k, 1)];
    const phrase = name !== '' ? `the ${name}` : text === '' ? 'its lease' : `its lease, ${text},`;
    if (untilUs > now.us) return `believes in ${phrase} until ${isTimed({ info }) ? formatTime(untilUs) : 'later'}`;
    if (now.event < 0) return '';
    if (changes.event(k) === now.event) return 'holds no lease';
    if (untilUs === -Infinity) return '';
    return name !== '' ? `${name} has ended` : `lease has ended${text === '' ? '' : ` · ${text}`}`;
  },
};

interface Holder {
  readonly show: LeaseShow;
  until: Plain | undefined;
  held: Plain | undefined;
  label: Plain | undefined;
  untilUs: number;
  text: string;
  serial: number;
  /** True time and value of the last clock reading, and the clock's drift. */
  readUs: number;
  reading: number;
  driftPpm: number;
}

function read(trace: Trace, emit: EmitChange): (i: number, detail: () => EventDetail) => void {
  const { show, clocks = {} } = trace.header;
  const shown = show?.leases ?? {};
  const mayChange = maySetFields(
    trace,
    Object.values(shown).flatMap(({ until, held, label }) => [until, held, label?.field]),
  );
  const holders: Holder[] = [];

  return (i, detail) => {
    const holder = (holders[trace.node[i]!] ??= createHolder(trace.node[i]!));
    switch (trace.kind[i]) {
      case KIND.state:
        return onState(i, holder, detail);
      case KIND.clock:
      case KIND['clock-set']:
        return onClock(i, holder, detail);
      case KIND.crash:
        holder.until = holder.held = holder.label = undefined;
        return updateLease(i, holder);
      case KIND.restart:
        // The monotonic clock restarts with the process.
        if (holder.show.clock === 'monotonic') [holder.readUs, holder.reading] = [trace.t[i]!, 0];
        return;
      default:
    }
  };

  function createHolder(node: number): Holder {
    const { id, role = '' } = trace.header.nodes[node]!;
    const clock = Object.hasOwn(clocks, id) ? clocks[id] : undefined;
    const leaseShow = shown[role]!;
    return {
      show: leaseShow,
      until: undefined,
      held: undefined,
      label: undefined,
      untilUs: -Infinity,
      text: '',
      serial: 0,
      readUs: 0,
      reading: leaseShow.clock === 'wall' ? (clock?.offset ?? 0) : 0,
      driftPpm: clock?.drift ?? 0,
    };
  }

  function onState(i: number, holder: Holder, detail: () => EventDetail): void {
    if (!mayChange(i)) return;
    const { set } = detail() as EventDetails['state'];
    const { until, held, label } = holder.show;
    const now = {
      until: fieldOf(set, until),
      held: held === undefined ? undefined : fieldOf(set, held),
      label: label === undefined ? undefined : fieldOf(set, label.field),
    };
    if (now.until === undefined && now.held === undefined && now.label === undefined) return;
    if (now.until !== undefined) holder.until = now.until;
    if (now.held !== undefined) holder.held = now.held;
    if (now.label !== undefined) holder.label = now.label;
    updateLease(i, holder);
  }

  function onClock(i: number, holder: Holder, detail: () => EventDetail): void {
    const t = trace.t[i]!;
    if (trace.kind[i] === KIND.clock) {
      const { clock, reading } = detail() as EventDetails['clock'];
      if (clock === holder.show.clock && typeof reading === 'number') [holder.readUs, holder.reading] = [t, reading];
      return;
    }
    const { to, drift } = detail() as EventDetails['clock-set'];
    holder.reading += (t - holder.readUs) * (1 + holder.driftPpm / 1e6);
    holder.readUs = t;
    if (drift !== undefined) holder.driftPpm = drift;
    if (to !== undefined && holder.show.clock === 'wall') holder.reading = to;
    // The clock change moves the expiry of a held lease.
    if (holder.untilUs !== -Infinity) updateLease(i, holder);
  }

  function updateLease(i: number, holder: Holder): void {
    const {
      show: { held, label },
      until,
    } = holder;
    const holds = typeof until === 'number' && (held === undefined || isHeld(holder.held));
    const untilUs = holds
      ? Math.round(holder.readUs + (until - holder.reading) / Math.max(1e-6, 1 + holder.driftPpm / 1e6))
      : -Infinity;
    const expired = untilUs <= trace.t[i]!;
    const text =
      expired || label === undefined || holder.label === undefined || holder.label === null
        ? ''
        : `${label.word} ${textOf(holder.label)}`;
    const now = expired ? -Infinity : untilUs;
    if (now === holder.untilUs && text === holder.text) return;
    const isRenewal = now > -Infinity && text === holder.text && trace.t[i]! <= holder.untilUs;
    if (!isRenewal) holder.serial++;
    [holder.untilUs, holder.text] = [now, text];
    const named = text === '' ? undefined : trace.header.nodes.find(({ id }) => id === holder.label);
    emit(
      i,
      [now, holder.serial],
      [text, named !== undefined ? `lease of ${named.id}` : label?.word === 'lease' ? text : ''],
    );
  }
}

function isHeld(value: Plain | undefined): boolean {
  return value !== undefined && value !== null && value !== 0 && value !== '' && value !== false;
}

/** Returns the time at which the lease of change `k` expires, unless it is renewed or released, or outlasts the run. */
export function expiryOf(
  { t, length }: Pick<Columns, 't' | 'length'>,
  changes: Changes,
  k: number,
): number | undefined {
  const untilUs = changes.value(k);
  if (untilUs === -Infinity) return undefined;
  if (k + 1 === changes.length) return untilUs <= t[length - 1]! ? untilUs : undefined;
  const nextUs = t[changes.event(k + 1)]!;
  const isRenewedAtExpiry = nextUs === untilUs && changes.value(k + 1, 1) === changes.value(k, 1);
  return untilUs <= nextUs && !isRenewedAtExpiry ? untilUs : undefined;
}

/** A lease and its renewals are one period. */
function periodAt(scene: Scene, _axis: RowAxis, changes: Changes, k: number): Period | undefined {
  if (changes.value(k) === -Infinity) return undefined;
  const { t, length } = scene.columns;
  const [text, name] = [changes.text(k), changes.text(k, 1)];
  const serial = changes.value(k, 1);
  // The serial numbers of a comparison come from two runs.
  const [first, last] =
    scene.info.comparison === undefined
      ? [
          firstWhere(0, k, (at) => changes.value(at, 1) === serial),
          firstWhere(k, changes.length, (at) => changes.value(at, 1) > serial) - 1,
        ]
      : [k, k];
  const [from, next] = [changes.event(first), last + 1 < changes.length ? changes.event(last + 1) : length];
  const untilUs = expiryOf(scene.columns, changes, last);
  const end = untilUs === undefined ? next : firstWhere(from, length, (event) => t[event]! >= untilUs);
  return {
    kind: 'lease',
    from,
    to: end < length ? end : -1,
    untilUs,
    lines: name !== '' ? [name] : ['lease', ...(text === '' ? [] : [text])],
    hasDuration: true,
    replaces: name === '' ? undefined : from,
  };
}
