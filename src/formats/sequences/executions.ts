/**
 * Derives the executions of a sequence diagram with alternatives. They cover each branch, but not each combination:
 * every execution has a target, which is the first branch that no earlier execution takes.
 *
 *     alt votes yes … else votes no … end        1. votes yes; commit
 *     alt commit … else abort … end              2. votes no; abort
 */
import { haveSameItems } from '../../base/structures/collections';
import { conditionOf, isBlock, isParallel, keywordOf, roleOf } from './blocks';
import type { Block, Branch, Item } from './blocks';
import { looksLikeExit } from './exits';
import { labelText } from './sequence';
import type { BlockMarker, Statement } from './sequence';

export interface Execution {
  /** The conditions of its branches. Empty for a diagram without alternatives. */
  readonly name: string;
  /** The branches that it takes, in order. */
  readonly taken: readonly Branch[];
  /** Its choices if it skipped no block, without the optional branches. Equal choices give the same superset. */
  readonly reached: readonly Branch[];
  /** True if it combines the branches of several blocks, and their conditions do not show that they belong together. */
  readonly isGuess: boolean;
  /** True if statements follow an exit that it takes. The author may have meant the flow to end there. */
  readonly continuesAfterExit: boolean;
  /** True if it is offered only to take or to skip an optional branch. */
  readonly isForOptional: boolean;
  /** Returns its steps, including those that it skips. */
  steps(): readonly Step[];
}

export interface Step {
  /** A statement, or the text of a note that shows where a block starts or ends. */
  readonly content: Statement | string;
  /** The position of such a note in its block. */
  readonly marker?: BlockMarker;
  /** The block of such a note, and the branch that it starts or replaces. */
  readonly of?: { readonly block: Block; readonly branch?: Branch };
  /** The innermost optional branch around the step, if the execution skips it. */
  readonly skippedIn: Branch | undefined;
}

/** A branch that only some executions take. */
interface Choice {
  readonly block: Block;
  readonly branch: Branch;
  /** The choice that an execution must make to reach the block. */
  readonly outer: Choice | undefined;
}

interface Walk extends Pick<Execution, 'taken' | 'reached' | 'isGuess' | 'continuesAfterExit'> {
  readonly steps: readonly Step[];
  /** The taken branches that name the execution: all except the optional ones that are no exits. */
  readonly named: readonly Branch[];
  /** The taken branches that need no execution of their own, because they are not implicit. */
  readonly covered: readonly Branch[];
}

type Route = Pick<Execution, 'taken' | 'reached'>;

interface Plan {
  readonly target: Choice | undefined;
  /** The optional branches that look like an exit. A walk skips them unless they lead to its target. */
  readonly exits: ReadonlySet<Branch>;
  /** An optional branch to skip although it is no exit. */
  readonly omitted?: Branch | undefined;
}

/** The position of a walk in the tree. */
interface Scope {
  /** The number of choices around it, without the optional branches. */
  readonly depth: number;
  /** The number of exits around it. */
  readonly exitDepth: number;
  /** True in an optional branch that does not lead to the target. */
  readonly isImplicit: boolean;
  readonly skippedIn: Branch | undefined;
}

const MAX_NAMED_CONDITIONS = 4;

/**
 * Yields at least one execution. The first one takes the first branch of each block, and no exception or exit.
 * The executions for optional branches come last. Stored links have the numbers of executions, so these numbers must
 * not depend on which branches look like an exit.
 */
