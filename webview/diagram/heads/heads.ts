/**
 * The lane heads. Each shows a node's icon, name, role, clock error and status (up, paused or down) at the current step. Heads are
 * focusable and draggable, and have a VS Code context menu. The head of a shared lane has a button that expands it. A
 * chip after them shows the number of hidden lanes.
 */
import { headFacts } from '../../../src/diagram/content/heads/head-facts';
import type { HeadFacts, HeadTime } from '../../../src/diagram/content/heads/head-facts';
import { STATUS_TEXT, headSubtitle, headTooltip } from '../../../src/diagram/content/heads/head-text';
import { ICON_SPACE_PX, iconPlaceOf } from '../../../src/diagram/content/heads/icon-place';
import type { IconPlace } from '../../../src/diagram/content/heads/icon-place';
import { ICON_PATHS, ICON_PX } from '../../../src/diagram/content/heads/icons';
import { NAME_SCALE } from '../../../src/diagram/fit';
import type { Ruler } from '../../../src/diagram/frame/ruler';
import { fitsIn, textWidthPx } from '../../../src/diagram/layout/labels';
import type { Lanes } from '../../../src/diagram/layout/lanes';
import { laneStartX, laneX, lanesBetween } from '../../../src/diagram/layout/lanes';
import { nodeAt, nodesAt } from '../../../src/diagram/structure/lane-list';
import type { LaneActions } from '../../store/view/lane-actions';
import { truncatedLine } from '../../../src/base/wording/text';
import type { Run } from '../../store/store';
import { listenToHeads } from './heads-moves';
import { laneNameLines } from '../../../src/diagram/content/heads/lane-names';
import { listText } from '../../../src/trace/labels/wording';
import { laneContext } from '../../store/host/menu-context';

export interface Heads {
  readonly element: HTMLElement;
  /** `widthPx` is the width of the column of heads when time runs rightward. */
  draw(run: Run, lanes: Lanes, viewport: HeadsViewport, widthPx: number, time: HeadTime): void;
}

/** The viewport across the lanes, and the direction of time. */
interface HeadsViewport {
  readonly across: number;
  readonly acrossPx: number;
  readonly rightward: boolean;
}

interface Head {
  readonly element: HTMLElement;
  readonly icon: SVGElement;
  readonly name: HTMLElement;
  readonly role: HTMLElement;
  readonly status: HTMLElement;
  readonly toggle: HTMLElement;
  /** Key of the rendered content, used to skip redundant DOM writes. */
  renderedKey: string;
}

/** Upper bound for the width of a character in a name, except in a few wide scripts. */
const MAX_CHAR_PX = 13;
/** Font size of a name, and of one that does not fit otherwise, scaled up for bold text. */
const NAME_PX = 13 * 1.1;
const TIGHT_NAME_PX = 11 * 1.1;
/** The font size of a status, and the width of its icon and its outline. */
const [STATUS_FONT_PX, STATUS_PAD_PX] = [10, 22];
/** Total horizontal padding of a name, and the width of its button. */
const PAD_PX = 4;
const TOGGLE_PX = 16;
/** Average width of a character in a role. */
const ROLE_CHAR_PX = 5.6;
/** A clock error is bold, and therefore wider than a role. */
const CLOCK_CHAR_PX = 6.8;
/** Maximum time to wait for a head to scroll into view before focusing it. */
const FOCUS_TIMEOUT_MS = 500;
const STATUS_ICON = { up: '', paused: 'codicon codicon-debug-pause', crashed: 'codicon codicon-circle-slash' } as const;

