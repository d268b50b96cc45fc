/** Lists the steps of all branches of a diagram, in source order. */
import { isBlock, roleOf } from './blocks';
import type { Block, Item } from './blocks';
import type { Step } from './executions';
import { looksLikeExit } from './exits';
import type { Checkpoint, Interpreter } from './sequence';

/**
 * The caller must interpret each step before it requests the next. Each alternative then starts from the state before
 * its block, so that PlantUML's `return` never responds to a message of another alternative.
 */
export function* wholeSteps(items: readonly Item[], interpreter: Interpreter): Generator<Step> {
  for (const item of items) {
    if (!isBlock(item)) yield { content: item, skippedIn: undefined };
    else if (item.isFrame) yield* wholeSteps(item.branches[0].items, interpreter);
    else yield* blockSteps(item, interpreter);
  }
}

function* blockSteps(block: Block, interpreter: Interpreter): Generator<Step> {
  const before = interpreter.checkpoint?.();
  let after: Checkpoint | undefined;
  for (const branch of block.branches) {
    const marker = branch === block.branches[0] ? 'start' : 'divider';
    yield { content: branch.header.text, marker, of: { block, branch }, skippedIn: undefined };
    yield* wholeSteps(branch.items, interpreter);
    const role = roleOf(block, branch);
    if (role === 'alternative') after = withFewerRequests(after, interpreter.checkpoint?.());
    const continuesFlow = role === 'always' || (role === 'optional' && !looksLikeExit(branch));
    if (!continuesFlow) before?.restore();
  }
  after?.restore();
  yield { content: `end of ${block.keyword}`, marker: 'end', of: { block }, skippedIn: undefined };
}

/** Authors often end an activation in only one alternative, because its bar can end only once. */
function withFewerRequests(a: Checkpoint | undefined, b: Checkpoint | undefined): Checkpoint | undefined {
  return a !== undefined && b !== undefined && a.openRequests <= b.openRequests ? a : b;
}
