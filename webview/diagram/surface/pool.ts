/**
 * SVG layers with pooled elements. Shapes with the same class share one path (see `shapes.ts`). Each label keeps its
 * text element while it is on screen, and new labels reuse free elements. Attributes are written only when they change,
 * because DOM writes dominate the cost.
 */
import type { Anchor, Layer, Slant } from '../../../src/diagram/frame/layer';
import { isolateRtl } from '../../../src/base/wording/bidi';
import { rightwardPath } from '../../../src/diagram/layout/rightward';
import { hasMark, withMark } from './mark-classes';
import type { Mark } from './mark-classes';
import { round } from '../../../src/diagram/layout/round';
import { createShapes } from './shapes';
import type { Shape } from './shapes';

/** A layer whose content can be dimmed in place, which is cheaper than a redraw. */
export interface PooledLayer extends Layer {
  /** The shapes of the current frame, by key. */
  readonly shapes: ReadonlyMap<number, Shape>;
  /** Writes up to `maxElements` deferred elements. Returns the number written, which is lower if none are left. */
  flush(maxElements: number): number;
  /** Sets the direction of time for the following frames. */
  setRightward(rightward: boolean): void;
  /** Sets or clears the `dim` class of each item, by key. */
  dim(isDim: (key: number) => boolean): void;
  /** Sets or clears the `ahead` class of each label, by key and position, and of each shape, by key. */
  markAhead(isAhead: (key: number, along: number) => boolean): void;
}

interface TextProps {
  className: string;
  content: string;
  x: number;
  y: number;
  anchor: Anchor;
  slant: Slant | undefined;
}

interface Slot {
  readonly element: SVGElement;
  readonly current: TextProps;
}

const SVG = 'http://www.w3.org/2000/svg';
/** Maximum number of spare elements per layer. The rest are removed after a crowded frame. */
const MAX_SPARE_ELEMENTS = 16;

export function createLayer(parent: SVGElement): PooledLayer {
  const shapes = createShapes(parent);
  const texts = createTexts(parent);
  let rightward = false;

  return {
    shapes: shapes.recorded,
    begin() {
      shapes.begin();
      texts.begin();
    },
    path: (key, className, d, x = 0, y = 0, kind) =>
      rightward
        ? shapes.show(key, className, rightwardPath(d), y, x, kind)
        : shapes.show(key, className, d, x, y, kind),
    glyph: (key, className, d, x, y, kind) =>
      rightward ? shapes.show(key, className, d, y, x, kind) : shapes.show(key, className, d, x, y, kind),
    text: (key, className, content, x, y, anchor = 'start', slant) =>
      texts.show(key, { className, content, x, y, anchor, slant }),
    end(late) {
      shapes.end();
      texts.end();
      if (late === undefined) flush(Infinity);
    },
    flush,
    setRightward(next) {
      rightward = next;
    },
    dim(isDim) {
      shapes.mark('dim', isDim);
      texts.mark('dim', isDim);
    },
    markAhead(isAhead) {
      shapes.mark('ahead', (key) => isAhead(key, -Infinity));
      texts.mark('ahead', isAhead, rightward);
    },
  };

  function flush(maxElements: number): number {
    const written = shapes.flush(maxElements);
    return written < maxElements ? written + texts.flush(maxElements - written) : written;
  }
}

function writeText({ element, current }: Slot, { content, x, y, anchor, slant }: TextProps): void {
  if (current.content !== content) {
    current.content = content;
    const text = isolateRtl(content);
    // Updating the text node is cheaper than replacing it.
    if (element.firstChild === null) element.textContent = text;
    else element.firstChild.nodeValue = text;
  }
  if (current.x !== x || current.y !== y || current.slant?.sin !== slant?.sin) {
    current.x = x;
    current.y = y;
    current.slant = slant;
    setPosition(element, round(x), round(y), slant);
  }
  if (current.anchor !== anchor) {
    current.anchor = anchor;
    element.setAttribute('text-anchor', anchor);
  }
}

function setClass({ element, current }: Slot, className: string): void {
  if (current.className === className) return;
  current.className = className;
  element.setAttribute('class', className);
}

/**
 * Positions text with `x` and `y` where possible. Each `transform` creates a paint chunk, and the browser walks all
 * chunks on every change. Only slanted text needs a transform.
 */
function setPosition(element: SVGElement, x: number, y: number, slant: Slant | undefined): void {
  if (slant === undefined) {
    element.removeAttribute('transform');
    element.setAttribute('x', String(x));
    element.setAttribute('y', String(y));
    return;
  }
  const { cos, sin } = slant;
  element.removeAttribute('x');
  element.removeAttribute('y');
  element.setAttribute(
    'transform',
    `matrix(${cos.toFixed(4)} ${sin.toFixed(4)} ${(-sin).toFixed(4)} ${cos.toFixed(4)} ${x} ${y})`,
  );
}

