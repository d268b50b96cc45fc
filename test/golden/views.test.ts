/**
 * Golden files for the views beside the story: timelines, panels, comparisons, single steps, vote counts and the
 * overlay of the current event. After an intended change, run `npm run golden` and read the diff against the run.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { drawCausalLinks, veilFutureMarks } from '../../src/diagram/draw/focus';
import { drawHighlight } from '../../src/diagram/draw/highlight';
import { drawWindow } from '../../src/diagram/draw/window';
import type { Layers } from '../../src/diagram/frame/frame';
import { layOutPage } from '../../src/formats/svg/page';
import { createStringLayer } from '../../src/formats/svg/string-layer';
import { LAYERS } from '../../src/formats/svg/write';
import { eventCaption } from '../../src/trace/labels/caption';
import { describeQuorumRow } from '../../src/trace/quorums/quorum-changes';
import { QUORUM_ROW_KINDS, createQuorumRows } from '../../src/trace/quorums/quorum-rows';
import { kindOf, nodeOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { bundledFiles, idOf, root } from '../bundled';
import { faultline, installProgram } from '../cli/program';
import { recordedLogStory, scenarioStory } from '../diagram/defects/stories';
import { goldenFolder } from './golden-folder';
import { svgOutline } from './svg-outline';
import { eventHighlight } from '../../src/trace/highlight';
import { writeSvg } from '../writers';

const SPANS = [
  'recorded/checkout-timeout.otlp.jsonl.gz',
  'recorded/history-n-plus-one.otlp.jsonl.gz',
  'recorded/server-dies.otlp.jsonl.gz',
  'spans/batch.otlp.jsonl',
  'spans/failures.otlp.json',
  'spans/gap.otlp.json',
];

const traceOf = (id: string) =>
  scenarioStory(bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!).trace;
const eventsOf = (trace: Trace) => Array.from({ length: trace.length }, (_, event) => event);

async function outputOf(...args: string[]): Promise<string> {
  const { status, out, err } = await faultline(...args);
  expect(status, err).toBeLessThan(2);
  return args.includes('svg') ? svgOutline(out) : out;
}

async function timelineOf(fixture: string): Promise<string> {
  const path = join(root, 'test/fixtures', fixture);
  return `${await outputOf('explain', path)}\n${await outputOf('convert', path, '--to', 'svg')}`;
}

function votesOf(trace: Trace): string {
  const rowAt = createQuorumRows(trace);
  const lines = eventsOf(trace).map((event) => {
    const row = QUORUM_ROW_KINDS.includes(kindOf(trace, event)) ? rowAt(event) : undefined;
    if (row === undefined) return '';
    const facts = [row.state, row.text, row.isObserved && 'observed', row.isRepeated && 'repeated'].filter(Boolean);
    return `#${event} ${nodeOf(trace, event)}, round #${row.round}: ${facts.join(', ')}. ${describeQuorumRow(row)}\n`;
  });
  return lines.join('');
}

/** Lists the overlay of each event in the view All events. */
function overlaysOf(trace: Trace, spacing: 'even' | 'scale'): string {
  const { window } = runToEnd(layOutPage(trace, { spacing }));
  const causes = [...trace.cause.subarray(0, trace.length)];
  const columns = {
    ...window.scene.columns,
    firstEffect: (event: number) => causes.indexOf(event),
    nextEffect: (event: number) => causes.indexOf(causes[event]!, event + 1),
  };
  const layer = createStringLayer(false);
  const layers = Object.fromEntries(LAYERS.map((name) => [name, layer])) as unknown as Layers;
  const surfaces = { layers, grid: layer, times: layer, ghosts: layer, changes: layer };
  const { frame } = drawWindow(surfaces, { ...window, scene: { ...window.scene, columns } });
  const lines = eventsOf(trace).map((event) => {
    layer.begin();
    drawHighlight(layer, frame, eventHighlight(event));
    drawCausalLinks(layer, frame, event);
    veilFutureMarks(layer, frame, event);
    return `#${event} ${eventCaption(trace, event)}: ${svgOutline([...layer.svg()].join(''))}`;
  });
  return lines.join('');
}

const VIEWS: Record<string, () => string | Promise<string>> = {
  ...Object.fromEntries(SPANS.map((fixture) => [`timeline-${fixture.split(/[/.]/)[1]}`, () => timelineOf(fixture)])),
  'panels-cannot-tell-apart': () => outputOf('run', 'cannot-tell-apart', '--story', '--format', 'svg'),
  'everything-lease-pause-fenced': () => outputOf('run', 'lease-pause-fenced', '--format', 'svg'),
  'rightward-cap-refuse': () => svgOutline([...writeSvg(traceOf('cap-refuse'), { timeDirection: 'right' })].join('')),
  'diff-remedy': () => outputOf('diff', 'reply-lost', 'reply-lost-with-key'),
  'diff-fault': () => outputOf('diff', 'two-generals', 'two-generals-all-arrive'),
  'step-reply-lost': () => outputOf('explain', 'reply-lost', '--step', '7'),
  'step-raft-election': () => outputOf('explain', 'raft-election', '--step', '6'),
  'votes-paxos-duel': () => votesOf(traceOf('paxos-duel')),
  'votes-cap-refuse': () => votesOf(traceOf('cap-refuse')),
  'votes-commit-in-doubt': () => votesOf(traceOf('commit-in-doubt')),
  'votes-kafka': () => votesOf(traceOf('kafka-isr-shrinks-and-grows')),
  'votes-valkey-crash': () => votesOf(recordedLogStory('valkey-crash').trace),
  'overlays-even': () => overlaysOf(traceOf('reply-lost'), 'even'),
  'overlays-to-scale': () => overlaysOf(traceOf('reply-lost'), 'scale'),
};

const { expectGolden, expectNoOtherFiles } = goldenFolder('views');

installProgram();

test.each(Object.entries(VIEWS))('%s matches its golden file', async (id, view) => {
  expectGolden(id, await view());
});

test('every golden file has a view', () => {
  expectNoOtherFiles(Object.keys(VIEWS));
});
