/**
 * Times the controls of a lesson in a real VS Code. The pointer holds a slider while the page moves it by one position
 * for each frame, because Playwright cannot send 60 moves a second.
 */
import type { Frame, JSHandle, Locator } from 'playwright-core';

const DRAG_MS = 1_500;
/** The time for which a pointer rests on a switch before the click. */
const HOVER_MS = 300;

export const DIAGRAMS = { 'space-time': 'faultline.showDiagram', sequence: 'faultline.showSequence' } as const;

interface Probe {
  /** Returns a value that identifies the drawn run. */
  drawnRun(): unknown;
  /** Resolves in a task after the next frame. A move within a frame callback would be drawn only in the frame after it. */
  afterFrame(): Promise<void>;
}

export function waitForControls(view: Frame): Promise<void> {
  return view.locator('.side:not(.previewing) .scenario-controls:not(:has([aria-busy=true]))').waitFor();
}

export async function switchMs(input: Locator): Promise<number> {
  await input.hover();
  await input.page().waitForTimeout(HOVER_MS);
  return input.evaluate(
    async (element: HTMLElement, { drawnRun, afterFrame }: Probe) => {
      const [startMs, run] = [performance.now(), drawnRun()];
      element.click();
      while (drawnRun() === run) {
        if (performance.now() - startMs > 30_000) throw new Error('the switch has not changed the run');
        await afterFrame();
      }
      return performance.now() - startMs;
    },
    await probeOf(input),
  );
}

/**
 * Moves back and forth from the pointer's position, and counts the frames that show another run than the frame before.
 * The time includes loading the runs. The note has the frame rate, which is the upper limit.
 */
export async function redrawsPerSecond(input: Locator): Promise<{ value: number; note: string }> {
  await input.hover();
  await input.page().mouse.down();
  const result = await input.evaluate(
    async (slider: HTMLInputElement, { minMs, probe }) => {
      const [startMs, max] = [performance.now(), Number(slider.max)];
      const start = slider.valueAsNumber;
      let [frames, redraws] = [0, 0];
      while (frames < max || performance.now() - startMs < minMs) {
        const run = probe.drawnRun();
        frames++;
        slider.valueAsNumber = max - Math.abs(((start + frames) % (2 * max)) - max);
        slider.dispatchEvent(new Event('input'));
        await probe.afterFrame();
        if (probe.drawnRun() !== run) redraws++;
      }
      const seconds = (performance.now() - startMs) / 1000;
      return { value: redraws / seconds, note: `${Math.round(frames / seconds)} frames/s` };
    },
    { minMs: DRAG_MS, probe: await probeOf(input) },
  );
  await input.page().mouse.up();
  return result;
}

function probeOf(input: Locator): Promise<JSHandle<Probe>> {
  return input.evaluateHandle((): Probe => ({
    drawnRun() {
      const sequence = document.querySelector('#view-sequence:not([hidden]) fl-sequence-view');
      if (sequence !== null) return Reflect.get(sequence, 'diagram');
      // The diagram is not redrawn while panels replace it.
      const panels = document.querySelector<HTMLElement>('.panels.alone:not([hidden])');
      return (panels ?? document.querySelector<HTMLElement>('.diagram .view')!).dataset['run'];
    },
    afterFrame: () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))),
  }));
}
