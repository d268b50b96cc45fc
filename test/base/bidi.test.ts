import { describe, expect, it } from 'vitest';
import { mermaidName, mermaidText } from '../../src/formats/mermaid/syntax/escape';
import { xmlText } from '../../src/formats/svg/xml';
import { isolateRtl } from '../../src/base/wording/bidi';
import { eventSentence } from '../../src/diagram/labels/event-labels';

const SHOP = 'متجر';
const ALICE = 'אליס';

describe('isolated', () => {
  it('leaves left-to-right text unchanged', () => {
    for (const text of ['', 'alice sends Charge to shop {amount: 10}', 'узел 1 → ノード', 'é\u0301'])
      expect(isolateRtl(text)).toBe(text);
  });

  it('wraps each right-to-left name in isolate characters', () => {
    expect(isolateRtl(`${ALICE} sends Charge to ${SHOP}: 10 ms`)).toBe(
      `\u2068${ALICE}\u2069 sends Charge to \u2068${SHOP}\u2069: 10 ms`,
    );
    expect(isolateRtl(`${ALICE}, ${SHOP} | bank`)).toBe(`\u2068${ALICE}\u2069, \u2068${SHOP}\u2069 | bank`);
  });

  it('isolates a name with several words, marks or digits as one unit', () => {
    for (const name of [`${SHOP}-2`, `${SHOP} ${SHOP}`, `${ALICE}_1`, 'שָׁלוֹם'])
      expect(isolateRtl(`to ${name} (late)`)).toBe(`to \u2068${name}\u2069 (late)`);
  });
});

it('isolates names in sentences, SVG and Mermaid, and escapes bidi controls inside a name', () => {
  const event = { index: 3, t: 10, node: ALICE, kind: 'send', label: 'Charge', other: SHOP } as const;
  expect(eventSentence(event)).toBe(`\u2068${ALICE}\u2069 sends Charge to \u2068${SHOP}\u2069`);
  expect(xmlText(`${SHOP}: 10\u2069`)).toBe(`\u2068${SHOP}\u2069: 10\\u2069`);
  expect(mermaidName([SHOP])).toBe(`#8296;${SHOP}#8297;`);
  expect(mermaidText([`Charge to ${SHOP} 10`])).toBe(`Charge to #8296;${SHOP}#8297; 10`);
});