/** `onFocus` scrolls the lane of a node into view. */
export function createHeads(actions: LaneActions, ruler: Ruler, onFocus: (node: number) => void): Heads {
  const element = document.createElement('div');
  element.className = 'heads';
  const strip = document.createElement('div');
  strip.className = 'strip';
  strip.setAttribute('role', 'list');
  strip.setAttribute('aria-label', 'Nodes');
  const chip = document.createElement('button');
  chip.className = 'hidden-lanes';
  chip.hidden = true;
  chip.addEventListener('click', () => actions.showAll());
  element.append(strip, chip);
  const heads: Head[] = [];
  let appliedTransform = '';
  let cornerPx = -1;
  let iconPlace: IconPlace = 'none';
  let iconPlaceKey = '';
  let drawn:
    | {
        readonly run: Run;
        readonly lanes: Lanes;
        readonly across: number;
        readonly rightward: boolean;
        readonly from: number;
      }
    | undefined;
  /** Name of the node whose head is the tab stop, and of the node whose head gets the focus once it is drawn. */
  let tabStop = '';
  let pendingFocus = '';
  let pendingFocusDeadline = 0;
  const nameAt = (laneIndex: number): string | undefined =>
    drawn === undefined || laneIndex < 0 || laneIndex >= drawn.lanes.count
      ? undefined
      : drawn.run.columns.nodes[nodeAt(drawn.lanes, laneIndex)]?.id;
  strip.addEventListener('focusin', (event) => {
    tabStop = (event.target as HTMLElement).dataset['node'] ?? tabStop;
  });
  listenToHeads(strip, {
    lanes: () => ({
      edgePx: (index) =>
        drawn === undefined
          ? 0
          : Math.min(drawn.lanes.widthPx, Math.max(drawn.lanes.gutterPx, laneStartX(drawn.lanes, index))),
      count: drawn?.lanes.count ?? 0,
      across: drawn?.across ?? 0,
      rightward: drawn?.rightward === true,
    }),
    nameAt,
    focus(name) {
      requestFocus(name);
      const node = drawn?.run.columns.nodeIndex(name) ?? -1;
      if (drawn !== undefined && node >= 0) onFocus(node);
      applyPendingFocus();
    },
    actions,
  });

  return {
    element,
    draw(run, lanes, { across, acrossPx, rightward }, widthPx, time) {
      const { from, to } = lanesBetween(lanes, across + lanes.gutterPx, across + acrossPx);
      const focusedName = document.hasFocus() && strip.contains(document.activeElement) ? tabStop : '';
      while (heads.length < to - from) {
        const head = createHead();
        heads.push(head);
        strip.append(head.element);
      }
      placeIcons(run, lanes, (rightward ? widthPx : lanes.lanePx) - PAD_PX);
      heads.forEach((head, index) => {
        const laneIndex = from + index;
        if (head.element.hidden !== laneIndex >= to) head.element.hidden = laneIndex >= to;
        if (laneIndex < to) drawHead(head, run, lanes, laneIndex, time, rightward ? widthPx : 0);
      });
      const transform = across === 0 ? '' : `translate${rightward ? 'Y' : 'X'}(${-across}px)`;
      if (transform !== appliedTransform) strip.style.transform = appliedTransform = transform;
      // The corner next to the time gutter covers the heads that scroll under it.
      if (rightward && lanes.gutterPx !== cornerPx)
        element.style.setProperty('--corner', `${(cornerPx = lanes.gutterPx)}px`);
      drawn = { run, lanes, across, rightward, from };
      // Exactly one head is a tab stop: the previous one, or else the first visible one.
      const shown = heads.filter((head) => !head.element.hidden);
      const tab = shown.find(({ element: each }) => each.dataset['node'] === tabStop) ?? shown[0];
      for (const head of shown)
        if (head.element.tabIndex !== (head === tab ? 0 : -1)) head.element.tabIndex = head === tab ? 0 : -1;
      drawChip();
      // Head elements are recycled for other lanes, so the focus follows the node name.
      if (focusedName !== '' && (document.activeElement as HTMLElement | null)?.dataset['node'] !== focusedName)
        requestFocus(focusedName);
      applyPendingFocus();
    },
  };

  function placeIcons(run: Run, lanes: Lanes, namePx: number): void {
    const key = `${run.number} ${run.columns.length} ${run.tracks.length} ${namePx}`;
    if (key === iconPlaceKey && lanes.order === drawn?.lanes.order) return;
    iconPlaceKey = key;
    iconPlace = iconPlaceOf(run, lanes, (takenPx) => fitsIn(namePx - takenPx, TIGHT_NAME_PX));
  }

  function requestFocus(name: string): void {
    pendingFocus = name;
    pendingFocusDeadline = performance.now() + FOCUS_TIMEOUT_MS;
  }

  function applyPendingFocus(): void {
    // Drop the request if the lane did not scroll into view in time.
    if (performance.now() > pendingFocusDeadline) pendingFocus = '';
    if (pendingFocus === '') return;
    const head = heads.find(({ element: each }) => !each.hidden && each.dataset['node'] === pendingFocus);
    if (head === undefined) return;
    tabStop = pendingFocus;
    pendingFocus = '';
    head.element.focus();
  }

  function drawChip(): void {
    const hidden = actions.hiddenNames();
    if (chip.hidden !== (hidden.length === 0)) chip.hidden = hidden.length === 0;
    const names = listText(hidden.map((name) => truncatedLine(name, 40)));
    const title = `Show the hidden lifelines again: ${names}`;
    if (chip.hidden || chip.title === title) return;
    chip.textContent = `+${hidden.length} hidden`;
    chip.title = title;
    chip.setAttribute('aria-label', `${chip.textContent}: ${names}. Show all lifelines`);
  }

  function drawHead(head: Head, run: Run, lanes: Lanes, laneIndex: number, time: HeadTime, rightwardPx: number): void {
    const lane = nodeAt(lanes, laneIndex);
    const node = run.columns.nodes[lane];
    if (node === undefined) return;
    const availablePx = (rightwardPx || lanes.lanePx) - PAD_PX;
    const facts = headFacts(run, lane, time);
    const { status, clock, colour } = facts;
    const members = nodesAt(lanes, laneIndex);
    const equal = actions.equalTo(node.id);
    const tooltip = headTooltip(facts, members.length > 1 ? listText(equal) : node.id);
    const key = `${laneX(lanes, lane)} ${lanes.lanePx} ${rightwardPx} ${run.number} ${members.join()} ${equal.length} ${iconPlace} ${ruler.widthPx('m')} ${tooltip}`;
    if (head.renderedKey === key) return;
    head.renderedKey = key;
    const namePx = availablePx - (equal.length > 0 ? TOGGLE_PX : 0) - (iconPlace === 'beside' ? ICON_SPACE_PX : 0);
    const lines = laneNameLines(run.columns, lanes, laneIndex, fitsIn(namePx, TIGHT_NAME_PX));
    // The estimate is too small for a wide font.
    const fullSizePx = Math.max(textWidthPx(lines[0]!, NAME_PX), ruler.widthPx(lines[0]!) * NAME_SCALE);
    const isTight = lines.length > 1 || fullSizePx > namePx;
    const charPx = clock.isWrong ? CLOCK_CHAR_PX : ROLE_CHAR_PX;
    // The status has an element of its own.
    const shortRole = headSubtitle(
      { ...facts, status: 'up' },
      lines.join(''),
      (text) => text.length * charPx <= availablePx,
    );
    if (head.element.dataset['node'] !== node.id) {
      head.element.dataset['node'] = node.id;
      // VS Code shows the context menu that package.json defines for heads, and passes the name to its commands.
      head.element.dataset['vscodeContext'] = laneContext(run, node.id);
    }
    const [start, size] = [`${laneX(lanes, lane) - lanes.lanePx / 2}px`, `${lanes.lanePx}px`];
    const { style } = head.element;
    [style.left, style.width, style.top, style.height] =
      rightwardPx > 0 ? ['', '', start, size] : [start, size, '', ''];
    head.element.title = tooltip;
    // Clip only text that may overflow, because each clipped element is a separate paint chunk.
    const long = Math.max(lines[0]!.length * MAX_CHAR_PX, shortRole.length * MAX_CHAR_PX * 0.85) > namePx;
    head.element.className =
      `head icon-${iconPlace} ${status}${isTight ? ' tight' : ''}${long ? ' long' : ''}${clock.isWrong ? ' wrong-clock' : ''} ${colour}`.trim();
    const [first, second] = lines.map((each) => truncatedLine(each, 120));
    head.name.replaceChildren(first!, ...(second === undefined ? [] : [document.createElement('wbr'), second]));
    head.icon.firstElementChild!.setAttribute('d', ICON_PATHS[facts.icon]);
    if (iconPlace !== 'none') head.name.prepend(head.icon);
    head.name.classList.toggle('wrapped', second !== undefined);
    setText(head.role, truncatedLine(shortRole, 80));
    drawToggle(head, equal, members.length > 1);
    drawStatus(head, status, shortRole, availablePx);
  }
}

