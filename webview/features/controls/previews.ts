/**
 * Draws the run of each position during a drag. A round trip to the host takes several frames, so the runs load in
 * advance, and in batches.
 */
import type { ControlTarget } from '../../../src/rpc/controls';
import type { HostMessage } from '../../../src/rpc/messages';
import type { Transport } from '../../store/host/transport';
import { REST_MS } from '../../ui/lesson/value-control';

export interface Previews {
  /** Loads the runs of all `count` positions of a control, nearest first. */
  load(target: ControlTarget, count: number): void;
  /** Also shows the run of the target's position, as soon as it has loaded. */
  show(target: ControlTarget, count: number): void;
  /** Loads and shows nothing more. The latest preview stays. */
  stop(): void;
}

/** Identifies the runs along one control, which depend on the position of the other control. */
export function trackKey({ key, control, positions }: ControlTarget): string {
  return `${key} ${positions.with(control, -1).join()}`;
}

export function createPreviews(transport: Transport): Previews {
  let cache = { key: '', runs: new Map<number, readonly HostMessage[]>() };
  /** The latest cache of each control, so that the pointer can pass one control on its way to another. */
  const caches: (typeof cache)[] = [];
  let wanted: { readonly target: ControlTarget; readonly count: number; readonly isShown: boolean } | undefined;
  let shown: readonly HostMessage[] | undefined;
  let isLoading = false;
  let restTimer: ReturnType<typeof setTimeout> | undefined;

  return {
    load(target, count) {
      if (wanted?.isShown !== true) want(target, count, false);
    },
    show: (target, count) => want(target, count, true),
    stop() {
      wanted = shown = undefined;
      clearTimeout(restTimer);
    },
  };

  function want(target: ControlTarget, count: number, isShown: boolean): void {
    wanted = { target, count, isShown };
    const known = caches[target.control];
    cache = known?.key === trackKey(target) ? known : { key: trackKey(target), runs: new Map() };
    caches[target.control] = cache;
    if (isShown) drawCurrent(target);
    if (!isLoading) void loadMissing();
  }

  async function loadMissing(): Promise<void> {
    if (wanted === undefined) return;
    const [{ key, control, positions }, { runs }] = [wanted.target, cache];
    const distance = (position: number): number => Math.abs(position - positions[control]!);
    const missing = Array.from({ length: wanted.count }, (_, k) => k).filter((position) => !runs.has(position));
    if (missing.length === 0) return;
    missing.sort((a, b) => distance(a) - distance(b));
    const settings = missing.map((position) => positions.with(control, position));
    isLoading = true;
    // The request fails if the scenario has changed. No position has a preview then.
    const batch = await transport.request('controlPreviews', { key, settings }).catch(() => []);
    const loaded = batch.length === 0 ? missing : missing.slice(0, batch.length);
    for (const [k, position] of loaded.entries()) runs.set(position, batch[k] ?? []);
    isLoading = false;
    if (runs === cache.runs) drawLoaded(loaded, positions[control]!);
    return loadMissing();
  }

  /** If the pointer is faster than the host, the diagram shows the position that the pointer had at the request. */
  function drawLoaded(loaded: readonly number[], passed: number): void {
    if (wanted?.isShown !== true) return;
    const current = wanted.target.positions[wanted.target.control]!;
    if (loaded.includes(current)) drawCurrent(wanted.target);
    else if (!cache.runs.has(current) && loaded.includes(passed)) draw(passed);
  }

  /** Only the pointer's position gets an outcome, because its experiments would delay the missing runs. */
  function drawCurrent({ positions, control }: ControlTarget): void {
    clearTimeout(restTimer);
    const run = draw(positions[control]!);
    if (run !== undefined) restTimer = setTimeout(() => void showOutcome(run), REST_MS);
  }

  /** Returns the number of the run, or undefined if the position has no preview. */
  function draw(position: number): number | undefined {
    const messages = cache.runs.get(position);
    const open = messages?.[0];
    if (messages === undefined || open?.type !== 'open') return undefined;
    if (messages !== shown) transport.showPreview(messages);
    shown = messages;
    return open.run;
  }

  async function showOutcome(run: number): Promise<void> {
    const subject = shown;
    const messages = await transport.request('previewOutcome', { run }).catch(() => []);
    if (shown === subject) transport.showPreview(messages);
  }
}
