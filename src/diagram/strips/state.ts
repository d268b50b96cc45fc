/**
 * Turns the changes of a lane's figures into strips. A cell with one value is a strip in the colour of its writer, a
 * few keys stand side by side, and anything else is drawn as boxes.
 */
import { addTo } from '../../base/collections';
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
  const key = ownKey ?? (role.keys.length === 1 ? role.keys[0] : undefined);
  const heading = isTitle(role, ownKey) ? key : undefined;
  const byPosition = new Map<Position, ValueChange[]>([[start, []]]);
  for (const change of changes) {
    if (!role.figures.includes(change.figure) || (key ?? change.key) !== change.key) continue;
    const boxes = heading === undefined ? change.boxes : change.boxes.map((box) => withoutKey(box, heading));
    addTo(byPosition, Math.max(start, change.at), { ...change, boxes });
  }
  let before: readonly ValueChange[] = [];
  return [...byPosition].map(([at, own]) => {
    const last = own.flatMap(({ boxes }) => boxes).findLast(isCurrent);
    const look = key !== undefined && last?.look === 'pending' ? 'pending' : 'safe';
    const boxed = boxItems(
      role,
      own.map((change) => withoutRepetition(change, before)),
    );
    before = own;
    const isText =
      role.figures.length === 1 && role.figures[0]!.is !== 'boxes' && (key !== undefined || !own.some(hasPending));
    const title = at === start ? titleOf(role, heading, own.length === 0) : [];
    return {
      event: own.at(-1)?.event ?? -1,
      at,
      style: last === undefined || !role.isTinted ? UNTINTED : `${look} ${last.hue}`,
      items: [...title, ...(isText ? own.flatMap(({ boxes }) => textItems(boxes)) : boxed)],
      boxed,
    };
  });
}

/** If only a position in a list has moved, its entries are omitted, because they would look like new ones. */
function withoutRepetition(change: ValueChange, before: readonly ValueChange[]): ValueChange {
  const { figure, boxes } = change;
  const entriesOf = (list: readonly HuedBox[]): string => JSON.stringify(list.filter(({ look }) => look !== 'plain'));
  const last = boxes.at(-1);
  const isMoved = figure.is === 'boxes' && figure.marks !== undefined && last?.look === 'plain';
  const isRepeated = before.some((other) => other.figure === figure && entriesOf(other.boxes) === entriesOf(boxes));
  return isMoved && isRepeated ? { ...change, boxes: [last] } : change;
}

function isCurrent({ look }: HuedBox): boolean {
  return look === 'safe' || look === 'pending';
}

function hasPending({ boxes }: ValueChange): boolean {
  return boxes.some(({ look }) => look === 'pending');
}

/** The cells of one figure share a paragraph. If the lane has several figures, each paragraph starts with its title. */
function boxItems({ figures }: RoleState, changes: readonly ValueChange[]): readonly Item[] {
  return figures.flatMap((figure) => {
    const rows = changes
      .filter((change) => change.figure === figure && change.boxes.length > 0)
      .map(({ boxes }) => boxes);
    const paragraphs = figure.is !== 'boxes' ? [rows.flat()] : figure.queue === true ? rows.map(counted) : rows;
    const isNamed = figures.length === 1 || (figure.is === 'boxes' && figure.files === true);
    const title: HuedBox[] = isNamed ? [] : [{ text: figure.title, look: 'plain', hue: '' }];
    return rows.length === 0
      ? []
      : paragraphs.map((boxes, k) => ({
          boxes: k === 0 ? [...title, ...boxes] : boxes,
          isList: figure.is === 'boxes',
        }));
  });
}

/** Whether a strip is headed by its key. Otherwise a value that needs its key starts with it. */
function isTitle({ figures: [figure] }: RoleState, ownKey: string | undefined): boolean {
  return ownKey !== undefined || (figure!.is === 'cells' && figure!.map !== undefined);
}

/** A strip starts with its key or the title of its figure. */
function titleOf({ figures: [figure, second] }: RoleState, key: string | undefined, isEmpty: boolean): Item[] {
  if (second !== undefined || figure!.is === 'bars') return [];
  const { fields = [] } = figure!.is === 'cells' ? figure! : {};
  // Each value starts with the name of its field.
  if (key === undefined && Object.keys(fields).length > 1) return [];
  const isMap = figure!.is === 'cells' && figure!.map !== undefined;
  const name = key !== undefined && key !== 'value' ? key : figure!.title;
  const lines = [
    // The title of a figure names the lists of all nodes, but a strip has only one.
    ...(name.length > MAX_TITLE_CHARS ? [] : [name === key ? name : name.replace(/\b(log|queue)s$/i, '$1')]),
    ...(isMap && isEmpty && key !== undefined ? ['no\u00a0value'] : []),
  ];
  return lines.map((text) => ({ text, className: 'title' }));
}

/** The current value is a text. A lost value keeps its dashed box. */
function textItems(boxes: readonly HuedBox[]): readonly Item[] {
  const current = boxes.findLast(isCurrent);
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
