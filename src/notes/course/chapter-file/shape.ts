/**
 * The keys of a chapter's file in media/chapters. A key that is added to `lessonFields` appears in `LESSONS`.
 *
 * The `introduction` states the situation. It may announce a fault, but not the result or the answer. Define each term
 * as `*term*`, in the note of the step where it first matters, and before the question uses it.
 *
 * A question about what happens next comes before the result, so it needs both `lastShown` and `deciding`. For a
 * question about a remedy, a cost or another run, omit both keys, and it is asked after the result. To ask such a
 * question at a later step, set only `lastShown`.
 *
 * *Test yourself* shows only the `introduction`, the picture at the question, and the question. They may use the
 * lesson's terms, but must not need a fact from a note, a side panel or an earlier lesson. It shuffles the choices,
 * unless the question has `ordered: true`. Set that for numbers and times, and for a choice that refers to the others.
 *
 * A reworded question keeps the readers' answers. For a different question, or for replaced or reordered choices,
 * increase its `revision`, which is 1 by default. For a question in the chapter notes, add
 * `{ see: ch8/PAGE#HEADING, number: 1, revision: 2 }` to the chapter's `noteQuestions`.
 */
import { COLOURS } from '../../../scenario/experiment';
import { eventRule } from '../../../scenario/schema/rules';
import {
  boolean,
  either,
  integer,
  list,
  choice as oneOf,
  optional,
  plain,
  plainObject,
  record,
  required,
  text,
} from '../../../scenario/schema/shape';
import type { CheckContext, RecordOf, Shape, ValueOf } from '../../../scenario/schema/shape';
import { valueAt } from '../../../scenario/parse/yaml-tree';

const MAX_ITEMS = 50;
const MAX_LABEL_CHARS = 40;
export const prose = text(1000, '\\S', 'a text that is not empty');

/** A wording becomes part of a regular expression. */
export const wording = text(1000, '^[^\\\\^.*+?()[\\]{}|]+$', 'words and commas');

const revision = integer(2, 1000);

/** The scenario parser checks the plain values, because their names depend on the lesson's model. */
export const wordsFields = {
  verdict: optional(
    record('a verdict', {
      text: required(prose, 'The cause and its effect.'),
      result: required(prose, 'The label of the result in the diagram.'),
      at: optional(plainObject, 'The event that shows the result. Default: the violation that explains the colour.'),
      highlight: required(plainObject, 'The cause.'),
    }),
    'The words of the run. Its warnings are generated.',
  ),
  colour: optional(oneOf('colour', COLOURS), 'Corrects the colour of the bar and of the track. Default: from the run.'),
  like: optional(prose, 'The bundled scenario whose verdict is borrowed.'),
  append: optional(boolean, 'Whether generated results follow the sentence. Default: only with "like".'),
  expect: required(list(plainObject, 'an expectation', 1, MAX_ITEMS), 'The result that the text promises.'),
};
export type WordsEntry = RecordOf<typeof wordsFields>;

const outcome = record(
  'an outcome',
  {
    when: required(
      either(plainObject, { map: plainObject, list: list(plainObject, 'ranges', 1, MAX_ITEMS) }),
      'A value or a range `A..B` by the label of a control. A list is a union.',
    ),
    ...wordsFields,
  },
  { exactlyOne: ['verdict', 'like'] },
);
export type OutcomeEntry = ValueOf<typeof outcome>;

/** In the order in which a stored change edits them: a section may refer to those before it. */
export const CHANGED_SECTIONS = [
  'until',
  'nodes',
  'params',
  'seed',
  'starts',
  'network',
  'clocks',
  'disks',
  'workload',
  'faults',
] as const;

export const change = record(
  'a change',
  Object.fromEntries([...CHANGED_SECTIONS, 'also'].map((key) => [key, optional(plain, 'As in a scenario.')])),
);

const experiment = record(
  'an experiment',
  {
    label: optional(text(MAX_LABEL_CHARS), 'The text of the button, and the name of the what-if.'),
    hint: optional(prose, 'How to make the change by hand in the editor.'),
    byHand: optional(plainObject, 'A range `A..B` by a key of the changed faults, in which the verdict stays true.'),
    controls: optional(plainObject, 'A value by the label of a control.'),
    change: optional(change, 'The keys of a file that extends the lesson.'),
    ...wordsFields,
  },
  { exactlyOne: ['controls', 'change'], check: (_, context) => checkExperiment(context) },
);
export type ExperimentEntry = ValueOf<typeof experiment>;

const choice = record('a choice', {
  text: required(prose, 'An outcome, without its reason.'),
  // `checkChoices` rejects `false`.
  right: optional(boolean as Shape<true>, 'Marks the outcome of the run.'),
  reason: required(prose, 'Why the choice is right or wrong.'),
  run: optional(experiment, 'The run that the choice describes, for “Show this run”.'),
});

