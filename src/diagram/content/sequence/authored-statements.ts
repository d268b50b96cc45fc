/** The statements of a Mermaid or PlantUML file, in its author's order and with its texts, styles and blocks. */
import type { TextFrame } from '../text-frame';
import { laneIndexOf } from '../../structure/lane-list';
import { positionOf } from '../../structure/positions';
import { branchesOf, endsOf, isWaiting } from '../../../trace/authored';
import type { AuthoredBranch, AuthoredLine } from '../../../trace/authored';
import { KIND, labelOf } from '../../../trace/trace';
import { endOfBlock, hasSlope, signStatements } from './authored-signs';
import type { Arrow, BlockEdge, Note, Statement } from './statements';

type Edge = 'start' | 'divider' | 'end';
/** `line` is the adjacent line inside the branch. */
type EdgeWriter = (branch: AuthoredBranch, edge: Edge, line: AuthoredLine) => BlockEdge | Note;

/** The blocks for which Mermaid has a frame. */
const FRAMED: ReadonlySet<string> = new Set(['alt', 'opt', 'loop', 'par', 'critical', 'break']);
/** A zero-width space. Without a text, Mermaid draws an arrow directly below the previous one. */
const BLANK_LABEL = '\u200b';
const WAITS = '(waits until the pause ends)';
const DIVIDERS: ReadonlyMap<string, string> = new Map([
  ['alt', 'else'],
  ['par', 'and'],
  ['critical', 'option'],
]);

/** Returns undefined for another format, and if folds or a perspective change the lines. Mermaid has no signs. */
export function authoredStatements(frame: TextFrame, isExport: boolean, hasSigns: boolean): Statement[] | undefined {
  const { scene, axis, lanes, events } = frame;
  const { authoredLines, columns } = scene;
  if (authoredLines === undefined || scene.seenBy !== undefined) return undefined;
  if (events.some((event) => axis.foldOf?.(event) !== undefined)) return undefined;
  const byEvent = new Map(authoredLines.map((line) => [line.event, line]));
  const statements: Statement[] = [];
  /** The lane of each open activation. */
  const active = new Map<number, number>();
  const ended = new Set(events.filter((event) => columns.kind[event] === KIND.end).map((end) => columns.cause[end]));
  /** The activations with a bar of their own. Those without an end share one, because they would accumulate. */
  const nested = new Set<number>();
  const edgeOf: EdgeWriter = isExport ? exportedEdges(frame) : viewEdge;
  let previous: AuthoredLine | undefined;
  for (const event of events) {
    const lane = laneIndexOf(lanes, columns.node[event]!);
    const line = byEvent.get(event);
    if (line !== undefined) {
      addDestructions(line, line.destroyedBefore);
      const written = statementOf(frame, line, lane, isExport);
      for (const statement of hasSigns ? signed(frame, line, written, isExport) : [written]) add(line, statement);
      addDestructions(line, line.destroyedAfter);
    } else if (hasSigns && isImpliedEnd(event)) statements.push(endOfBlock(frame, event));
    else if (columns.kind[event] === KIND.begin) {
      if (ended.has(event) && [...active.values()].includes(lane)) nested.add(event);
      active.set(event, lane);
      statements.push({ is: 'activate', lane, isNested: nested.has(event) });
    } else if (columns.kind[event] === KIND.end && active.delete(columns.cause[event]!))
      statements.push({ is: 'deactivate', lane, isNested: nested.has(columns.cause[event]!) });
  }
  const unfinished = [...active.values()].map((lane): Statement => ({ is: 'deactivate', lane }));
  return [...statements, ...blockEdges(previous, undefined, edgeOf), ...unfinished];

  /** An outage with a duration needs no note at its end. */
  function isImpliedEnd(event: number): boolean {
    const isEnd = columns.kind[event] === KIND.restart || columns.kind[event] === KIND.resume;
    return isEnd && previous !== undefined && event >= previous.event + (previous.signCount ?? 1);
  }

  function add(line: AuthoredLine, statement: Statement): void {
    statements.push(...blockEdges(previous, line, edgeOf), statement);
    previous = line;
  }

  /** A destruction has the event of its line, so one step highlights both. */
  function addDestructions(line: AuthoredLine, destructions: AuthoredLine['destroyedAfter'] = []): void {
    const common = { at: positionOf(axis, line.event), events: [line.event], paragraphs: ['destroyed'] };
    for (const { node, branch } of destructions) {
      const lane = laneIndexOf(lanes, node);
      if (lane >= 0) add({ ...line, branch }, { ...common, is: 'note', lane, destroyed: [lane] });
    }
  }
}

