/** The schema of `panels`: a picture above the diagram, or in its place. */
import { faults } from './faults';
import { MAX_FRAMES } from './limits';
import { eventRule } from './rules';
import { boolean, duration, integer, list, name, number, optional, record, required, text } from './shape';
import type { ValueOf } from './shape';
import { MAX_UNTIL_US } from '../../kernel/api/spec';

const label = text(60);

const frame = record('a frame', {
  at: optional(eventRule, 'The event after which the panel is drawn. Default: the end of the run.'),
  figure: optional(integer(1, 8), 'The number of the panel, in the order of the side area. Default: 1.'),
  highlight: optional(list(label, 'a text', 1, 8), 'Colours the entries of a list or file that contain such a text.'),
  text: optional(text(200), 'The caption. Default: the description of the event.'),
});

const otherRun = record('a run', {
  title: required(label, 'What happens in this run.'),
  faults: required(faults, 'The faults of this run. They replace those of the scenario.'),
});
const runs = record('"runs"', {
  node: required(name('node'), 'The node whose observations are compared.'),
  title: required(label, 'What happens in the run of this scenario.'),
  others: required(list(otherRun, 'a run', 1, 3), 'The runs beside it.'),
});

const line = record(
  'a line',
  {
    label: required(label, 'The name of the line.'),
    field: optional(
      text(100),
      'A number in the state of the node, such as "queue.length". Names that end in "Us" are times.',
    ),
    gauge: optional(text(100), 'A number that the model computes from the state and the time, such as "phi".'),
    param: optional(text(100), 'A parameter of the model, drawn as a constant.'),
  },
  {
    exactlyOne: ['field', 'gauge', 'param'],
    check({ gauge, param }, { scope, error }) {
      if (gauge !== undefined && scope.model !== undefined && !Object.hasOwn(scope.model.gauges ?? {}, gauge))
        error('gauge', 'unknown-key', `${scope.model.id} has no gauge "${gauge}"`);
      if (param !== undefined && scope.model !== undefined && !Object.hasOwn(scope.model.params, param))
        error('param', 'unknown-key', `${scope.model.id} has no parameter "${param}"`);
    },
  },
);
const marks = record('a row of marks', {
  label: required(label, 'The name of the row.'),
  at: required(eventRule, 'The events to mark.'),
});
const chart = record('"chart"', {
  node: required(name('node'), 'The node whose state is drawn.'),
  lines: required(
    list(line, 'a line', 1, 5),
    'The numbers to draw. With both "max" and "maxTime", the times have their own plot.',
  ),
  max: optional(number(0, Number.MAX_SAFE_INTEGER), 'The top of the scale. Default: the greatest value.'),
  maxTime: optional(duration(1, MAX_UNTIL_US), 'The top of the scale, if the numbers are times.'),
  marks: optional(list(marks, 'a row of marks', 0, 6), 'Rows of events below the lines.'),
});

export const panels = record(
  '"panels"',
  {
    main: optional(boolean, 'Set to true to show the panels instead of the diagram, step by step.'),
    frames: optional(list(frame, 'a frame', 1, MAX_FRAMES), 'A panel of the protocol, at each of these events.'),
    runs: optional(runs, 'This run beside runs with other faults.'),
    chart: optional(chart, 'Numbers in the state of a node, over time.'),
  },
  { exactlyOne: ['frames', 'runs', 'chart'] },
);
export type PanelsValue = ValueOf<typeof panels>;