export function* executionsOf(items: readonly Item[]): Generator<Execution> {
  const choices = choicesIn(items, undefined);
  const optionalBranches = choices.filter(isOptional).map(({ branch }) => branch);
  const exits = new Set(optionalBranches.filter(looksLikeExit));
  const [allReached, allCovered] = [new Set<Branch>(), new Set<Branch>()];
  const offered: Route[] = [];
  yield executionFor(undefined, false);
  for (const choice of choices)
    if (!isOptional(choice) && !allReached.has(choice.branch)) yield executionFor(choice, false);
  for (const choice of choices) if (!allCovered.has(choice.branch)) yield executionFor(choice, true);

  function executionFor(target: Choice | undefined, isForOptional: boolean): Execution {
    const complete = walk(items, { target, exits });
    for (const branch of complete.reached) allReached.add(branch);
    for (const branch of complete.covered) allCovered.add(branch);
    // An execution that would repeat an earlier one shows the flow without the optional branch instead.
    const isRepeated = isForOptional && offered.some((other) => isSameRoute(other, complete));
    const omitted = isRepeated ? pathTo(target).findLast(isOptional)?.branch : undefined;
    const plan: Plan = { target, exits, omitted };
    const { taken, named, reached, isGuess, continuesAfterExit } = isRepeated ? walk(items, plan) : complete;
    offered.push({ taken, reached });
    return {
      name: choices.length === 0 ? '' : nameOf(named, plan),
      taken,
      reached,
      isGuess,
      continuesAfterExit,
      isForOptional,
      steps: () => walk(items, plan).steps,
    };
  }
}

/** `reached` must be equal too, because a link is redirected only between executions with the same superset. */
function isSameRoute(a: Route, b: Route): boolean {
  return haveSameItems(a.taken, b.taken) && haveSameItems(a.reached, b.reached);
}

function isOptional({ block, branch }: Choice): boolean {
  return roleOf(block, branch) === 'optional';
}

function choicesIn(items: readonly Item[], outer: Choice | undefined, choices: Choice[] = []): Choice[] {
  for (const block of items.filter(isBlock)) {
    for (const branch of block.branches) {
      const choice = roleOf(block, branch) === 'always' ? undefined : { block, branch, outer };
      if (choice !== undefined) choices.push(choice);
      choicesIn(branch.items, choice ?? outer, choices);
    }
  }
  return choices;
}

/** Returns the choices that lead to the target, outermost first. */
function pathTo(target: Choice | undefined): Choice[] {
  const path: Choice[] = [];
  for (let choice = target; choice !== undefined; choice = choice.outer) path.unshift(choice);
  return path;
}

