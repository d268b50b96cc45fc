/** The controls of a scenario in the side area. A drag shows previews, and its release adds one step to the what-if. */
import { html, nothing, render } from 'lit';
import type { Control, ControlTrack } from '../../../src/base/control';
import type { ControlTarget, ControlsState } from '../../../src/rpc/controls';
import { afterFrame } from '../../store/after-frame';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { setHidden } from '../../ui/part';
import type { Part } from '../../ui/part';
import { controlTemplate, legendTemplate, removedControlTemplate } from '../../ui/lesson/value-control';
import type { ControlView } from '../../ui/lesson/value-control';
import { createPreviews, trackKey } from './previews';

export interface Controls extends Part {
  readonly element: HTMLElement;
  /** Empty until they have loaded. */
  readonly all: readonly Control[];
}

export function createControls(store: Store, transport: Transport, onLoad: () => void): Controls {
  const element = document.createElement('section');
  element.className = 'scenario-controls';
  element.ariaLabel = 'Change a value';
  element.hidden = true;
  const previews = createPreviews(transport);
  /** Its positions are those that the user has chosen, which the host may not have yet. */
  let state: ControlsState | undefined;
  let requestedRun: Run | undefined;
  /** Counts the requests for the state and the user's releases. Each makes an earlier response stale. */
  let version = 0;
  /** The index of the control that the user holds. */
  let dragged: number | undefined;
  /** The released positions that the host has not confirmed, oldest first. */
  let unconfirmed: readonly ControlTarget[] = [];
  const tracks: { readonly key: string; track?: ControlTrack | undefined }[] = [];

  return {
    element,
    get all() {
      return state?.controls ?? [];
    },
    render() {
      const { run } = store;
      if (run !== requestedRun && run?.complete === true && run.info.preview === undefined) {
        requestedRun = run;
        if (hasControls(run) || state !== undefined) afterFrame(() => void loadState());
      }
      draw();
    },
  };

  function draw(): void {
    // A track reveals the outcome, which a node's perspective hides.
    setHidden(element, state === undefined || store.run?.seenBy !== undefined);
    if (state === undefined) return void render(nothing, element);
    const views = state.controls.map(viewOf);
    // The legend can wrap, so it is above the controls, where that does not move them.
    render(
      html`${legendTemplate(views.map(({ control }, k) => (control.isSwitch ? undefined : tracks[k]?.track)))}${views.map(controlTemplate)}${state.removed?.map(removedControlTemplate)}`,
      element,
    );
  }

  function viewOf(control: Control, index: number): ControlView {
    const target = targetOf(index);
    return {
      control,
      id: `control-${index}`,
      position: target.positions[index]!,
      track: tracks[index]?.key === trackKey(target) ? tracks[index].track : undefined,
      onApproach: () => previews.load(target, control.values.length),
      onDrag(position) {
        // Previews hide the host's runs, such as that of an Undo just before the drag.
        if (dragged === undefined) void loadState();
        dragged = index;
        previews.show(move(index, position), control.values.length);
      },
      onSet(position) {
        dragged = undefined;
        version++;
        if (control.isSwitch) previews.show(move(index, position), control.values.length);
        previews.stop();
        // The first one is in progress. A later position of the same control replaces one that still waits.
        unconfirmed = [...unconfirmed.filter((each, k) => k === 0 || each.control !== index), move(index, position)];
        if (unconfirmed.length === 1) void confirm();
      },
    };
  }

  function targetOf(control: number): ControlTarget {
    return { key: state!.key, positions: state!.positions, control };
  }

  function move(control: number, position: number): ControlTarget {
    state = { ...state!, positions: state!.positions.with(control, position) };
    draw();
    return targetOf(control);
  }

  async function confirm(): Promise<void> {
    while (unconfirmed.length > 0) {
      const { problem } = await transport
        .request('setControl', unconfirmed[0]!)
        .catch(({ message }: Error) => ({ problem: message }));
      if (problem !== undefined) store.refuse(`Not changed: ${problem}`);
      unconfirmed = unconfirmed.slice(1);
    }
    if (dragged === undefined) transport.endPreview();
    await loadState();
  }

  async function loadState(): Promise<void> {
    if (unconfirmed.length > 0) return;
    const [requested, startMs] = [++version, performance.now()];
    const response = await transport.request('controls', { run: store.run!.number }).catch(() => undefined);
    if (requested !== version) return;
    if (dragged !== undefined) return continueDrag(dragged, response, startMs);
    state = response;
    for (const control of state?.controls.keys() ?? []) void loadTrack(targetOf(control), startMs);
    draw();
    onLoad();
  }

  /** Adopts the host's state, except for the position of the dragged control. */
  function continueDrag(index: number, latest: ControlsState | undefined, startMs: number): void {
    const [{ label, values }, position] = [state!.controls[index]!, state!.positions[index]!];
    const control = latest?.controls[index];
    if (control?.label !== label || control.values.join() !== values.join()) return;
    state = latest;
    const target = move(index, position);
    previews.show(target, values.length);
    void loadTrack(target, startMs);
  }

  async function loadTrack(target: ControlTarget, startMs: number): Promise<void> {
    if (state!.controls[target.control]!.isSwitch || tracks[target.control]?.key === trackKey(target)) return;
    const entry: (typeof tracks)[number] = { key: trackKey(target) };
    tracks[target.control] = entry;
    // The request fails if the scenario has changed. Its next run loads the tracks again.
    entry.track = await transport.request('controlTrack', target).catch(() => undefined);
    draw();
    performance.measure('faultline-track', { start: startMs });
  }
}

/** A failing run of a search has the controls of the scenario that was searched. */
function hasControls({ info }: Run): boolean {
  return info.comparison === undefined && (info.hasControls ?? info.isFailingRun) === true;
}
