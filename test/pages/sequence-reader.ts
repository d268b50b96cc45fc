/** Measures the sequence diagram as the browser has drawn it, independently of the view's own layout. */

/** Runs in the page. Waits until the picture belongs to the current step. Needs `&track-work`. */
export async function sequenceSettled(): Promise<void> {
  const isDrawn = (view: Element): boolean =>
    view.shadowRoot!.querySelector('.scroller[aria-busy=false] > svg') !== null;
  do await window.whenIdle();
  while (window.fakeHost.pending > 0 || ![...document.querySelectorAll('fl-sequence-view')].every(isDrawn));
}

/** Runs in the page. Positions are relative to the picture, which can scroll. */
export function readSequence() {
  const root = document.querySelector('fl-sequence-view')!.shadowRoot!;
  const scroller = root.querySelector('.scroller')!;
  const picture = scroller.querySelector('svg')!.getBoundingClientRect();
  const all = (selector: string): Element[] => [...root.querySelectorAll(selector)];
  const marks = all(
    'svg :is(text, .seq-icon, .seq-cross, .seq-envelope, .seq-tick, .seq-plate:not(.seq-unframed), line.seq-line:not(.seq-slope))',
  ).map((mark) => ({
    name: mark.textContent || mark.classList.value,
    box: mark.getBoundingClientRect(),
    // The heads cover the rows that scroll beneath them.
    isHead: mark.closest('.seq-heads') !== null,
    row: mark.closest('.seq-rows > g'),
    carriesOthers: mark.matches('.seq-plate, line, rect.seq-tick'),
  }));
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1.5 < b.bottom && b.top + 1.5 < a.bottom;
  const overlaps = marks.flatMap((a, k) =>
    marks
      .slice(k + 1)
      .filter((b) => a.isHead === b.isHead && overlap(a.box, b.box))
      .filter((b) => a.row !== b.row || !(a.carriesOthers || b.carriesOthers))
      .map((b) => `${a.name} | ${b.name}`),
  );
  const rows = all('.seq-rows > g:not(.seq-marker)').map((row) => ({
    id: row.getAttribute('data-line')!,
    text: row.querySelector(':scope > text')?.textContent ?? '',
    y: Math.round(
      row.querySelector('.seq-plate, .seq-line, .seq-arrowhead, .seq-envelope')!.getBoundingClientRect().top -
        picture.top,
    ),
    isInFlight: row.querySelector('.seq-envelope') !== null,
  }));
  return {
    overlaps,
    clipped: marks
      .filter(({ box }) => box.left < picture.left - 1 || box.right > picture.right + 1)
      .map(({ name }) => name),
    rows: rows.sort((a, b) => a.y - b.y),
    laneXs: all('.seq-lifeline').map((lane) => Math.round(lane.getBoundingClientRect().x - picture.left)),
    overflowPx: scroller.scrollHeight - scroller.clientHeight,
    hidesCause: root.querySelector('.cause-above:not([hidden])') !== null,
  };
}
