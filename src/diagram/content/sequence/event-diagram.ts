/** Builds the sequence diagram that has a row for each selected event. The player bundles only this kind. */
import { truncatedLine } from '../../../base/wording/text';
import type { Trace } from '../../../trace/trace';
import type { Scene } from '../../scene/scene';
import { hiddenFutureAfter, isFutureHidden } from '../../scene/viewpoint';
import { nodesAt } from '../../structure/lane-list';
import { prefixOf } from '../../structure/part';
import { headFacts, stillTime } from '../heads/head-facts';
import { sceneOf } from '../scene-of';
import { nodesIn } from '../text-frame';
import type { TextFrame } from '../text-frame';
import { clockTextOf } from './clocks';
import { contentOf } from './content';
import { frameOf } from './frame';
import { withSpanFacts } from './messages/span-lines';
import { plainName } from './plain-text';
import type { Head, SequenceDiagram } from './rows';
import { selectEvents } from './selection';
import type { SequencePart } from './selection';
import { withBrokerLanes } from './spans/broker-lanes';
import type { SpanContent } from './spans/broker-lanes';
import { partyHeads } from './spans/party-lanes';
import { isLine } from './statements';
import type { SequenceContent } from './statements';
import { blocksOf } from './view/linked-rows';
import { operationBars } from './view/operations';
import { bandsOf, barsOf, wallRanges } from './view/row-ranges';
import { wallsOf } from './view/sign-notes';
import { resultOf } from './view/signs';
import { countsOf, ringedListsOf, rowsOf } from './view/view-rows';
import type { RowFacts } from './view/view-rows';
import { alignedWith, mergedLinesOf, wholeStoryOf } from './view/whole-story';
import type { WholeRun } from './view/whole-story';
import { withAuthoredNames } from './authored-names';
import { isSeededRun } from '../../../trace/origin';

/** Max number of events in one picture. */
const MAX_SEQUENCE_EVENTS = 2_000;
/** The label of an author's box is the subtitle of each of its participants. */
const MAX_BOX_CHARS = 24;
/** The icons for the shapes of an author's participants. */
const SHAPE_ICONS = new Map<string | undefined, Head['icon']>([
  ['actor', 'person'],
  ['database', 'database'],
  ['queue', 'queue'],
]);

interface PastPart extends SequencePart {
  /** The first hidden event. */
  readonly hiddenFrom: number;
  readonly showsResult?: boolean | undefined;
  /** The visible events of the whole story, for which the rows are laid out. */
  readonly wholeEvents?: ArrayLike<number> | undefined;
}

/** `wholeRun` is set if the scene ends at a hidden future. */
export function diagramOfEvents(scene: Scene, options: SequencePart, wholeRun?: WholeRun): SequenceDiagram {
  const { clock, story = false } = options;
  const { calls, countFor, excerpt } = selectEvents(scene, options);
  const { drawn, hasStart, part } = excerpt(countFor(MAX_SEQUENCE_EVENTS));
  const whole = wholeRun && wholeStoryOf(wholeRun, options);
  const frame = frameOf(scene, drawn, options, whole?.frame.lanes);
  const clockText = clock && story && hasStart ? clockTextOf(frame, clock) : undefined;
  const walls = whole?.walls ?? wallsOf(frame);
  const own = contentOf(frame, story, undefined, clockText, {
    walls,
    splitSends: whole?.splitSends,
    slopedSends: whole?.slopedSends,
    whole: whole?.frame,
  });
  const aligned = whole ? alignedWith(whole, own) : own;
  const spans = calls && withBrokerLanes(frame, calls.explanation, withSpanFacts(aligned, scene.columns, calls));
  const content = spans ?? aligned;
  const facts: RowFacts = {
    walls,
    counts: countsOf(whole?.frame ?? frame),
    run: wholeRun?.scene ?? scene,
    ringedLists: ringedListsOf(whole?.content ?? content),
  };
  const { statements } = content;
  const wholeRows = whole && rowsOf(whole.frame, whole.content, facts);
  const rows = rowsOf(
    spans ? { ...frame, lanes: { count: spans.parties.length } } : frame,
    content,
    facts,
    wholeRows && { rows: wholeRows, indices: mergedLinesOf(content, whole).indices },
  );
  return {
    heads: spans ? partyHeads(spans.parties) : headsOf(frame, whole?.content ?? content, facts.run),
    hasPresentHeads: isSeededRun(scene.info.header) && scene.info.comparison === undefined,
    rows,
    whole: wholeRows,
    isOpenEnded: whole === undefined && isFutureHidden(scene.seenBy),
    bars: [...barsOf(statements), ...operationBars(frame, statements), ...dashedBarsOf(content)],
    blocks: blocksOf(rows),
    bands: bandsOf(statements),
    walls: wallRanges(frame, statements.filter(isLine), walls),
    result: resultOf(frame, content),
    omission: part && `The run is too large for one picture, so this diagram has ${part.text}`,
  };
}

/** The past is drawn from a trace without the hidden events, so that no fate or duration can reveal them. */
export function* sequenceBefore(trace: Trace, scene: Scene, options: PastPart): Generator<undefined, SequenceDiagram> {
  const { folds = [], hiddenFrom, showsResult, wholeEvents = [] } = options;
  const past: Scene = {
    ...(yield* sceneOf(prefixOf(trace, hiddenFrom))),
    seenBy: hiddenFutureAfter(hiddenFrom - 1),
    sentence: showsResult === true ? scene.sentence : undefined,
  };
  const part: SequencePart = {
    ...options,
    ...(options.events && { events: Array.from(options.events).filter((event) => event < hiddenFrom) }),
    folds: folds.filter(({ to }) => to <= hiddenFrom),
  };
  return diagramOfEvents(past, part, { scene, events: wholeEvents, folds });
}

function dashedBarsOf(content: SequenceContent | SpanContent): SequenceDiagram['bars'] {
  return 'dashedBars' in content ? content.dashedBars : [];
}

function headsOf(frame: TextFrame, content: SequenceContent, run: Scene): Head[] {
  const heads = withAuthoredNames(frame, content.heads);
  return nodesIn(frame).map((node, lane) => {
    const { colour, icon: ownIcon } = headFacts(run, node, stillTime(frame));
    const icon = SHAPE_ICONS.get(run.authoredParticipants?.[node]?.shape) ?? ownIcon;
    const lines = heads[lane]!.map(plainName);
    const name = run.authoredLines === undefined ? lines.slice(0, 1) : lines;
    const box = run.authoredParticipants?.[node]?.box?.label ?? '';
    const subtitles = box === '' ? lines.slice(name.length) : [truncatedLine(box, MAX_BOX_CHARS)];
    return { colour, icon, name, subtitles, nodes: nodesAt(frame.lanes, lane) };
  });
}