function walk(root: readonly Item[], { target, exits, omitted }: Plan): Walk {
  const path = pathTo(target);
  const required = new Map(path.map(({ block, branch }) => [block, branch]));
  const conditions = new Set(path.map(({ branch }) => conditionKey(branch)));
  const models = path.filter((choice) => !isOptional(choice));
  const steps: Step[] = [];
  const taken: Branch[] = [];
  const named: Branch[] = [];
  const covered: Branch[] = [];
  const reached: Branch[] = [];
  /** The distinct conditions of the taken branches. A branch without a condition stands for itself. */
  const decisions = new Set<string | Branch>();
  let isGuess = false;
  /** The number of steps up to the end of the first exit that is taken. */
  let exitEnd = Infinity;
  addItems(root, { depth: 0, exitDepth: 0, isImplicit: false, skippedIn: undefined });
  const continuesAfterExit = steps
    .slice(exitEnd)
    .some(({ content, skippedIn }) => skippedIn === undefined && typeof content !== 'string' && content.text !== '');
  return { steps, taken, named, covered, reached, isGuess, continuesAfterExit };

  /** Returns false if a `break` ends the items. */
  function addItems(items: readonly Item[], scope: Scope): boolean {
    for (const item of items) {
      if (!isBlock(item)) steps.push({ content: item, skippedIn: scope.skippedIn });
      else if (!(roleOf(item, item.branches[0]) === 'optional' ? addOptional : addBlock)(item, scope)) return false;
    }
    return true;
  }

  function addOptional(block: Block, outer: Scope): boolean {
    const [branch] = block.branches;
    const [isExit, isRequired] = [exits.has(branch), required.has(block)];
    const isSkipped = outer.skippedIn !== undefined || branch === omitted || (isExit && !isRequired);
    const scope: Scope = {
      depth: outer.depth,
      exitDepth: outer.exitDepth + (isExit ? 1 : 0),
      isImplicit: !isRequired,
      skippedIn: isSkipped ? branch : undefined,
    };
    const takesExit = isExit && !isSkipped;
    if (!isSkipped) take(branch, scope);
    if (takesExit) decide(branch, outer);
    // The start note marks a skipped block. An additional note would shift the ordinals in stored rules.
    const marksGap = isSkipped && outer.skippedIn === undefined;
    if (marksGap)
      steps.push({ content: `skipped: ${branch.header.text}`, of: { block, branch }, skippedIn: undefined });
    else
      steps.push({ content: branch.header.text, marker: 'start', of: { block, branch }, skippedIn: scope.skippedIn });
    const continues = addItems(branch.items, scope);
    steps.push({ content: `end of ${block.keyword}`, marker: 'end', of: { block }, skippedIn: scope.skippedIn });
    if (takesExit) exitEnd = Math.min(exitEnd, steps.length);
    return continues;
  }

  function addBlock(block: Block, scope: Scope): boolean {
    const { depth, skippedIn } = scope;
    const chosen = required.get(block) ?? defaultBranch(block, depth);
    const branches = block.branches.filter((branch) => branch === chosen || roleOf(block, branch) === 'always');
    if (branches.length === 0) return true;
    if (chosen !== undefined) {
      reached.push(chosen);
      conditions.add(conditionKey(chosen));
      if (skippedIn === undefined) {
        take(chosen, scope);
        decide(chosen, scope);
      }
    }
    let continues = !(block.keyword === 'break' && chosen === block.branches[0]);
    for (const branch of branches) {
      const marker = branch === branches[0] ? 'start' : 'divider';
      if (!block.isFrame) steps.push({ content: branch.header.text, marker, of: { block, branch }, skippedIn });
      if (!addItems(branch.items, branch === chosen ? { ...scope, depth: depth + 1 } : scope)) continues = false;
    }
    if (!block.isFrame) steps.push({ content: `end of ${block.keyword}`, marker: 'end', of: { block }, skippedIn });
    // A `break` ends the nearest loop or concurrent branch, or else the diagram.
    return continues || block.keyword === 'loop' || isParallel(block);
  }

  function take(branch: Branch, { isImplicit }: Scope): void {
    taken.push(branch);
    if (!isImplicit) covered.push(branch);
  }

  /** The diagram relates a new decision only to the decisions around it. */
  function decide(branch: Branch, { depth, exitDepth }: Scope): void {
    const decision = conditionKey(branch) || branch;
    if (!decisions.has(decision) && decisions.size > depth + exitDepth) isGuess = true;
    decisions.add(decision);
    named.push(branch);
  }

  /**
   * Blocks often repeat one decision, such as success before failure. A block therefore follows a condition that the
   * execution already has, or else the position of the target's branch at the same depth.
   */
  function defaultBranch(block: Block, depth: number): Branch | undefined {
    const { branches } = block;
    if (roleOf(block, branches[0]) !== 'alternative') return undefined;
    // An unrequested `break` could end the execution before its target.
    if (block.keyword === 'break') return branches[1];
    const repeated = branches.find((branch) => conditionKey(branch) !== '' && conditions.has(conditionKey(branch)));
    if (repeated !== undefined) return repeated;
    const model = models[depth];
    const isAlternative = model !== undefined && roleOf(model.block, model.branch) === 'alternative';
    const position = isAlternative ? model.block.branches.indexOf(model.branch) : 0;
    return branches[Math.min(position, branches.length - 1)];
  }
}

function conditionKey(branch: Branch): string {
  return conditionOf(branch).toLowerCase();
}

/** A long name keeps the conditions up to the target, because the target distinguishes the execution. */
function nameOf(taken: readonly Branch[], { target, omitted }: Plan): string {
  const end = Math.max(MAX_NAMED_CONDITIONS, target === undefined ? 0 : taken.indexOf(target.branch) + 1);
  const start = end - MAX_NAMED_CONDITIONS;
  const names = new Set(taken.slice(start, end).map(branchName));
  const parts = [...(start > 0 ? ['…'] : []), ...names, ...(end < taken.length ? ['…'] : [])];
  if (omitted !== undefined) parts.push(`skipped: ${branchName(omitted)}`);
  return parts.join('; ') || 'main flow';
}

function branchName(branch: Branch): string {
  return labelText(conditionOf(branch)) || `${keywordOf(branch)} (line ${branch.header.number})`;
}
