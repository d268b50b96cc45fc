/**
 * Turns the changes of a lane's figures into strips. A cell with one value is a strip in the colour of its writer, a
 * few keys stand side by side, and anything else is drawn as boxes.
 */
import { stripKeysOf } from '../../trace/figures/declared';
import type { Figure } from '../../trace/trace';
import type { HuedBox, Item, Position } from './strip';
import type { ValueChange } from './values';

/** The state of a strip from a position on. */
export interface StripState {
  readonly event: number;
  readonly at: Position;
  /** The classes of the strip's look and colour. */
  readonly style: string;
  readonly items: readonly Item[];
  /** The items for a position inside a block, where the strip's colour is not visible. */
  readonly boxed: readonly Item[];
}

/** What the lanes of one role have in common. */
export interface RoleState {
  readonly figures: readonly Figure[];
  /** The keys of the cells, in order. */
  readonly keys: readonly string[];
  /** True if the model asks for the keys to stand side by side. */
  readonly declaresKeys: boolean;
  /** False if a strip must stay gray, so that the blocks of the roles stand out. */
  readonly isTinted: boolean;
}

const UNTINTED = 'safe neutral';
const MAX_TITLE_CHARS = 18;

/** Returns undefined if the lanes have nothing to show. */
export function roleStateOf(changes: readonly ValueChange[], hasRoles: boolean): RoleState | undefined {
  const shown = changes.filter(({ boxes }) => boxes.length > 0);
  const figures = [...new Set(shown.map(({ figure }) => figure))];
  const [first] = figures;
  if (first === undefined) return undefined;
  const isCells = figures.length === 1 && first.is === 'cells';
  const declared = isCells ? stripKeysOf(first) : [];
  const keys = isCells ? [...new Set([...declared, ...shown.map(({ key }) => key)])] : [];
  return {
    figures,
    keys,
    declaresKeys: declared.length === keys.length && keys.length > 0,
    isTinted: !hasRoles || first.is !== 'boxes',
  };
}

/** Returns the states of a lane's only strip or, with `ownKey`, of the strip of that key. */
export function statesOf(
  role: RoleState,
  changes: readonly ValueChange[],
  start: Position,
  ownKey?: string,
): readonly StripState[] {
  const states: StripState[] = [];
  const key = ownKey ?? (role.keys.length === 1 ? role.keys[0] : undefined);
  const own = changes.filter((change) => role.figures.includes(change.figure) && (key ?? change.key) === change.key);
  states.push({
    event: -1,
    at: start,
    style: UNTINTED,
    items: titleOf(role, isTitle(role, ownKey) ? key : undefined, own[0]?.at !== start),
    boxed: [],
  });
  for (const change of own) {
    const { event, at, figure } = change;
    const boxes =
      key === undefined || !isTitle(role, ownKey) ? change.boxes : change.boxes.map((box) => withoutKey(box, key));
    const last = boxes.findLast(({ look }) => look === 'safe' || look === 'pending');
    const label: Item[] =
      role.figures.length > 1 && boxes.length > 0 ? [{ text: figure.title, className: 'title' }] : [];
    const isSingle = key !== undefined;
    const isText =
      figure.is === 'bars' || (figure.is === 'cells' && (isSingle || boxes.every(({ look }) => look !== 'pending')));
    const look = isSingle && last?.look === 'pending' ? 'pending' : 'safe';
    const previous = states.at(-1)!;
    const isSameRow = previous.at === at;
    const boxed =
      boxes.length === 0
        ? []
        : [
            ...label,
            {
              boxes: isSingle
                ? boxes.slice(-1)
                : figure.is === 'boxes' && figure.queue === true
                  ? counted(boxes)
                  : boxes,
            },
          ];
    const items = isText ? [...label, ...textItems(boxes, last)] : boxed;
    const isRepeated = isSameRow && own[own.indexOf(change) - 1]?.figure === figure && label.length > 0;
    const joined = (before: readonly Item[], now: readonly Item[]): readonly Item[] =>
      isSameRow ? [...before, ...now.slice(isRepeated ? 1 : 0)] : now;
    if (isSameRow) states.pop();
    states.push({
      event,
      at,
      style: last === undefined || !role.isTinted ? UNTINTED : `${look} ${last.hue}`,
      items: joined(previous.items, items),
      boxed: joined(previous.boxed, boxed),
    });
  }
  return states;
}

/** Whether a strip is headed by its key. Otherwise a value that needs its key starts with it. */
function isTitle({ figures: [figure] }: RoleState, ownKey: string | undefined): boolean {
  return ownKey !== undefined || (figure!.is === 'cells' && figure!.map !== undefined);
}

/** A strip starts with its key or the title of its figure. */
function titleOf({ figures: [figure, second] }: RoleState, key: string | undefined, isEmpty: boolean): Item[] {
  if (second !== undefined || figure!.is === 'bars') return [];
  const isMap = figure!.is === 'cells' && figure!.map !== undefined;
  const name = key !== undefined && key !== 'value' ? key : figure!.title;
  const lines = [
    ...(name.length > MAX_TITLE_CHARS ? [] : [name]),
    ...(isMap && isEmpty && key !== undefined ? ['no\u00a0value'] : []),
  ];
  return lines.map((text) => ({ text, className: 'title' }));
}

/** The current value is a text. A lost value keeps its dashed box. */
function textItems(boxes: readonly HuedBox[], current: HuedBox | undefined): readonly Item[] {
  return boxes.flatMap((box): Item[] => {
    if (box.look === 'lost') return [{ boxes: [box] }];
    if (box.look === 'plain') return current === undefined ? [{ text: box.text, className: 'title' }] : [];
    if (box !== current) return [];
    const { text, look, hue, note, lock } = box;
    const className = `${look === 'safe' ? 'main' : 'detail'} ${hue}`;
    return [
      { text, className, ...(lock !== undefined && { icon: 'lock' as const }) },
      ...(note === undefined ? [] : [{ text: note, className: `detail ${hue}` }]),
    ];
  });
}

/** Merges equal neighbours into one box with their number. After an ellipsis, that number is unknown. */
function counted(boxes: readonly HuedBox[]): readonly HuedBox[] {
  const isSame = (a: HuedBox, b: HuedBox | undefined): boolean => a.text === b?.text && a.look === b.look;
  const isSample = boxes.some(({ text }) => text === '…');
  return boxes.flatMap((box, k) => {
    if (isSame(box, boxes[k - 1])) return [];
    let count = 1;
    while (isSame(box, boxes[k + count])) count++;
    return count === 1 || isSample ? [box] : [{ ...box, text: `${box.text} ×${count}` }];
  });
}

function withoutKey(box: HuedBox, key: string): HuedBox {
  return box.text.startsWith(`${key}: `) ? { ...box, text: box.text.slice(key.length + 2) } : box;
}
