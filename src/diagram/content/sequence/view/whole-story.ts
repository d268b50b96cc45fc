/**
 * Keeps the picture in place while the future is hidden. The layout is that of the whole story at every step.
 * The view shows only the lines of the past, with the texts that they have so far.
 */
import type { TextFrame } from '../../text-frame';
import type { Scene } from '../../../scene/scene';
import { clockTextOf } from '../clocks';
import type { ClockChoice } from '../clocks';
import { contentOf } from '../content';
import { frameOf } from '../frame';
import type { FoldedPart } from '../frame';
import { wallsOf } from './sign-notes';
import type { Walls } from './sign-notes';
import { isLine } from '../statements';
import type { Arrow, Note, SequenceContent, Statement } from '../statements';

type Line = Arrow | Note;

export interface WholeRun {
  readonly scene: Scene;
  /** The visible events, or none if they are too many. */
  readonly events: ArrayLike<number>;
  readonly folds?: FoldedPart['folds'];
}

export interface WholeStory {
  readonly frame: TextFrame;
  readonly content: SequenceContent;
  readonly walls: Walls;
  /** The sends that have a note. A note that appeared later would move the rows below it. */
  readonly splitSends: ReadonlySet<number>;
  readonly slopedSends: ReadonlySet<number>;
}

interface ViewOptions extends FoldedPart {
  readonly story?: boolean;
  readonly clock?: ClockChoice;
}

/** All steps of a run have the same whole story, so the last one is cached. */
const lastStories = new WeakMap<Scene['columns'], { readonly key: string; readonly story: WholeStory }>();

/** Returns undefined if the story is too large. */
export function wholeStoryOf(run: WholeRun, options: ViewOptions): WholeStory | undefined {
  const { events, folds, scene } = run;
  if (options.story !== true || events.length === 0) return undefined;
  const { clock, hiddenLanes, laneOrder, laneOwners } = options;
  const { columns, info, sentence } = scene;
  const lanes = [hiddenLanes, laneOrder, laneOwners];
  const key = JSON.stringify([columns.length, info.isPaired, sentence, events, folds, clock?.kind, lanes]);
  if (lastStories.get(columns)?.key !== key) lastStories.set(columns, { key, story: buildStory(run, options) });
  return lastStories.get(columns)!.story;
}

function buildStory({ scene, events, folds = [] }: WholeRun, options: ViewOptions): WholeStory {
  const frame = frameOf(scene, Array.from(events), { ...options, folds });
  const walls = wallsOf(frame);
  const content = contentOf(frame, true, undefined, options.clock && clockTextOf(frame, options.clock), { walls });
  const splitSends = new Set(
    content.statements.flatMap((line) => (line.is === 'note' && line.isSend ? line.events : [])),
  );
  const slopedSends = new Set(
    content.statements.flatMap((line) => (line.is === 'arrow' && line.isSloped ? line.send! : [])),
  );
  return { frame, content, walls, splitSends, slopedSends };
}

export function alignedWith(whole: WholeStory, past: SequenceContent): SequenceContent {
  return inOrderOf(whole, withRingOf(whole, past));
}

/** By itself, the past could ring another line of the same mark, such as a response that is still in flight. */
function withRingOf(whole: WholeStory, past: SequenceContent): SequenceContent {
  const { ring } = whole.content;
  if (past.ring === undefined || ring === undefined) return past;
  const isLabel = (statement: Statement): boolean => statement.is === 'note' && statement.isResult === true;
  const statements = past.statements.map((each) => (isLabel(each) ? (ring.lines.find(isLabel) ?? each) : each));
  const { indices, lines: mergedLines } = mergedLinesOf(past, whole);
  const shown = statements.filter(isLine);
  const lines = ring.lines.flatMap((line) => shown[indices.indexOf(mergedLines.indexOf(line))] ?? []);
  return lines.every(isLabel) ? past : { ...past, statements, ring: { ...ring, lines } };
}

/** Gives the past the order of the whole story, and omits the notes that a later step would remove. */
function inOrderOf(whole: WholeStory, past: SequenceContent): SequenceContent {
  const { indices } = mergedLinesOf(past, whole);
  const wholeCount = whole.content.statements.filter(isLine).length;
  const lines = past.statements.filter(isLine);
  const isInFlight = (line: Line): boolean => line.is === 'arrow' && line.fate === 'unknown';
  const lastFinished = Math.max(...indices.filter((index, k) => index < wholeCount && !isInFlight(lines[k]!)));
  const ranked: { readonly statement: Statement; readonly rank: number }[] = [];
  // The messages in flight below all finished lines keep their order, which reveals nothing about their arrivals.
  const rankOf = (k: number): number => {
    if (k < 0) return -1;
    return indices[k]! >= wholeCount ? rankOf(k - 1) : Math.min(indices[k]!, Math.max(0, lastFinished + 1));
  };
  let next = 0;
  for (const statement of past.statements) {
    if (isLine(statement)) {
      // A message of an unfinished loop has no line in the whole story.
      const hasEnded = statement.is === 'arrow' && !isInFlight(statement);
      const isKept = indices[next]! < wholeCount || hasEnded || past.ring?.lines.includes(statement);
      if (isKept === true) ranked.push({ statement, rank: rankOf(next) });
      next++;
    } else {
      // A background opens with the next line. Any other edge follows the previous line.
      const rank = next === lines.length ? wholeCount : rankOf(statement.is === 'open' ? next : next - 1);
      ranked.push({ statement, rank });
    }
  }
  return { ...past, statements: ranked.sort((a, b) => a.rank - b.rank).map(({ statement }) => statement) };
}

/** Returns the lines of the whole story and those that only the past has, and the index of each shown line among them. */
export function mergedLinesOf(
  shown: SequenceContent,
  whole: WholeStory | undefined,
): { readonly lines: readonly Line[]; readonly indices: readonly number[] } {
  const lines = whole?.content.statements.filter(isLine) ?? [];
  const unusedKeys = lines.map(keyOf);
  const indices = shown.statements.filter(isLine).map((line) => {
    const index = unusedKeys.indexOf(keyOf(line));
    if (index < 0) return lines.push(line) - 1;
    unusedKeys[index] = '';
    return index;
  });
  return { lines, indices };
}

/** A key is the same at every step, although the text and the fate of its line may change. */
function keyOf(line: Line): string {
  if (line.is === 'arrow') return [line.is, line.send, line.from, line.to, line.loop].join();
  if (line.isResult === true) return `result ${line.loop}`;
  if (line.sign?.is === 'edge') return `${line.sign.id} ${line.sign.side}`;
  if (line.sign?.is === 'departure') return `departure ${line.sign.event}`;
  return [line.is, line.lane, line.at, line.isSend, line.sign?.is, line.loop].join();
}
