import { expect, test } from 'vitest';
import { layOutSteps } from '../../src/formats/svg/steps';
import { MODELS } from '../../src/models/registry';
import { markdownBlocks } from '../../src/notes/markdown/note-blocks';
import { poseForVisit } from '../../src/notes/predictions/all';
import { pinNotes } from '../../src/notes/user/pins';
import { blocksHtml } from '../../src/player/html/blocks-html';
import { asChangedRun } from '../../src/scenario/changed-run';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import { unmatchedProblems } from '../../src/scenario/run/unmatched';
import { hashTrace } from '../../src/trace/hash';
import type { Highlight } from '../../src/trace/highlight';
import { sentenceOf } from '../../src/trace/lesson';
import { storyEvents } from '../../src/trace/story/story';
import { kindOf } from '../../src/trace/trace';
import { bundledFiles, idOf, isFlagship } from '../bundled';
import { catalogueSample } from '../sampling';

const BUNDLED = bundledFiles('.scenario.yaml');
const REPLY_LOST = BUNDLED.find(({ path }) => idOf(path) === 'reply-lost')!;
const VARIANT = 'faultline: 1\nextend: reply-lost.scenario.yaml\n';

function run(text: string, files = { ...REPLY_LOST.files, at: REPLY_LOST.files.at.replace('reply-lost', 'variant') }) {
  const parsed = parseScenario(text, MODELS, files);
  const scenario = parsed.scenario!;
  const { trace } = runScenario(scenario);
  const problems = [...parsed.problems, ...unmatchedProblems(text, scenario, trace)];
  return { scenario, trace, problems, notes: pinNotes(scenario, trace).notes };
}

/** The highlight is on line 7. */
function withHighlight(line: string): ReturnType<typeof run> {
  return run(`${VARIANT}notes:\n  - at: { kind: lose }\n    text: The reply is lost.\n    highlight:\n      ${line}\n`);
}

test('a note can highlight an earlier event, and the hash stays', () => {
  const { trace, notes, problems } = withHighlight('events: [{ kind: deliver, node: shop }]');
  expect(problems).toEqual([]);
  expect(notes[0]!.highlight!.events.map((event) => [kindOf(trace, event), trace.t[event]])).toEqual([
    ['deliver', 10_000],
  ]);
  expect(hashTrace(trace)).toBe(hashTrace(run(`${VARIANT}notes: []`).trace));
});

test.for([
  ['events: [{ kind: lose }, { kind: crash }]', 'no crash event'],
  ['events: [{ kind: violation }]', 'after its note'],
  ['values: [{ at: { kind: violation } }]', 'after its note'],
  ['votes: [{ at: { kind: quorum }, voters: [shop] }]', 'no quorum event'],
  ['events: [{ kind: send, node: shpo }]', 'shpo'],
] as const)('%s gets a warning with its line, and the default highlight', ([line, message]) => {
  const { problems, notes } = withHighlight(line);
  expect(problems).toMatchObject([{ severity: 'warning', line: 7, message: expect.stringContaining(message) }]);
  expect(notes[0]!.highlight).toBeUndefined();
});

test('the highlight of a verdict gets a warning only if the run shows that verdict', () => {
  const text = `${VARIANT}verdict:\n  text: alice pays twice.\n  highlight: { events: [{ kind: crash }] }\n`;
  const { problems, trace } = run(text);
  expect(problems).toMatchObject([{ severity: 'warning', line: 5 }]);
  expect(sentenceOf(trace)).not.toHaveProperty('highlight');
  expect(run(`${text}faults: []`).problems).toMatchObject([{ code: 'hidden-verdict' }]);
});

test('a phrase that the text lacks gets a warning', () => {
  expect(withHighlight('phrase: the request').problems).toMatchObject([{ severity: 'warning', line: 7 }]);
});

test('a changed run has no written highlight', () => {
  const countOf = ({ notes, trace }: ReturnType<typeof run>): number =>
    [...notes, sentenceOf(trace)].filter((each) => each?.highlight).length;
  const same = run(VARIANT);
  expect(countOf(same)).toBe(4);
  const changed = run(`${VARIANT}params: { timeout: 90ms }`);
  expect([countOf(changed), changed.problems]).toEqual([0, []]);
  expect(asChangedRun(same.scenario, 'seed 2').notes.filter(({ highlight }) => highlight)).toEqual([]);
});

test.for([
  ['1 < 2, so it loses', '1 < 2', '<p><mark>1 &#60; 2</mark>, so it loses</p>'],
  ['It sets `x` to 1 again', 'sets `x` to 1', '<p>It <mark>sets <code>x</code> to 1</mark> again</p>'],
  ['A *lease* expires', 'lease expires', '<p>A <mark><em>lease</em> expires</mark></p>'],
] as const)('marks a phrase in “%s”', ([text, phrase, html]) => {
  expect(blocksHtml(markdownBlocks(text, phrase)!)).toBe(html);
});

/** Returns a highlight for each mark. */
function singleMarks({ events, votes = [], values = [] }: Highlight): Highlight[] {
  return [
    ...events.map((event) => ({ events: [event] })),
    ...votes.flatMap(({ event, voters }) =>
      voters.map((voter) => ({ events: [], votes: [{ event, voters: [voter] }] })),
    ),
    ...values.map((value) => ({ events: [], values: [value] })),
  ];
}

const withHighlights = BUNDLED.filter(({ text }) => /^ +phrase:/m.test(text));

test.for(catalogueSample(withHighlights, isFlagship))('$path draws each mark of its highlights', (file) => {
  const { trace, notes, problems } = run(file.text, file.files);
  expect(problems).toEqual([]);
  const events = storyEvents(
    trace,
    notes.map(({ event }) => event),
  );
  const picture = layOutSteps(trace, { events }, 640);
  const question = poseForVisit(idOf(file.path), trace);
  const texts = [
    ...notes,
    { event: question?.lastShown ?? 0, highlight: question?.highlight },
    { event: trace.length - 1, highlight: sentenceOf(trace)?.highlight },
  ];
  const missing = texts.flatMap(({ event, highlight }) =>
    singleMarks(highlight ?? { events: [] }).filter((mark) => {
      // Without a current event, there is no default highlight.
      const svg = picture.draw(picture.stepOf(event), { ...mark, current: trace.length });
      return !/data-highlighted="\d/.test(svg);
    }),
  );
  expect(missing).toEqual([]);
});