/** The status takes the place of the role. Its icon remains if there is no space for both words. */
function drawStatus(head: Head, status: HeadFacts['status'], shortRole: string, availablePx: number): void {
  const texts = shortRole === '' ? [] : [`${shortRole} · ${STATUS_TEXT[status]}`, shortRole];
  const fitting = texts.find((each) => textWidthPx(each, STATUS_FONT_PX) + STATUS_PAD_PX <= availablePx);
  const text = status === 'up' ? STATUS_TEXT[status] : (fitting ?? STATUS_TEXT[status]);
  if (head.status.dataset['status'] === status + text) return;
  head.status.dataset['status'] = status + text;
  head.status.textContent = text;
  if (STATUS_ICON[status] !== '') {
    const icon = document.createElement('span');
    icon.className = STATUS_ICON[status];
    icon.setAttribute('aria-hidden', 'true');
    head.status.prepend(icon);
  }
}

/** `equal` lists the nodes that share the lane, or would if it were not expanded. */
function drawToggle({ name, toggle }: Head, equal: readonly string[], isShared: boolean): void {
  if (equal.length === 0) return toggle.remove();
  name.append(toggle);
  toggle.className = `toggle codicon codicon-${isShared ? 'unfold' : 'fold'}`;
  toggle.title = `${listText(equal)} do the same. ${isShared ? 'Show a lifeline for each' : 'Show them in one lifeline'} (Enter)`;
  toggle.setAttribute('aria-label', toggle.title);
  toggle.setAttribute('aria-expanded', String(!isShared));
}

function createHead(): Head {
  const element = document.createElement('div');
  element.setAttribute('role', 'listitem');
  // The attribute makes the element focusable.
  element.setAttribute('tabindex', '-1');
  const name = document.createElement('span');
  name.className = 'name';
  const role = document.createElement('span');
  role.className = 'role';
  const status = document.createElement('span');
  status.className = 'status';
  const toggle = document.createElement('button');
  toggle.tabIndex = -1;
  element.append(name, role, status);
  return { element, icon: createIcon(), name, role, status, toggle, renderedKey: '' };
}

function createIcon(): SVGElement {
  const icon = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  icon.setAttribute('class', 'head-icon');
  icon.setAttribute('viewBox', `0 0 ${ICON_PX} ${ICON_PX}`);
  icon.setAttribute('aria-hidden', 'true');
  icon.append(document.createElementNS(icon.namespaceURI, 'path'));
  return icon;
}

function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
