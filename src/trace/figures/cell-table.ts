/** Builds the large form of a `cells` figure at a step. */
import { countText } from '../../base/wording/count';
import { formatTime } from '../../base/wording/time';
import { valueAtPath } from '../labels/phrases';
import type { CellsFigure, Trace } from '../trace';
import { boxesOf, isSameBox, oldVersionsText } from './cell-history';
import type { Cell, CellHistory } from './cell-history';
import { isOlder, keysIn } from './cell-sources';
import { colourCode } from './data';
import type { Box, CellsData } from './data';
import { countUpTo, hasRole, headOf, headingOf, nodesOf, stateValues, visibleNodes } from './reader';
import type { Viewer } from './reader';
import { textOf } from './values';

const MAX_KEYS = 6;
const HISTORY_LENGTH = 4;

/** `stores` tells the nodes that store the keys from the clients that have only seen them. */
export function cellTable(
  trace: Trace,
  figure: CellsFigure,
  history: CellHistory,
  stores: (node: number) => boolean,
  step: number,
  viewer: Viewer,
): CellsData | undefined {
  const withCells = history.nodesAt(step);
  const declared = [figure, ...(figure.also ?? [])].flatMap(({ role }) =>
    role === undefined ? [] : nodesOf(trace, role),
  );
  const { nodes, omitted } = visibleNodes(inTableOrder([...new Set([...declared, ...withCells])], stores), viewer);
  if (nodes.length === 0) return undefined;
  const { keys, count } = history.keysAt(step, MAX_KEYS, viewer.node);
  const holders = lockHolders(trace, figure, step, viewer);
  const hasClients = nodes.some((node) => !stores(node));
  const isTruth = (node: number): boolean =>
    figure.truth === undefined ? figure.seen !== undefined && stores(node) : hasRole(trace, figure.truth)(node);
  const truth = nodes.find(isTruth);

  const columns = nodes.map((node) => ({
    ...(stores(node)
      ? headingOf(trace, node, step, viewer)
      : { name: `${trace.header.nodes[node]!.id} sees`, colour: colourCode('client', node) }),
    cells: keys.map((key) => boxesAt(node, key)),
  }));
  const rest = [omitted, count > keys.length ? countText(count - keys.length, 'more key') : undefined];
  const isSingle = figure.fields !== undefined && declared.length === 1 && nodes.length === 1 && keys.length === 1;
  return {
    is: 'cells',
    ...headOf(figure),
    omitted: rest.filter((text) => text !== undefined).join(', ') || undefined,
    keys: keys.map((key) => textOf(undefined, key)),
    columns,
    history: isSingle ? lastValues(trace, history.versionsOf(nodes[0]!, keys[0]!), step) : undefined,
  };

  function boxesAt(node: number, key: string): readonly Box[] {
    const cell = history.at(node, key, step);
    if (cell === undefined) return [];
    const all = boxesOf(cell);
    // The writer's own column shows a pending value.
    const boxes = hasClients && stores(node) ? all.slice(0, 1) : all;
    const lock = holders
      .filter((holder) => stores(node) && holder.keys.includes(key) && (holder.node === node || !stores(holder.node)))
      .map((holder) => trace.header.nodes[holder.node]!.id)
      .join(', ');
    const old = oldVersionsText(cell);
    return boxes.map((box, k) => ({
      ...box,
      ...(old !== undefined && k === 0 ? { note: old } : {}),
      ...(box.look === 'safe' && viewer.isObserver && isStale(node, key, cell) ? staleSign(node, key, box) : {}),
      ...(lock !== '' && k === boxes.length - 1 ? { lock } : {}),
    }));
  }

  /** A client's read of an earlier committed value is correct, unlike its read of a value that was rolled back. */
  function staleSign(node: number, key: string, { text }: Box): Partial<Box> {
    const versions = truth === undefined || stores(node) ? [] : history.versionsOf(truth, key);
    const wasStored = versions.some(({ event, stored }) => event <= step && stored?.text === text);
    return wasStored ? { note: 'old' } : { look: 'lost' };
  }

  function isStale(node: number, key: string, { stored, order }: Cell): boolean {
    if (truth !== undefined && !isTruth(node)) {
      const current = history.at(truth, key, step);
      return !hidesCommittedValue(current) && current?.stored?.text !== stored?.text;
    }
    return order !== undefined && nodes.some((other) => isOlder(order, history.at(other, key, step)?.order));
  }
}

/** An uncommitted write in place replaces the committed value, so the cell is no evidence that a read is stale. */
function hidesCommittedValue(cell: Cell | undefined): boolean {
  return cell?.pending !== undefined && (cell.stored === undefined || cell.stored.text === cell.pending.text);
}

/** Sorts nodes as in the trace. Two clients go on either side of the nodes that store the keys, as their lanes do. */
function inTableOrder(nodes: number[], stores: (node: number) => boolean): readonly number[] {
  nodes.sort((a, b) => a - b);
  const clients = nodes.filter((node) => !stores(node));
  return [...clients.slice(0, 1), ...nodes.filter(stores), ...clients.slice(1)];
}

function lockHolders(
  trace: Trace,
  { locks }: CellsFigure,
  step: number,
  viewer: Viewer,
): readonly { readonly node: number; readonly keys: readonly string[] }[] {
  if (locks === undefined || !('role' in locks)) return [];
  return visibleNodes(nodesOf(trace, locks.role), viewer).nodes.map((node) => ({
    node,
    keys: keysIn(valueAtPath(locks.field, stateValues(trace, node, step))),
  }));
}

/** Returns the last values of a cell. Of several at one instant, only the last one counts. */
function lastValues(trace: Trace, versions: readonly Cell[], step: number): readonly Box[] {
  const values: Box[] = [];
  let later: Cell | undefined;
  for (let k = countUpTo(versions, step) - 1; k >= 0 && values.length < HISTORY_LENGTH; k--) {
    const cell = versions[k]!;
    const [box] = boxesOf(cell).slice(-1);
    if (box === undefined || (later !== undefined && trace.t[later.event] === trace.t[cell.event])) continue;
    if (later !== undefined && isSameBox(later.stored, cell.stored) && isSameBox(later.pending, cell.pending))
      values.shift();
    const note = trace.header.timed === false ? '' : formatTime(Number(trace.t[cell.event]!.toPrecision(3)), 'short');
    values.unshift({ ...box, text: box.note === undefined ? box.text : `${box.text} (${box.note})`, note });
    later = cell;
  }
  return values;
}
