// @module-tag slow
/** The sequence diagram: Mermaid loads under the page's content security policy, and its SVG is sanitized. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { openPanels } from './harness';
import type { Panels } from './harness';
import { mermaidName, mermaidText } from '../../../src/formats/mermaid/syntax/escape';
import { sequenceSource } from './samples';

let panels: Panels;
beforeAll(async () => {
  panels = await openPanels();
});
beforeEach(() => panels.setSize(700, 500));
afterAll(() => panels?.close());

const drawn = (times = 1): Promise<unknown> =>
  panels.page.waitForFunction(
    (wanted) => window.dispatched.filter(({ name }) => name === 'sequence-drawn').length >= wanted,
    times,
  );
const texts = (selector: string): Promise<string[]> =>
  panels.page.locator(`fl-sequence-view svg ${selector}`).allTextContents();
const highlighted = (): Promise<unknown> =>
  panels.page.locator('svg .highlight').evaluate((band) => {
    const { top, bottom } = band.getBoundingClientRect();
    const isInside = ({ y }: DOMRect): boolean => top <= y && y <= bottom;
    return [...band.parentNode!.querySelectorAll('text')]
      .filter((text) => isInside(text.getBoundingClientRect()))
      .map((text) => text.textContent);
  });

test('loads Mermaid only when the tab becomes active', async () => {
  await panels.mount('fl-sequence-view', { source: sequenceSource(3), active: false });
  expect(await panels.page.evaluate(() => 'faultlineMermaid' in globalThis)).toBe(false);
  await panels.change({ active: true });
  await drawn();
  expect(await panels.page.evaluate(() => 'faultlineMermaid' in globalThis)).toBe(true);
  expect(await texts('.messageText')).toEqual(['Charge {amount: 10}', 'Reply', 'Charge {amount: 10}']);
  expect(panels.errors).toEqual([]);
});

test('ends a lost message with a cross, and colours it like no other message', async () => {
  await panels.mount('fl-sequence-view', { source: 'sequenceDiagram\na->>b: m\na-)b: m\na-xb: m\n', active: true });
  await drawn();
  expect(await panels.page.locator('.message:has(polyline + polyline)').count()).toBe(1);
  const [delivered, async, lost] = await panels.page
    .locator('.message > line')
    .evaluateAll((lines) => lines.map((line) => getComputedStyle(line).stroke));
  expect(async).toBe(delivered);
  expect(lost).not.toBe(delivered);
});

test('extends the lifelines to the last line of a long diagram', async () => {
  await panels.mount('fl-sequence-view', { source: sequenceSource(90), active: true });
  await drawn();
  const bottomsOf = (selector: string): Promise<number[]> =>
    panels.page.locator(selector).evaluateAll((lines) => lines.map((line) => Number(line.getAttribute('y2'))));
  const lastLine = Math.max(...(await bottomsOf('.message > line')));
  expect(lastLine).toBeGreaterThan(2000);
  const lifelines = await bottomsOf('.actor-line');
  expect(lifelines.map((bottom) => bottom >= lastLine)).toEqual([true, true, true]);
});

test('renders the title of an export', async () => {
  const title = 'Write skew: a #1; b < c';
  await panels.mount('fl-sequence-view', {
    source: `sequenceDiagram\ntitle ${mermaidText([title])}\na->>b: m\n`,
    active: true,
  });
  await drawn();
  expect(await texts('text')).toContain(title);
});

test('highlights and reveals the current line without rendering again', async () => {
  await panels.mount('fl-sequence-view', {
    source: sequenceSource(40),
    range: 'Events 41–80',
    highlight: [2],
    active: true,
  });
  await drawn();
  expect(await panels.text()).toContain('Events 41–80');
  await panels.page
    .locator('fl-sequence-view .scroller svg')
    .first()
    .evaluate((svg) => svg.setAttribute('data-kept', 'yes'));
  await panels.change({ highlight: [38] });
  const layout = await panels.page.evaluate(() => {
    const root = document.querySelector('fl-sequence-view')!.shadowRoot!;
    const band = root.querySelector('.highlight')!.getBoundingClientRect();
    const scroller = root.querySelector('.scroller')!.getBoundingClientRect();
    const heads = root.querySelector('.heads')!.getBoundingClientRect();
    return {
      bands: root.querySelectorAll('.highlight').length,
      below: band.top - heads.bottom,
      above: scroller.bottom - band.bottom,
      heads: heads.top - scroller.top,
    };
  });
  expect(layout.bands).toBe(1);
  expect(layout.below).toBeGreaterThanOrEqual(0);
  expect(layout.above).toBeGreaterThanOrEqual(0);
  expect(Math.abs(layout.heads)).toBeLessThan(2);
  expect(await panels.page.locator('fl-sequence-view .scroller svg').first().getAttribute('data-kept')).toBe('yes');
});

test('counts notes as lines', async () => {
  const source =
    'sequenceDiagram\n  participant a\n  participant b\n  a->>b: one\n  Note over b: two\n  a->>b: three\n';
  await panels.mount('fl-sequence-view', { source, highlight: [1], active: true });
  await drawn();
  expect(await highlighted()).toEqual(['two']);
  await panels.change({ highlight: [2] });
  expect(await highlighted()).toEqual(['three']);
});

test('renders only the last of several sources, and keeps the old diagram until then', async () => {
  await panels.mount('fl-sequence-view', { source: sequenceSource(30), active: true });
  await drawn();
  const result = await panels.page.evaluate(async () => {
    const view = document.querySelector('fl-sequence-view')!;
    const blank: boolean[] = [];
    let watching = true;
    const watch = (): void => {
      blank.push(view.shadowRoot!.querySelector('.scroller svg .messageText') === null);
      if (watching) requestAnimationFrame(watch);
    };
    watch();
    const done = new Promise((resolve) => {
      view.addEventListener('sequence-drawn', resolve, { once: true });
    });
    for (let i = 1; i <= 10; i++) {
      view.source = `sequenceDiagram\n  a->>b: number ${i}\n`;
      await view.updateComplete;
    }
    await done;
    watching = false;
    return {
      blank: blank.some(Boolean),
      texts: [...view.shadowRoot!.querySelectorAll('.messageText')].map((text) => text.textContent),
    };
  });
  expect(result).toEqual({ blank: false, texts: ['number 10'] });
});

test('shows a parse error until the next source replaces it', async () => {
  await panels.mount('fl-sequence-view', { source: 'sequenceDiagram\n  a->>\n', active: true });
  await drawn();
  expect(await panels.page.getByRole('alert').innerText()).toContain('Error at line 2');
  expect(await panels.page.locator('body > svg, body > [id^="dfaultline"]').count()).toBe(0);
  await panels.change({ source: sequenceSource(2) });
  await drawn(2);
  expect(await panels.page.getByRole('alert').count()).toBe(0);
  expect((await texts('.messageText')).length).toBe(2);
});

test('rejects other kinds of Mermaid diagrams', async () => {
  await panels.mount('fl-sequence-view', { source: 'flowchart LR\n  a --> b\n', active: true });
  await drawn();
  expect(await panels.page.getByRole('alert').innerText()).toContain('can’t be shown');
});

describe('hostile names', () => {
  const HOSTILE = [
    '<script>alert(1)</script>',
    '<img src=x onerror=alert(1)>',
    '"><svg onload=alert(1)>',
    '</text><foreignObject><body onload=alert(1)>',
    '<a href="javascript:alert(1)">x</a>',
    '%%{init: {"securityLevel": "loose", "themeCSS": "*{background:url(https://example.org)}"}}%%',
    'click a href "javascript:alert(1)"',
    'a; b: c #35; & \\ ` $ {{x}}',
    'style=background:url(https://example.org/x)',
    'end',
    '__proto__',
    '"',
    '',
    '\u202Egnp.exe',
    'x'.repeat(500),
  ];

  test.each(HOSTILE)('draws the escaped name %j as text', async (name) => {
    const source = `sequenceDiagram\n    participant n0 as ${mermaidName([name])}\n    participant n1 as shop\n    n0->>n1: ${mermaidText([name])}\n    Note over n1: ${mermaidText([name])}\n`;
    await panels.mount('fl-sequence-view', { source, active: true });
    await drawn();
    expect(await panels.page.getByRole('alert').count()).toBe(0);
    expect((await texts('.messageText')).length).toBe(1);
    if (name.length < 60 && /^[\x20-\x7e]+$/.test(name)) expect(await texts('.messageText')).toEqual([name]);
    expect(await unsafeElements()).toEqual([]);
    expect(panels.errors).toEqual([]);
  });

  test.each(HOSTILE)('stays safe if %j is not escaped', async (name) => {
    await panels.mount('fl-sequence-view', {
      source: `sequenceDiagram\n  participant n0 as ${name}\n  n0->>n0: ${name}\n`,
      active: true,
    });
    await drawn();
    expect(await unsafeElements()).toEqual([]);
    expect(panels.errors).toEqual([]);
  });

  test('removes scripts, handlers and external references from an SVG', async () => {
    const sanitized = await panels.page.evaluate(() => {
      const svg =
        window.safeSvg(`<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" onload="alert(1)" viewBox="0 0 9 9">
        <script>alert(1)</script><style>@import "https://example.org/x.css";</style>
        <foreignObject><body xmlns="http://www.w3.org/1999/xhtml"><img src="x" onerror="alert(1)"/></body></foreignObject>
        <a xlink:href="javascript:alert(1)"><text>link</text></a><image href="https://example.org/x.png"/><use href="https://example.org/#x"/>
        <g onclick="alert(1)" style="background:url(https://example.org)" class="kept"><text x="1" font-family="x">kept <tspan>text</tspan></text>
          <line marker-end="url(https://example.org/#m)"/><line marker-end="url(#m-1)"/><animate attributeName="href" to="javascript:alert(1)"/><set attributeName="onclick" to="alert(1)"/></g>
        <script xmlns="http://www.w3.org/1999/xhtml">alert(1)</script></svg>`)!;
      return svg.outerHTML.replace(/\s+/g, ' ').replace(/> </g, '><');
    });
    expect(sanitized).toBe(
      '<svg viewBox="0 0 9 9"><g class="kept"><text x="1">kept <tspan>text</tspan></text><line></line><line></line></g></svg>',
    );
  });

  test('rejects input that is not a valid SVG', async () => {
    const rejected = await panels.page.evaluate(() =>
      [
        '',
        'text',
        '<html xmlns="http://www.w3.org/1999/xhtml"/>',
        '<svg/>',
        '<svg xmlns="http://www.w3.org/2000/svg"><g>',
      ].map((text) => window.safeSvg(text) === undefined),
    );
    expect(rejected).toEqual([true, true, true, true, true]);
  });
});

/** Lists elements in the diagram or the page that could run a script or load a resource. */
function unsafeElements(): Promise<string[]> {
  return panels.page.evaluate(() => {
    const view = document.querySelector('fl-sequence-view')!.shadowRoot!;
    const elements = [...view.querySelectorAll('*'), ...document.querySelectorAll('body *')];
    return elements.flatMap((element) => {
      const bad = [...element.attributes].filter(
        ({ name, value }) =>
          /^on|^xlink|^href$/.test(name) ||
          (name === 'style' && !/^min-width: [\d.]+px;$/.test(value)) ||
          /javascript:|url\((?!#)/i.test(value),
      );
      const tag =
        /^(script|foreignobject|img|image|iframe|a|use|style|object|embed)$/i.test(element.localName) &&
        !element.matches('body > script');
      return tag || bad.length > 0 ? [element.outerHTML.slice(0, 200)] : [];
    });
  });
}
