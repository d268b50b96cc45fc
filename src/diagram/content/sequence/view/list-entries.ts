/** Converts a change of a list to boxes. The other entries or their number stay, so that its order and length are visible. */
import { grouped } from '../../../../base/wording/count';
import type { Box } from '../../../../trace/figures/data';
import { figuresIn, laneWordsOf } from '../../../../trace/figures/declared';
import { describeBoxes } from '../../../../trace/figures/describe';
import type { ListContext } from '../../../../trace/figures/reader';
import type { Scene } from '../../../scene/scene';
import type { ValueColours } from '../../colours/value-colours';
import { shortListOf } from '../notes/lists';
import { plainLine } from '../plain-text';
import type { EntryList, ListEntry } from '../rows';
import type { ChangedList } from '../statements';

/** The first hollow entry of a diagram says what that look means. `explained` collects those words. */
export function entryListOf(
  scene: Scene,
  values: ValueColours | undefined,
  { change, name, text }: ChangedList,
  explained: Set<string>,
  isRinged: boolean,
): EntryList {
  const { boxes, event, figure, key } = change;
  const place = { event, key, figure: figuresIn(scene.info.header).indexOf(figure), node: scene.columns.node[event]! };
  const words = laneWordsOf(figure);
  const noStatus = { ...words, safe: '', pending: '', lost: '' };
  const entryOf = (box: Box, isContext = false): ListEntry => ({
    text: plainLine(describeBoxes([box], { words: noStatus })),
    look: box.look,
    colour: values?.at(place, box) ?? box.hue ?? 'neutral',
    isContext,
  });
  const title = name === '' ? [] : [plainEntry(`${name}:`)];
  const own = boxes.map((box) => entryOf(box));
  const list = change.list();
  const all = list && (isRinged ? list.whole : shortListOf(list, noStatus));
  const whole = list && all?.map((box, k) => entryOf(box, k < list.first || k > list.last));
  const changed = own.filter(({ look }) => look === 'safe' || look === 'pending');
  const removed = own.filter(({ look }) => look === 'lost');
  const entries = list === undefined ? own : [...(whole ?? excerptOf(changed, list)), ...removed];
  const lastLook = entries.at(-1)?.look;
  if (lastLook === undefined && list?.length === 0) entries.push(plainEntry('empty'));
  if (lastLook === 'lost' && words.lost !== '') entries.push(plainEntry(words.lost));
  if (lastLook === 'pending' && words.pending !== '' && !explained.has(words.pending)) {
    explained.add(words.pending);
    entries.push(plainEntry(`(${words.pending})`));
  }
  return { text, entries: [...title, ...entries] };
}

function excerptOf(changed: readonly ListEntry[], { first, last, length }: ListContext): ListEntry[] {
  const omitted = (count: number): ListEntry[] =>
    count > 0 ? [{ text: `${grouped(count)} more`, look: 'plain', colour: 'neutral', isContext: true }] : [];
  if (changed.length === 0) return [];
  // The boxes can include a predecessor that was committed at a hidden event.
  const surplus = changed.length - (last - first + 1);
  const before = first - Math.max(0, surplus);
  return [...omitted(before), changed[0]!, ...omitted(-surplus), ...changed.slice(1), ...omitted(length - 1 - last)];
}

function plainEntry(text: string): ListEntry {
  return { text: plainLine(text), look: 'plain', colour: '', isContext: false };
}