const question = record(
  'a question',
  {
    revision: optional(revision, 'Increase it for a different question or other choices, to drop stored answers.'),
    title: required(prose, 'Replaces the title of the scenario until the answer.'),
    setup: required(prose, 'Replaces `about` until the answer.'),
    ask: required(prose, 'The question.'),
    choices: required(list(choice, 'a choice', 3, MAX_ITEMS), 'The outcomes, of which one is right.'),
    ordered: optional(boolean, 'The choices have a natural order, such as numbers, so a test does not shuffle them.'),
    lastShown: optional(eventRule, 'The last event that is shown with the question. Default: the result.'),
    highlight: optional(
      list(eventRule, 'an event', 1, 3),
      'The events that the setup describes. Default: the main event of the step.',
    ),
    deciding: optional(eventRule, 'The later event that decides the question. Omit it to ask after the result.'),
  },
  { check: (_, context) => checkQuestion(context) },
);

const lessonFields = {
  introduction: optional(
    prose,
    'The first step, in about 30 words: who exists, what is stored, and what the clients want.',
  ),
  question: optional(question, 'The prediction. It stays when a lesson leaves its path, because of stored progress.'),
  rule: optional(prose, 'The takeaway, which the last step shows first.'),
  practice: optional(prose, 'The advice. It continues the words “In practice,”.'),
  cost: optional(prose, 'The cost of following the advice.'),
  try: optional(prose, 'The task: what to find out with the controls or the buttons.'),
  taskNeedsState: optional(boolean, 'Only the figure shows the answer to the task, so a change opens the fold State.'),
};
export type Lesson = RecordOf<typeof lessonFields>;

export const scenarioEntry = record('a lesson', {
  name: optional(prose, 'The one name of the lesson. It starts the titles of the scenario and of the question.'),
  ...lessonFields,
  buttons: optional(list(experiment, 'a button', 1, 2), 'The experiments of the task.'),
  outcomes: optional(list(outcome, 'an outcome', 1, MAX_ITEMS), 'The words for the positions of the controls.'),
  replaces: optional(prose, 'The scenario whose progress, key points, figures and rank in searches it inherits.'),
  keyPoints: optional(list(wording, 'a key point', 1, MAX_ITEMS), 'What a text must say to explain the scenario.'),
  showsOneAspect: optional(boolean, 'The scenario comes first on its main topic, but shows only one aspect of it.'),
  repeatsPicture: optional(boolean, 'The scenario has the same picture as another, so the tree omits it.'),
});
export type ScenarioEntry = ValueOf<typeof scenarioEntry>;

export const REQUIRED_ON_PATH: readonly (keyof ScenarioEntry)[] = [
  'name',
  'introduction',
  'question',
  'rule',
  'practice',
  'cost',
];

const section = record('a section', {
  title: required(prose, 'The title in the table of contents.'),
  see: required(prose, 'The chapter notes, as `chapter/page` or `chapter/page#heading`.'),
  scenarios: required(list(prose, 'a scenario id', 1, MAX_ITEMS), 'The lessons in reading order.'),
});

const noteQuestion = record('a question of the chapter notes', {
  see: required(prose, 'Its section, as `chapter/page#heading`.'),
  number: required(integer(1, MAX_ITEMS), 'Its position among the questions of the section.'),
  revision: required(revision, 'Increase it when a different question takes this position.'),
});

export const chapterFile = record('a chapter', {
  path: required(list(section, 'a section', 1, MAX_ITEMS), 'The sections in reading order.'),
  scenarios: required(plainObject, 'A `scenarioEntry` by scenario id.'),
  noteQuestions: optional(list(noteQuestion, 'a question', 1, MAX_ITEMS), 'The replaced questions of the notes.'),
});

export type ChapterFile = ValueOf<typeof chapterFile>;

function checkExperiment(context: CheckContext): void {
  const has = (key: string): boolean => context.tree(key) !== undefined;
  if (has('verdict') && has('like')) context.error('like', 'too-many-keys', 'omit either "verdict" or "like"');
  if (has('change') && !has('label')) context.error('change', 'missing-key', 'a "change" needs a "label"');
  if (has('hint') && !has('byHand')) context.error('hint', 'missing-key', 'a "hint" needs "byHand"');
  if (has('byHand') && !has('verdict')) context.error('byHand', 'missing-key', '"byHand" needs a "verdict"');
  const words = ['verdict', 'like', 'append', 'colour'].find(has);
  if (!has('change') && words !== undefined)
    context.error(words, 'too-many-keys', `only an experiment with "change" has "${words}"`);
}

function checkQuestion(context: CheckContext): void {
  if (context.tree('deciding') !== undefined && context.tree('lastShown') === undefined)
    context.error('deciding', 'missing-key', 'a question with "deciding" needs "lastShown"');
  checkChoices(context);
}

/** Reads the tree, because the value omits a choice that has another mistake. */
function checkChoices(context: CheckContext): void {
  const choices = context.tree('choices');
  if (choices?.kind !== 'list') return;
  const marks = choices.items.flatMap((item) => valueAt(item, 'right') ?? []);
  const falseMarks = marks.filter((mark) => mark.kind === 'scalar' && mark.value === false);
  for (const mark of falseMarks) context.errorAt(mark, 'right-choice', 'omit "right" in a wrong choice');
  const count = marks.length - falseMarks.length;
  if (count !== 1)
    context.error('choices', 'right-choice', `exactly one choice must have "right: true", but ${count} have it`);
}
