/** Collects the statements of a sequence diagram, from top to bottom. */
import { backgroundOf } from '../colours/background';
import { wholePeriodsOf } from '../periods';
import { storyRange } from '../range';
import { ringedEvent } from '../result/ring-event';
import { nodesIn } from '../text-frame';
import type { TextFrame } from '../text-frame';
import { hasTime, isTimed } from '../../scene/scene';
import { nodeAt } from '../../structure/lane-list';
import { titleOf } from '../../../trace/trace';
import { messageLines } from './messages/arrows';
import { authoredStatements } from './authored-statements';
import type { ClockText } from './clocks';
import type { Entry, RunFacts } from './order/constraints';
import { barEdges, outageEdges, partitionEdges } from './order/edges';
import { withEffectOrder } from './messages/effect-order';
import { factsOf } from './notes/facts';
import { withSeparateForms } from './notes/forms';
import { headsOf } from './heads';
import { laneNotes } from './notes/lane-notes';
import { sentenceNote, withPinnedNotes } from './notes/margin-notes';
import type { PinnedText } from './notes/margin-notes';
import { messageEntry } from './order/message-entries';
import { sortEntries } from './order/order';
import { withReminders } from './outages';
import { NO_EVENT } from './order/places';
import { withResultLabel } from './view/result-label';
import { networkNotes, waitNotes } from './notes/shared-notes';
import { withSigns } from './view/sign-notes';
import type { Walls } from './view/sign-notes';
import { statementsOf } from './order/split-messages';
import { blockEdges, blockPeriods } from './order/block-edges';
import { sortWithSlopes } from './order/slopes';
import { ringOf } from './ring';
import { withAdjacentBroadcasts } from './view/broadcasts';
import { pointEntries } from './view/operations';
import { withMergedFlushes, withoutRepeatedNames } from './view/repeated-lists';
import type { SequenceContent, Statement } from './statements';

interface ViewFacts extends Pick<RunFacts, 'splitSends'> {
  /** Set if the view draws signs. */
  readonly walls?: Walls | undefined;
  /** The frame of the whole story, if the future is hidden. */
  readonly whole?: TextFrame | undefined;
  /** The messages that slope in that story. */
  readonly slopedSends?: ReadonlySet<number> | undefined;
}

type Body = Pick<SequenceContent, 'statements' | 'background'>;

/** An export passes `notes`, and also gets the title and the sentence. A view shows all three outside the diagram. */
export function contentOf(
  frame: TextFrame,
  isStory: boolean,
  notes?: readonly PinnedText[],
  clockText?: ClockText,
  view: ViewFacts = {},
): SequenceContent {
  const heads = headsOf(frame);
  if (frame.events.length === 0 || heads.length === 0) return { title: '', heads, statements: [], ring: undefined };
  const derivedBody = (): Body => {
    const entries = entriesOf(frame, isStory, clockText, view);
    return view.walls === undefined
      ? { statements: exportedStatements(frame, entries) }
      : viewBody(frame, entries, view.walls, view);
  };
  const authored = authoredBody(frame, notes !== undefined, view.walls);
  const body = authored ?? derivedBody();
  const { statements } = body;
  const ring = ringOf(frame, statements, view.walls !== undefined);
  const content = { ...body, title: '', heads, ring };
  // An author's verdict is one of the notes.
  if (notes === undefined) return authored === undefined ? withResultLabel(frame, content) : content;
  const sentence = authored === undefined ? sentenceNote(frame, isStory) : [];
  const annotated = withPinnedNotes(frame, withReminders(statements), notes);
  return { title: titleOf({ header: frame.scene.info.header }), heads, statements: [...annotated, ...sentence], ring };
}

function authoredBody(frame: TextFrame, isExport: boolean, walls: Walls | undefined): Body | undefined {
  const statements = authoredStatements(frame, isExport, walls !== undefined);
  return statements && { statements: walls?.size ? withSigns(frame, statements, walls) : statements };
}

function exportedStatements(frame: TextFrame, entries: readonly Entry[]): readonly Statement[] {
  const statements = statementsOf(frame, sortEntries(entries, runFactsOf(frame)));
  return withEffectOrder(frame, withSeparateForms(statements));
}

function viewBody(frame: TextFrame, entries: readonly Entry[], walls: Walls, view: ViewFacts): Body {
  const { scene } = frame;
  const facts = { ...runFactsOf(frame), splitSends: view.splitSends };
  const background = backgroundOf(frame, [], storedEvents(frame, entries));
  // The calls of a span trace are nested in bars, which a slope would cross.
  const selectsSlopes = view.slopedSends === undefined && scene.explanation === undefined;
  const { rows, slopedSends } = selectsSlopes
    ? sortWithSlopes(frame, entries, facts, background)
    : { rows: sortEntries(entries, facts), slopedSends: view.slopedSends };
  const signed = withSigns(frame, statementsOf(frame, rows, slopedSends), walls);
  const merged = withMergedFlushes(withAdjacentBroadcasts(scene, signed), ringedEvent(view.whole ?? frame));
  return { background, statements: withEffectOrder(frame, isUserCode(frame) ? merged : withoutRepeatedNames(merged)) };
}

/** Returns the events that store a value or start a lasting state. */
function storedEvents({ from }: TextFrame, entries: readonly Entry[]): number[] {
  return entries
    .flatMap(({ statement }) => (statement.is === 'note' ? (statement.valueEvent ?? []) : []))
    .filter((event) => event >= from);
}

function entriesOf(
  frame: TextFrame,
  isStory: boolean,
  clockText: ClockText | undefined,
  { walls, whole = frame }: ViewFacts,
): Entry[] {
  const isInView = walls !== undefined;
  const range = storyRange(frame.axis);
  const periods = nodesIn(frame).flatMap((node) => wholePeriodsOf(frame.scene, range, node));
  const blocks = isInView ? blockPeriods(periods) : undefined;
  const messages = messageLines(frame, whole, clockText);
  const notes = [
    ...laneNotes(frame, factsOf({ frame, range, periods, blocks, messages, isStory, clockText, whole }), isInView),
    ...(blocks === undefined ? [] : blockEdges(frame, range, periods, blocks)),
  ];
  const noted = new Set(notes.flatMap(({ statement }) => statement.events));
  // Mermaid has no blocks, so an export shows its periods as bars and backgrounds.
  const exported = isInView ? [] : periods;
  return [
    ...messages.map((line) => messageEntry(frame, line, noted)),
    ...notes,
    ...networkNotes(frame),
    ...(isStory ? waitNotes(frame, periods) : []),
    ...(isStory && isInView ? pointEntries(frame) : []),
    ...barEdges(frame, exported),
    ...partitionEdges(frame),
    ...outageEdges(frame, exported),
  ];
}

function runFactsOf(frame: TextFrame): RunFacts {
  const { lanes, scene } = frame;
  return {
    // User code has no notes that say where a delay starts.
    splitsDelays: isUserCode(frame),
    isClientLane: (lane) => scene.columns.nodes[nodeAt(lanes, lane)]!.role === 'client',
    isTimed: ({ place: { event } }) => isTimed(scene) && (event === NO_EVENT || hasTime(scene, event)),
  };
}

function isUserCode({ scene }: TextFrame): boolean {
  return scene.info.header.show?.labelsOperations === true;
}
