/** A value has one colour. The oracles are the drawn lanes, and the client that has sent the value. */
import { expect, test } from 'vitest';
import { clientClass } from '../../src/diagram/content/colours/colours';
import { drawFigure } from '../../src/diagram/figures/large';
import { withValueColours } from '../../src/diagram/figures/value-colours';
import type { Layer } from '../../src/diagram/frame/layer';
import type { Scene } from '../../src/diagram/scene/scene';
import { FIGURE_RULER } from '../../src/formats/svg/figures';
import { figuresOf } from '../../src/trace/figures/figure-index';
import { KIND } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { bundledFiles, idOf, isFlagship } from '../bundled';
import { catalogueSample } from '../sampling';
import { drawStory } from './defects/drawing';
import type { Drawing } from './defects/drawing';
import { WINDOW } from './defects/layouts';
import { scenarioStory } from './defects/stories';

interface Value {
  readonly text: string;
  readonly hue: string;
}

const sample = catalogueSample(bundledFiles('.scenario.yaml'), isFlagship);

test.each(sample.map((file) => [idOf(file.path), file] as const))(
  'the figures of %s have the colours of its lanes',
  (_, file) => {
    const { trace, noted } = scenarioStory(file);
    const drawing = drawStory(trace, noted, WINDOW);
    const inLanes = laneValues(drawing);
    const differs = ({ text, hue }: Value): boolean => {
      const hues = inLanes.filter((value) => value.text === text).map((value) => value.hue);
      return hues.length > 0 && !hues.includes(hue);
    };
    expect(figureValues(trace, drawing.frame.scene).filter(differs)).toEqual([]);
  },
);

test('each entry of a replicated log has the colour of the client that has sent it', () => {
  const { trace, noted } = scenarioStory(bundledFiles('/raft-lock-service.scenario.yaml')[0]!);
  const { scene } = drawStory(trace, noted, WINDOW).frame;
  const [first, second] = ['app-7', 'app-9'].map((name) => clientClass(scene, scene.columns.nodeIndex(name)));
  expect(first).not.toBe(second);
  expect(figureValues(trace, scene).map(({ hue }) => hue)).toEqual([first, first, second, first, second]);
});

test('the diverging entries of one client have different colours', () => {
  const { trace, noted } = scenarioStory(bundledFiles('/leader-fails.scenario.yaml')[0]!);
  const drawing = drawStory(trace, noted, WINDOW);
  const [honey, bread] = ['honey', 'bread'].map(
    (word) => laneValues(drawing).find(({ text }) => text.includes(word))!.hue,
  );
  expect(honey).not.toBe(bread);
  const inFigure = figureValues(trace, drawing.frame.scene, trace.kind.indexOf(KIND.restart) - 1);
  expect(inFigure.map(({ hue }) => hue)).toEqual([honey, bread]);
});

function hueIn(classes: readonly string[]): string | undefined {
  return classes.find((name) => /^(?:client-\d|owner-\d|neutral)$/.test(name));
}

/** The value of a cell is a coloured text. The text of an entry follows its coloured box. */
function laneValues({ shapes, texts }: Drawing): Value[] {
  const boxes = shapes.filter(({ classes }) => classes.includes('figure-box'));
  return texts.flatMap(({ classes, event, key, text }) => {
    const box = classes.includes('figure-text')
      ? boxes.findLast((each) => each.event === event && each.key < key)
      : undefined;
    const hue = hueIn(classes.includes('main') || classes.includes('detail') ? classes : (box?.classes ?? []));
    return hue === undefined ? [] : { text, hue };
  });
}

/** Draws the lists and the cells after an event, and returns their boxes. */
function figureValues(trace: Trace, scene: Scene, last = trace.length - 1): Value[] {
  const values: Value[] = [];
  let hue: string | undefined;
  const layer: Layer = {
    begin() {},
    end() {},
    path() {},
    glyph: (_, className) => void (hue = hueIn(className.split(' '))),
    text(_, className, text) {
      if (hue !== undefined && className.includes('figure-text')) values.push({ text, hue });
      hue = undefined;
    },
  };
  for (const [k, data] of figuresOf(trace).at(last).entries())
    if (data?.is === 'boxes' || data?.is === 'cells')
      drawFigure(layer, { scene, ruler: FIGURE_RULER }, withValueColours(scene, data, k, last), 2000);
  return values;
}