/**
 * Manages the text elements of a layer. A frame records the desired labels, and the flush writes the differences. New
 * labels are written last, when the free elements are known: reusing an element of the same class is much cheaper.
 */
function createTexts(parent: SVGElement) {
  const shown = new Map<number, Slot>();
  /** Labels recorded in the current frame. */
  const desired = new Map<number, TextProps>();
  /** Pending writes: updates of existing labels, and new labels. */
  let updates: [Slot, TextProps][] = [];
  let additions: [number, TextProps][] = [];
  /** Elements that are still visible but no longer belong to a label. */
  let free: Slot[] = [];
  let spare: Slot[] = [];

  return {
    begin(): void {
      desired.clear();
    },
    show(key: number, props: TextProps): void {
      desired.set(key, props);
    },
    end(): void {
      updates = [];
      additions = [];
      for (const [key, slot] of shown) {
        if (desired.has(key)) continue;
        shown.delete(key);
        free.push(slot);
      }
      for (const [key, props] of desired) {
        const slot = shown.get(key);
        if (slot === undefined) {
          additions.push([key, props]);
          continue;
        }
        // The mark `ahead` depends on the step, not on the drawing, so a redraw keeps it.
        props.className = withMark(props.className, 'ahead', hasMark(slot.current.className, 'ahead'));
        if (!hasSameProps(slot.current, props)) updates.push([slot, props]);
      }
    },
    /** Writes up to `maxElements` elements. Returns the number written, which is lower if none are left. */
    flush(maxElements: number): number {
      const batch = updates.splice(0, maxElements);
      for (const [slot, props] of batch) applyProps(slot, props);
      const rest = maxElements - batch.length;
      const written = additions.length > 0 && rest > 0 ? batch.length + flushAdditions(rest) : batch.length;
      if (updates.length + additions.length === 0 && free.length > 0) recycleFreeSlots();
      return written;
    },
    /** Toggles a class on each label, by key and position on the time axis. */
    mark(name: Mark, isMarked: (key: number, along: number) => boolean, rightward = false): void {
      for (const [key, slot] of shown) {
        const { className, x, y } = slot.current;
        setClass(slot, withMark(className, name, isMarked(key, rightward ? x : y)));
      }
    },
  };

  function flushAdditions(maxElements: number): number {
    const slotsByClass = new Map<string, Slot[]>();
    for (const slot of [...spare, ...free]) {
      const slots = slotsByClass.get(slot.current.className);
      if (slots === undefined) slotsByClass.set(slot.current.className, [slot]);
      else slots.push(slot);
    }
    let written = 0;
    const unmatched: [number, TextProps][] = [];
    for (const addition of additions) {
      const slot = written < maxElements ? slotsByClass.get(addition[1].className)?.pop() : undefined;
      if (slot === undefined) {
        unmatched.push(addition);
        continue;
      }
      assign(addition[0], slot, addition[1]);
      written += 1;
    }
    const rest = [...slotsByClass.values()].flat();
    const batch = unmatched.splice(0, maxElements - written);
    for (const [key, props] of batch) assign(key, rest.pop() ?? createSlot(), props);
    additions = unmatched;
    spare = [];
    free = rest;
    return written + batch.length;
  }

  function assign(key: number, slot: Slot, props: TextProps): void {
    shown.set(key, slot);
    applyProps(slot, props);
    if (slot.element.style.display !== '') slot.element.style.display = '';
  }

  function applyProps(slot: Slot, props: TextProps): void {
    writeText(slot, props);
    setClass(slot, props.className);
  }

  /** Hides the free elements, and removes those that exceed the pool size. */
  function recycleFreeSlots(): void {
    const slots = [...spare, ...free];
    free = [];
    spare = slots.slice(0, MAX_SPARE_ELEMENTS);
    for (const { element } of spare) if (element.style.display === '') element.style.display = 'none';
    for (const { element } of slots.slice(MAX_SPARE_ELEMENTS)) element.remove();
  }

  function createSlot(): Slot {
    const element = document.createElementNS(SVG, 'text');
    parent.append(element);
    return { element, current: { className: '', content: '', x: NaN, y: NaN, anchor: 'start', slant: undefined } };
  }
}

function hasSameProps(current: TextProps, props: TextProps): boolean {
  return (
    current.className === props.className &&
    current.content === props.content &&
    current.x === props.x &&
    current.y === props.y &&
    current.anchor === props.anchor &&
    current.slant?.sin === props.slant?.sin
  );
}
