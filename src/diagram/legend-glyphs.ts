/** The signs of the legend: those of a story, drawn with the diagram's own shapes. */
import { roundedRect } from './figures/pen';
import { CROSS, DIAL, DOT, ENVELOPE, RESULT_SIGNS, RING, arrowHead, hatching } from './frame/glyphs';
import { CHECK, TICK_SHAPES } from './quorums/ticks';

/** A part of a sample, in a box of 60 by 24 pixels centred on (0, 0). */
interface LegendShape {
  readonly className: string;
  readonly d: string;
  readonly x: number;
  readonly y: number;
}
export interface LegendSign {
  readonly name: string;
  readonly description: string;
  readonly shapes: readonly LegendShape[];
}
interface StorySign extends LegendSign {
  /** Matches the class attribute of the sign's shapes in a diagram. */
  readonly classes: RegExp;
}

const shape = (className: string, d: string, x = 0, y = 0): LegendShape => ({ className, d, x, y });
const block = (className: string): LegendShape => shape(className, roundedRect(36, 28), -18, -14);
const box = (className: string, x: number): LegendShape => shape(className, roundedRect(16, 14), x, -7);

export const SIGNS: readonly StorySign[] = [
  {
    name: 'event',
    classes: /^mark dot(?!.* bare)/,
    description: 'a step without a message',
    shapes: [shape('lane', 'M0 -14V14'), shape('mark dot', DOT)],
  },
  {
    name: 'message',
    classes: /^message/,
    description: 'in its client’s colour; pale if minor',
    shapes: [shape('message client-0', 'M-26 -5L24 5'), shape('arrow client-0', arrowHead(5, 1, 9), 26, 5.4)],
  },
  {
    name: 'lost message',
    classes: /^mark lose/,
    description: 'the word gives the reason',
    shapes: [shape('message lost', 'M-26 -5L14 3'), shape('mark lose', CROSS, 14, 3)],
  },
  {
    name: 'state',
    classes: /^strip /,
    description: 'in the colour of its writer',
    shapes: [shape('strip safe neutral', 'M-18 -14h36v10h-36z'), shape('strip safe client-0', 'M-18 -3h36v17h-36z')],
  },
  {
    name: 'entry',
    classes: /^figure-box/,
    description: 'hollow until safe; red if lost',
    shapes: [box('figure-box safe client-0', -28), box('figure-box pending client-0', -8), box('figure-box lost', 12)],
  },
  {
    name: 'role or lease',
    classes: /^strip-block (?:role|conflict)/,
    description: 'for as long as the node has it',
    shapes: [block('strip-block role')],
  },
  {
    name: 'waiting',
    classes: /^strip-block waits/,
    description: 'paused, in doubt, or a timeout',
    shapes: [block('strip-block waits'), shape('hatch strip-block waits', hatching(36, 28, 7), -18, -14)],
  },
  {
    name: 'down',
    classes: /^strip-block down/,
    description: 'from the crash to the restart',
    shapes: [block('strip-block down')],
  },
  {
    name: 'partition',
    classes: /^(?:wall|bracket)/,
    description: 'a partition line, or a bracket across lifelines',
    shapes: [shape('lane', 'M-22 -14V14M22 -14V14'), shape('wall', 'M0 -14V14')],
  },
  {
    name: 'votes',
    classes: /^tick /,
    description: 'granted, missing, refused',
    shapes: [
      shape('tick granted', TICK_SHAPES.granted, -20),
      shape('tick-check', CHECK, -20),
      shape('tick missing', TICK_SHAPES.missing),
      shape('tick refused', TICK_SHAPES.refused, 20),
    ],
  },
  {
    name: 'clock or check',
    classes: /^(?:chip|dial|strip-card)/,
    description: 'a reading, or why a node rejects',
    shapes: [
      shape('chip recorded', roundedRect(26, 16), -28, -8),
      shape('dial', DIAL, -15, 0),
      shape('strip-card rejects', roundedRect(26, 16), 2, -8),
    ],
  },
  {
    name: 'result',
    classes: /^decisive/,
    description: '✕ for a failure, ✓ for a remedy',
    shapes: [
      shape('decisive remedy', RING, -17),
      shape('ring-plate remedy', roundedRect(30, 18, 4), -1, -9),
      shape('ring-sign remedy', RESULT_SIGNS.remedy, 14),
    ],
  },
  {
    name: 'in flight',
    classes: /^envelope/,
    description: 'sent, but not yet delivered',
    shapes: [shape('message sent client-0', 'M-26 -5L14 3'), shape('envelope client-0', ENVELOPE, 14, 3)],
  },
  {
    name: 'highlight',
    classes: /^highlight /,
    description: 'what the step’s text is about',
    shapes: [
      shape('highlight-edge along', 'M-22 -4L22 4'),
      shape('highlight', 'M-22 -4L22 4'),
      shape('message client-0', 'M-22 -4L22 4'),
    ],
  },
];

/** Returns the signs of a diagram whose shapes have these class attributes. */
export function signsIn(drawn: readonly string[]): readonly LegendSign[] {
  return SIGNS.filter(({ classes }) => drawn.some((each) => classes.test(each)));
}