function signed(frame: TextFrame, line: AuthoredLine, written: Arrow | Note, isExport: boolean): Statement[] {
  if (written.is === 'note') return signStatements(frame, line, written);
  const [send] = endsOf(frame.scene.columns, line);
  if (!isExport && isWaiting(frame.scene.columns, line))
    return [{ ...written, events: [send], paragraphs: [...written.paragraphs, WAITS] }];
  return [send !== line.event && hasSlope(frame, send) ? { ...written, send, isSloped: true } : written];
}

function statementOf(
  { scene: { columns }, axis, lanes }: TextFrame,
  line: AuthoredLine,
  lane: number,
  isExport: boolean,
): Arrow | Note {
  const { event, arrow, side } = line;
  const placeholder = isExport || arrow === undefined ? labelOf(columns, event) : BLANK_LABEL;
  const paragraphs = line.paragraphs.length > 0 ? line.paragraphs : [placeholder];
  const events = Array.from({ length: line.signCount ?? 1 }, (_, k) => event + k);
  const common = {
    at: positionOf(axis, event),
    events,
    paragraphs,
    ...(isExport && line.step && { stepText: line.step.text }),
  };
  if (arrow === undefined) {
    const ends = (line.nodes ?? []).map((node) => laneIndexOf(lanes, node)).filter((each) => each >= 0);
    const [first, last] = ends.length === 0 ? [lane, lane] : [Math.min(...ends), Math.max(...ends)];
    const hasValue = line.valueTexts !== undefined || line.signs?.some(({ is }) => is === 'store') === true;
    return {
      ...common,
      ...(isExport && hasValue && { keepsLines: true }),
      is: 'note',
      lane: first,
      ...(last > first ? { lastLane: last } : { side }),
    };
  }
  const [send, arrival] = endsOf(columns, line);
  const from = laneIndexOf(lanes, columns.node[send]!);
  const receiver = line.receiver ?? columns.node[arrival]!;
  const to = laneIndexOf(lanes, receiver);
  const nameOf = (node: number): string => columns.nodes[node]!.id;
  if (to < 0) return { ...common, is: 'note', lane, paragraphs: [...paragraphs, `→ ${nameOf(receiver)}`] };
  if (from < 0) return { ...common, is: 'note', lane, paragraphs: [...paragraphs, `← ${nameOf(columns.node[send]!)}`] };
  return {
    ...common,
    is: 'arrow',
    events: [...new Set([event, arrival])],
    from,
    to,
    fate: line.receiver === undefined ? 'delivered' : 'unknown',
    isResponse: arrow.isDashed,
    head: columns.kind[arrival] === KIND.lose ? 'cross' : arrow.head,
  };
}

/** Closes the blocks of one line, and opens those of the next. */
function blockEdges(
  previous: AuthoredLine | undefined,
  next: AuthoredLine | undefined,
  edgeOf: EdgeWriter,
): Statement[] {
  const [before, after] = [branchesOf(previous), branchesOf(next)];
  const left = before.filter((branch, depth) => branch !== after[depth]);
  const entered = after.filter((branch, depth) => branch !== before[depth]);
  const isDivided = left[0] !== undefined && left[0].block === entered[0]?.block;
  const ends = left.slice(isDivided ? 1 : 0).map((branch) => edgeOf(branch, 'end', previous!));
  const starts = entered.map((branch, k) => edgeOf(branch, isDivided && k === 0 ? 'divider' : 'start', next!));
  return [...ends.reverse(), ...starts];
}

/** Only `alt` can have `else`, so it stands for any block with alternatives, and for a group. */
function viewEdge(branch: AuthoredBranch, edge: Edge): BlockEdge {
  return frameEdge(branch, edge, branch.isAlternative || !FRAMED.has(branch.keyword) ? 'alt' : branch.keyword);
}

/** An export cannot rename a frame, so notes mark the start and the end of a group. */
function exportedEdges({ scene, axis, lanes }: TextFrame): EdgeWriter {
  const branches = scene.authoredLines!.flatMap(branchesOf);
  const divided = new Set(branches.flatMap(({ start, block }) => (start === block ? [] : block)));
  const allLanes = { lane: 0, ...(lanes.count > 1 && { lastLane: lanes.count - 1 }) };
  return (branch, edge, line) => {
    const { keyword, condition, block } = branch;
    if (divided.has(block)) return viewEdge(branch, edge);
    if (FRAMED.has(keyword)) return frameEdge(branch, edge, keyword);
    const text = edge === 'end' ? `end of ${keyword}` : `${keyword} ${condition}`;
    const events = edge === 'end' ? [] : [branch.start];
    return { is: 'note', at: positionOf(axis, line.event), events, paragraphs: [text], ...allLanes };
  };
}

function frameEdge({ keyword: label, condition }: AuthoredBranch, edge: Edge, keyword: string): BlockEdge {
  if (edge === 'start') return { is: 'block', keyword, condition, label };
  if (edge === 'divider') return { is: 'block', keyword: DIVIDERS.get(keyword)!, condition };
  return { is: 'block', keyword: 'end', condition: '' };
}
