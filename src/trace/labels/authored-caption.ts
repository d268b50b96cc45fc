/** The caption of a message or a note of a Mermaid or PlantUML diagram. It has the author's names and whole texts. */
import { isolateRtl } from '../../base/wording/bidi';
import { branchesOf, endsOf, isWaiting } from '../authored';
import type { AuthoredBranch, AuthoredLine, AuthoredDestruction } from '../authored';
import { KIND } from '../trace';
import type { Columns, TraceNode } from '../trace';

const BLOCK_WORDS: ReadonlyMap<string, string> = new Map([
  ['alt', 'Case'],
  ['opt', 'Optional'],
  ['loop', 'Loop'],
  ['par', 'In parallel'],
  ['critical', 'Critical region'],
  ['break', 'Early exit'],
  ['group', 'Group'],
  ['partition', 'Group'],
]);
/** The caption names this many of the innermost blocks. */
const MAX_BLOCKS = 2;

export function authoredCaption(columns: Columns, nodes: readonly TraceNode[], line: AuthoredLine): string {
  const blocks = branchesOf(line).slice(-MAX_BLOCKS).map(blockText);
  const own =
    line.step?.text ?? line.signCaption ?? (line.arrow === undefined ? noteText : messageText)(columns, nodes, line);
  const { destroyedBefore = [], destroyedAfter = [] } = line;
  const destructionText = ({ node }: AuthoredDestruction): string => `${nodes[node]?.id ?? ''} is destroyed.`;
  const sentence = [...destroyedBefore.map(destructionText), own, ...destroyedAfter.map(destructionText)].join(' ');
  return isolateRtl(blocks.length === 0 ? sentence : `${blocks.join(' › ')}: ${sentence}`);
}

function blockText({ keyword, condition }: AuthoredBranch): string {
  return `${BLOCK_WORDS.get(keyword)!}${condition && ` “${condition}”`}`;
}

function messageText(columns: Columns, nodes: readonly TraceNode[], line: AuthoredLine): string {
  const { node, kind } = columns;
  const [send, arrival] = endsOf(columns, line);
  const [from, to] = [node[send]!, line.receiver ?? node[arrival]!].map((each) => nodes[each]?.id ?? '');
  const text = line.paragraphs.length === 0 ? 'a message' : quotedText(line);
  const isLate = send !== line.event;
  if (isLate && kind[arrival] === KIND.lose) return `The arrow of ${text} from ${from} to ${to} ends in a cross.`;
  if (isLate) return `${to} receives ${text} from ${from}.`;
  if (kind[arrival] === KIND.lose) return `${from} sends ${text} to ${to}. The arrow ends in a cross.`;
  if (isWaiting(columns, line)) return `${from} sends ${text} to ${to}. It waits, because ${to} is paused.`;
  if (from === to) return `${from} to itself: ${text}.`;
  return line.arrow!.head === 'both' ? `${from} and ${to} exchange ${text}.` : `${from} sends ${text} to ${to}.`;
}

function noteText({ node }: Columns, nodes: readonly TraceNode[], line: AuthoredLine): string {
  const [first, last] = line.nodes ?? [node[line.event]!, node[line.event]!];
  const text = quotedText(line);
  if (last - first === nodes.length - 1) return `Note: ${text}`;
  const names = [...new Set([first, last])].map((each) => nodes[each]?.id ?? '');
  return `Note on ${names.join(last - first > 1 ? ' to ' : ' and ')}: ${text}`;
}

/** A slash marks a line break that may separate two statements without punctuation. */
function quotedText({ paragraphs }: AuthoredLine): string {
  const separated = paragraphs.map((paragraph, k) => {
    const startsStatement = k > 0 && /^\p{Lu}/u.test(paragraph) && !/[.,:;!?]$/.test(paragraphs[k - 1]!);
    return startsStatement ? `/ ${paragraph}` : paragraph;
  });
  return `“${separated.join(' ')}”`;
}
