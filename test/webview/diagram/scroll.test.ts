import { describe, expect, test } from 'vitest';
import { createScrollModel } from '../../../webview/diagram/viewport/scroll';

describe("diagram within the browser's scroll limit", () => {
  test('scrolls one to one', () => {
    const scroll = createScrollModel();
    scroll.resize(5000, 800);
    expect(scroll.canvasPx).toBe(5000);
    expect(scroll.scrolled(1234)).toBe(true);
    expect(scroll.top).toBe(1234);
    scroll.moveTo(9999);
    expect(scroll.top).toBe(4200);
    expect(scroll.scrollTop).toBe(4200);
  });

  test('does not scroll if it is smaller than the viewport', () => {
    const scroll = createScrollModel();
    scroll.resize(300, 800);
    scroll.moveTo(50);
    expect(scroll.top).toBe(0);
  });
});

describe("diagram beyond the browser's scroll limit", () => {
  const total = 28_000_000_000;
  const tall = () => {
    const scroll = createScrollModel();
    scroll.resize(total, 1000);
    return scroll;
  };

  test('caps the scrollable height', () => {
    expect(tall().canvasPx).toBe(8_000_000);
  });

  test('applies small movements one to one', () => {
    const scroll = tall();
    scroll.moveTo(1_000_000_000);
    const top = scroll.top;
    scroll.scrolled(scroll.scrollTop + 100);
    expect(scroll.top).toBe(top + 100);
  });

  test('scales scrollbar drags proportionally', () => {
    const scroll = tall();
    scroll.scrolled((8_000_000 - 1000) / 2);
    expect(scroll.top / total).toBeCloseTo(0.5, 3);
  });

  test('can reach both ends', () => {
    const scroll = tall();
    scroll.scrolled(8_000_000 - 1000);
    expect(scroll.top).toBe(total - 1000);
    scroll.scrolled(0);
    expect(scroll.top).toBe(0);
  });

  test('ignores the rounded echo of a programmatic scroll', () => {
    const scroll = tall();
    scroll.moveTo(123_456_789);
    const top = scroll.top;
    expect(scroll.scrolled(Math.round(scroll.scrollTop))).toBe(false);
    expect(scroll.top).toBe(top);
  });
});
