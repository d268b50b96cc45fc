/** Prints the statements of a sequence diagram in Mermaid's syntax. */
import { truncatedLine } from '../../../base/wording/text';
import { mermaidComment, mermaidName, mermaidText } from './escape';
import { isLine } from '../../../diagram/content/sequence/statements';
import type { Arrow, Band, Note, SequenceContent } from '../../../diagram/content/sequence/statements';
import { createWrapper, isBesideLanes } from './wrap';

/** The backgrounds are translucent, so that they suit a light and a dark page. */
const TINTS = {
  failure: 'rgba(229, 20, 0, 0.2)',
  remedy: 'rgba(56, 160, 52, 0.24)',
  outcome: 'rgba(0, 120, 212, 0.18)',
  statement: 'rgba(200, 130, 0, 0.24)',
  waits: 'rgba(200, 160, 0, 0.14)',
  paused: 'rgba(200, 160, 0, 0.14)',
  lost: 'rgba(255, 130, 0, 0.3)',
  down: 'rgba(128, 128, 128, 0.15)',
  partition: 'rgba(150, 90, 220, 0.13)',
} as const;
const MAX_TITLE_CHARS = 100;
const ARROW_HEADS = { filled: '>>', both: '>>', open: ')', none: '>', cross: 'x', lost: 'x', unknown: ')' } as const;

/** `viewPx` is the width of the view, and absent for an export. */
export function sourceOf(content: SequenceContent, viewPx?: number): string {
  const { spacers = [] } = content;
  const wrap = createWrapper({ ...content, statements: [...content.statements, ...spacers] }, viewPx);
  const print = (line: Arrow | Note): string => `${targetOf(line, content.heads.length)}: ${mermaidText(wrap(line))}`;
  const participants = content.heads.map((lines, lane) => `participant n${lane} as ${mermaidName(lines)}`);
  const out = [...(content.declarations ?? participants)];
  if (content.title !== '') out.unshift(`title ${mermaidText([truncatedLine(content.title, MAX_TITLE_CHARS)])}`);
  /** In the order of their starts, so that a later band is nested in an earlier one. */
  const bands = new Set<Band>();
  /** The number of periods that each lane's bar currently stands for. */
  const bars = content.heads.map(() => 0);
  const [starting, ending] = [new Set<number>(), new Set<number>()];
  let open: readonly string[] = [];
  // Mermaid widens a block for a bar that ends in it, and moves a new bar over the last text if another ends after it.
  const enter = (blocks: readonly string[]): void => {
    let kept = 0;
    while (kept < open.length && open[kept] === blocks[kept]) kept++;
    out.push(
      ...open.slice(kept).map(() => 'end'),
      ...[...ending].map((lane) => `deactivate n${lane}`),
      ...[...starting].map((lane) => `activate n${lane}`),
      ...blocks.slice(kept),
    );
    starting.clear();
    ending.clear();
    open = blocks;
  };
  for (const statement of content.statements) {
    if (isLine(statement)) {
      enter(blocksAround(statement, bands, content.ring, viewPx === undefined));
      if (statement.stepText !== undefined) out.push(`%% step: ${mermaidComment(statement.stepText)}`);
      out.push(print(statement));
    } else if (statement.is === 'block') {
      const { keyword, condition } = statement;
      enter([]);
      out.push(condition === '' ? keyword : `${keyword} ${mermaidText([condition])}`);
    } else if ('band' in statement) {
      if (statement.is === 'open') bands.add(statement.band);
      else bands.delete(statement.band);
    } else if (statement.isNested === true) {
      enter([]);
      out.push(`${statement.is} n${statement.lane}`);
    } else {
      const { is, lane } = statement;
      if (is === 'activate' && bars[lane]!++ === 0) starting.add(lane);
      if (is === 'deactivate' && --bars[lane]! === 0 && !starting.delete(lane)) ending.add(lane);
    }
  }
  enter([]);
  out.push(...new Set(spacers.map(print)));
  return `sequenceDiagram\n${out.map((line) => `    ${line}\n`).join('')}`;
}

/** Returns the opening statements of the blocks that contain a line, from the outside in. */
function blocksAround(
  line: Arrow | Note,
  bands: ReadonlySet<Band>,
  ring: SequenceContent['ring'],
  isExport: boolean,
): string[] {
  const loop = line.loop === undefined ? [] : [`loop ${mermaidText([line.loop])}`];
  // The view has its own signs for all that an export tints.
  if (!isExport) return loop;
  const blocks = [...new Set([...bands].map(({ look }) => `rect ${TINTS[look]}`)), ...loop];
  if (ring?.lines.includes(line)) blocks.push(`rect ${TINTS[ring.look]}`);
  else if (line.hasFailed === true) blocks.push(`rect ${TINTS.failure}`);
  // Mermaid's default for a lost message is a small black cross.
  else if (line.is === 'arrow' && line.fate === 'lost') blocks.push(`rect ${TINTS.lost}`);
  return blocks;
}

function arrowOf({ isResponse, fate, head = 'filled' }: Arrow): string {
  const look = fate === 'delivered' ? head : fate;
  return `${look === 'both' ? '<<' : ''}${isResponse ? '--' : '-'}${ARROW_HEADS[look]}`;
}

function targetOf(line: Arrow | Note, laneCount: number): string {
  if (line.is === 'arrow') return `n${line.from}${arrowOf(line)}n${line.to}`;
  if (line.lastLane !== undefined) return `Note over n${line.lane},n${line.lastLane}`;
  if (line.side !== undefined) return `Note ${line.side} of n${line.lane}`;
  if (typeof line.lane === 'number') return `Note over n${line.lane}`;
  if (isBesideLanes(line, laneCount)) return `Note right of n${laneCount - 1}`;
  // With the lanes in ascending order, Mermaid would widen the last gap by half of the text.
  return laneCount === 1 ? 'Note over n0' : `Note over n${laneCount - 1},n0`;
}
