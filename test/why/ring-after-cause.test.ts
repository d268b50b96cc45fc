// @module-tag slow
/** The evidence of a final check can precede the fault that the verdict names. The ring must not. */
import { expect, test } from 'vitest';
import { ringedEvent } from '../../src/diagram/content/result/ring-event';
import { KIND } from '../../src/trace/trace';
import { drawStory } from '../diagram/defects/drawing';
import { openBundled, tryWhatIf } from './what-if-trials';

const LAPTOP = { timeDirection: 'down', size: { acrossPx: 644, alongPx: 460 } } as const;

test.for([100_000, 227_000])('the ring of unplayed frames follows a crash at %i µs', async (atUs) => {
  const crash = { do: 'crash', node: 'bob', atUs, restartUs: atUs + 6_000 } as const;
  const { trace } = (await tryWhatIf(await openBundled('frame-lost-tcp'), crash))!.run;
  const ring = ringedEvent(drawStory(trace, [], LAPTOP).frame);
  expect(ring).toBeGreaterThanOrEqual(trace.kind.indexOf(KIND.crash));
});
