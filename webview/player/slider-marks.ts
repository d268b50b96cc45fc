/** The marks on the slider at the stops, and at the steps that have readers' notes. */
import { addTo } from '../../src/base/structures/collections';
import { countText } from '../../src/base/wording/count';
import type { Player } from './player';

/** Returns, for example, “3 notes: Anna, Boris”. `bylines` has one item for each note. */
export function notesLabel(bylines: readonly string[]): string {
  return `${countText(bylines.length, 'note')}: ${[...new Set(bylines)].join(', ')}`;
}

/** Wraps the slider, and returns the function that updates its marks. */
export function attachSliderMarks(slider: HTMLElement): (player: Player) => void {
  const track = Object.assign(document.createElement('div'), { className: 'p-track' });
  const layer = Object.assign(document.createElement('div'), { className: 'p-marks' });
  const stopLayer = Object.assign(document.createElement('div'), { className: 'p-stops' });
  slider.replaceWith(track);
  track.append(slider, layer, stopLayer);
  return (player) => {
    const marks = [...bylinesByStep(player)].map(([step, bylines]) => {
      const mark = Object.assign(document.createElement('i'), { title: `Step ${step + 1}, ${notesLabel(bylines)}` });
      mark.setAttribute('role', 'img');
      mark.style.left = offsetOf(step, player.count);
      mark.addEventListener('click', () => player.goToCards(step));
      return mark;
    });
    layer.replaceChildren(...marks);
    stopLayer.replaceChildren(...(player.stops ?? []).map((step) => stopMark(step, player.count)));
  };
}

function stopMark(step: number, count: number): HTMLElement {
  const mark = document.createElement('i');
  mark.style.left = offsetOf(step, count);
  return mark;
}

function offsetOf(step: number, count: number): string {
  return `${(100 * step) / Math.max(1, count - 1)}%`;
}

function bylinesByStep(player: Player): Map<number, string[]> {
  const { open, page } = player;
  const bylines = new Map<number, string[]>();
  if (page?.timeline !== undefined) for (const byline of page.bylines ?? []) addTo(bylines, 0, byline);
  for (const note of open?.run.notes ?? [])
    if (note.byline !== undefined) addTo(bylines, player.stepOfNote(note), note.byline);
  return bylines;
}
