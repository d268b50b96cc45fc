/** Measures the drawing defects of all bundled stories, in a window, in half a window, rightward and in an export. */
import { beforeAll, describe, expect, test } from 'vitest';
import { isOnPath } from '../../../src/notes/course/paths';
import { bundledFiles, idOf, isFlagship } from '../../bundled';
import { IS_FULL, catalogueSample } from '../../sampling';
import { expectGoldenList, isSelected } from '../../golden/golden-list';
import { countsOf } from './counts';
import { drawStory } from './drawing';
import { EXPORT, HALF_WINDOW, RIGHTWARD, WINDOW } from './layouts';
import type { Layout } from './layouts';
import { defectsOf } from './measure';
import type { Defects } from './measure';
import { scenarioStory } from './stories';

const IDS = bundledFiles('.scenario.yaml').map(({ path }) => idOf(path));
const LAYOUTS = [WINDOW, HALF_WINDOW, RIGHTWARD, EXPORT];

type Measured = readonly (readonly [id: string, defects: Defects])[];
const measuredIn = new Map<Layout, Measured>();

beforeAll(() => {
  const stories = catalogueSample(bundledFiles('.scenario.yaml'), isFlagship)
    .filter(({ path }) => isSelected(idOf(path)))
    .map(scenarioStory);
  for (const [index, layout] of LAYOUTS.entries()) {
    // Without --full, each story is drawn in the first layout and in one of the others.
    const drawn = IS_FULL || index === 0 ? stories : stories.filter((_, n) => n % (LAYOUTS.length - 1) === index - 1);
    const measured: Measured = drawn.map(({ id, trace, noted }) => [
      id,
      defectsOf(trace, drawStory(trace, noted, layout)),
    ]);
    measuredIn.set(layout, measured);
  }
}, 900_000);

test('the golden list has the defects that a dense story cannot always avoid', () => {
  const downward = [...measuredIn].filter(([layout]) => layout !== RIGHTWARD);
  const counts = downward.flatMap(([layout, measured]) =>
    measured.flatMap(([id, defects]) => countsOf(id, layout, [defects])),
  );
  expectGoldenList('diagrams', { ids: IDS, counts }, 'Shorten the labels of the story, or reorder its nodes.');
});

describe.each(LAYOUTS)('in $name', (layout) => {
  let measured: Measured;
  const all = (kind: keyof Defects): string[] =>
    measured.flatMap(([id, defects]) => defects[kind].map((each) => `${id} ${each}`));

  beforeAll(() => {
    measured = measuredIn.get(layout)!;
  });

  test('no story on a path has an arrow without its value', () => {
    expect(all('onlyType').filter((defect) => isOnPath(defect.split(' ')[0]!))).toEqual([]);
  });

  test('a partition is at most one wall, which no delivered message crosses', () => {
    expect(
      [...all('severalWalls'), ...all('throughWall')],
      'The sides of a partition must be adjacent. Reorder the nodes.',
    ).toEqual([]);
  });

  test('no line strikes a text', () => {
    expect(all('texts').length).toBeGreaterThan(8 * measured.length);
    // The label of an arrow or of an essential event is neither omitted nor moved away, even if it must cover a line.
    expect(all('struckWithoutGap'), 'A text must be clear of lines. Shorten its phrase in `says`.').toEqual([]);
  });

  test('a lane or bar is interrupted at a text', () => {
    expect(all('onLaneWithoutGap')).toEqual([]);
  });

  test('no text covers a mark or another text, or leaves the diagram', () => {
    expect(
      [...all('onMark'), ...all('onText'), ...all('outside')],
      'A text must cover no mark or text. Shorten its phrase.',
    ).toEqual([]);
  });

  test('no gap or box hides a sign', () => {
    expect(all('hiddenSigns')).toEqual([]);
  });

  test('state stands inside the strip of its own node, and strips and blocks do not overlap', () => {
    expect([...all('outsideStrip'), ...all('nearOtherLane'), ...all('overlappingStrips')]).toEqual([]);
  });

  test('every arrow in the foreground has a label', () => {
    expect(all('arrows').length).toBeGreaterThan(5 * measured.length);
    expect(all('unlabelled'), 'An arrow needs a label. Shorten its phrase, or omit its type with `story`.').toEqual([]);
  });

  test('there are no counts of hidden events, no initials of roles and no needless digits in times', () => {
    // A rightward gutter omits times that would overlap, so the neighbour that needs the digits may not be drawn.
    const longTimes = layout.timeDirection === 'down' ? all('longTimes') : [];
    expect([...all('counts'), ...all('letters'), ...longTimes]).toEqual([]);
  });
});
