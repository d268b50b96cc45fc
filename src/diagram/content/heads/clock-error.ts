/** How wrong a node's wall clock is, for the head of its lane. A change's values are the offset and the drift. */
import type { ChangeSource } from '../../../trace/state/track-changes';
import { KIND } from '../../../trace/trace';
import type { EventDetails, TraceClock, TraceHeader } from '../../../trace/trace';
import { formatDuration } from '../../../base/wording/duration';
import type { Scene } from '../../scene/scene';

type ClockScene = Pick<Scene, 'info' | 'tracks'>;

export interface ClockError {
  readonly text: string;
  /** For a narrow lane: `+20 ms`. */
  readonly shortText: string;
  readonly isWrong: boolean;
}

/** Max number of lanes that are searched for a wrong clock. */
const MAX_NODES = 64;

export const clockErrors: ChangeSource = {
  id: 'clock-error',
  // The clocks of a recording may count from another epoch than its events.
  isFor: ({ model, clocks }) => model !== undefined || clocks !== undefined,
  kinds: ['clock-set'],
  read(trace, emit) {
    const last: { readonly us: number; readonly offset: number; readonly drift: number }[] = [];
    return (i, detail) => {
      if (trace.kind[i] !== KIND['clock-set']) return;
      const [node, us] = [trace.node[i]!, trace.t[i]!];
      const before = last[node] ?? { us: 0, offset: 0, drift: 0, ...declaredClock(trace.header, node) };
      const { to, drift = before.drift } = detail() as EventDetails['clock-set'];
      const offset = to === undefined ? before.offset + ((us - before.us) * before.drift) / 1e6 : to - us;
      last[node] = { us, offset, drift };
      emit(i, [Math.round(offset), drift]);
    };
  },
};

/** Whether any clock of the run is wrong or uncertain at some time. */
export function hasClockErrors(scene: ClockScene): boolean {
  return scene.info.header.nodes.slice(0, MAX_NODES).some((_, node) => isEverWrong(scene, node));
}

/**
 * Describes a node's clock after an event, such as `clock 20 ms ahead`. A correct clock is named only if another node
 * of the same role has a wrong one; otherwise the text is ''.
 */
export function clockErrorAt(scene: ClockScene, node: number, event: number): ClockError {
  const { header } = scene.info;
  const changes = scene.tracks.of(clockErrors.id, node);
  const k = changes.at(event);
  const declared = declaredClock(header, node);
  const [offset = 0, drift = 0] = k < 0 ? [declared.offset, declared.drift] : [changes.value(k), changes.value(k, 1)];
  const { uncertainty = 0 } = declared;
  const parts = [
    ...(offset === 0 ? [] : [`${formatDuration(Math.abs(offset))} ${offset > 0 ? 'ahead' : 'behind'}`]),
    ...(drift === 0 ? [] : [`${rateText(Math.abs(drift))} ${drift > 0 ? 'fast' : 'slow'}`]),
  ];
  const shortText = offset === 0 ? parts[0] : `${offset > 0 ? '+' : '−'}${formatDuration(Math.abs(offset))}`;
  if (shortText !== undefined) return { text: `clock ${parts.join(', ')}`, shortText, isWrong: true };
  const bound = `±${formatDuration(uncertainty)}`;
  if (uncertainty > 0) return { text: `clock ${bound}`, shortText: bound, isWrong: false };
  // The name also stands above the readings from before the clock was set.
  if (k >= 0) return { text: 'clock now correct', shortText: '', isWrong: false };
  const { role } = header.nodes[node]!;
  const isCompared = header.nodes.slice(0, MAX_NODES).some((peer, n) => peer.role === role && isEverWrong(scene, n));
  return { text: isCompared ? 'clock correct' : '', shortText: '', isWrong: false };
}

/** Whether a node's wall clock has an offset at some time. Its monotonic clock does not share that offset. */
export function hasClockOffset({ info, tracks }: ClockScene, node: number): boolean {
  const changes = tracks.of(clockErrors.id, node);
  for (let k = 0; k < changes.length; k++) if (changes.value(k) !== 0) return true;
  return (declaredClock(info.header, node).offset ?? 0) !== 0;
}

function rateText(ppm: number): string {
  return ppm < 1_000 ? `${Number(ppm.toPrecision(3))} ppm` : `${Number((ppm / 1e4).toPrecision(3))}%`;
}

function isEverWrong({ info, tracks }: ClockScene, node: number): boolean {
  const { offset = 0, drift = 0, uncertainty = 0 } = declaredClock(info.header, node);
  return offset !== 0 || drift !== 0 || uncertainty !== 0 || tracks.of(clockErrors.id, node).length > 0;
}

function declaredClock({ clocks = {}, nodes }: TraceHeader, node: number): TraceClock {
  const { id } = nodes[node]!;
  return Object.hasOwn(clocks, id) ? clocks[id]! : {};
}
