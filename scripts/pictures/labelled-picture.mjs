// Generates the annotated diagram in docs/diagram.md from the CLI's SVG output. Run `npm run build`, then
//   node scripts/pictures/labelled-picture.mjs [file]
// Each label finds its target by the first words of a text (prefix `=`) or by CSS class (prefix `.`), so the labels
// survive layout changes.
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { fail, root, say } from '../shell.mjs';
import { withPage } from './browser.mjs';
import { shrinkPng } from './small-png.mjs';

const SCENARIO = 'lease-expires-fenced';
const MARGIN_PX = 10;
const LABELS = [
  { side: 'left', at: '.head-icon', text: 'A node. Its lifeline runs down from here.' },
  { side: 'left', at: '=leader', text: 'A block is a period. This one is a role.' },
  { side: 'left', at: '=paused', text: 'The process is paused.' },
  { side: 'right', at: '=Granted token 2', text: 'A message. Its slope shows that it takes time.' },
  { side: 'right', at: '.strip.safe.client-1', text: 'A strip is the state of a node, in the colour of its writer.' },
  { side: 'right', at: '.ring-plate', text: 'The result. A ring marks the event that decides it.' },
  {
    side: 'right',
    at: '.page-bar',
    text: 'The result bar: green for a remedy, red for a failure.',
  },
];

const target = resolve(process.argv[2] ?? join(root, 'media', 'screenshots', 'diagram-labelled.png'));
const rendered = spawnSync(
  process.execPath,
  [join(root, 'dist', 'cli.js'), 'run', SCENARIO, '--format', 'svg', '--story'],
  {
    encoding: 'utf8',
  },
);
if (rendered.status !== 0 && rendered.status !== 1) fail(`The CLI failed to render the diagram: ${rendered.stderr}`);

await withPage({ viewport: { width: 1240, height: 1000 } }, async (page) => {
  await page.setContent(`<style>
    body { margin: 0; position: relative; width: max-content; padding: 0 200px; background: white; font: 13px system-ui, sans-serif; }
    .label { position: absolute; width: 170px; box-sizing: border-box; padding: 4px 8px; border-radius: 4px; background: #0b5cad; color: white; }
    #lines { position: absolute; inset: 0; width: 100%; height: 100%; pointer-events: none; }
  </style>${rendered.stdout}<svg id="lines"></svg>`);
  const missing = await page.evaluate(addLabels, LABELS);
  if (missing.length > 0) fail(`Label targets not found: ${missing.join(', ')}. Update LABELS.`);
  const { width } = await page.locator('body').boundingBox();
  const sentence = await page.locator('.page-bar').boundingBox();
  const clip = { x: 0, y: 0, width, height: sentence.y + sentence.height + 8 };
  await page.screenshot({ path: target, fullPage: true, clip });
  shrinkPng(target, MARGIN_PX);
  say(target);
});

/** Adds the labels; runs in the page. Returns the targets that were not found. */
function addLabels(labels) {
  const lines = document.getElementById('lines');
  const width = document.body.offsetWidth;
  const nextTop = { left: 0, right: 0 };
  const missing = [];
  const anchored = labels.flatMap((each) => {
    const element = each.at.startsWith('.')
      ? document.querySelector(each.at)
      : [...document.querySelectorAll('text')].find(({ textContent }) =>
          `${textContent} `.replace(',', '').startsWith(`${each.at.slice(1)} `),
        );
    if (!element) {
      missing.push(each.at);
      return [];
    }
    const box = element.getBoundingClientRect();
    const y = (box.top + box.bottom) / 2;
    return [{ ...each, x: each.side === 'left' ? box.left - 8 : box.right + 8, y }];
  });
  for (const { side, text, x, y } of anchored.sort((a, b) => a.y - b.y)) {
    const box = document.createElement('div');
    box.className = 'label';
    box.textContent = text;
    document.body.append(box);
    const top = Math.max(nextTop[side], y - box.offsetHeight / 2);
    nextTop[side] = top + box.offsetHeight + 8;
    box.style.top = `${top}px`;
    box.style.left = `${side === 'left' ? 12 : width - 182}px`;
    const from = [side === 'left' ? 182 : width - 182, top + box.offsetHeight / 2];
    lines.insertAdjacentHTML(
      'beforeend',
      `<line x1="${from[0]}" y1="${from[1]}" x2="${x}" y2="${y}" stroke="#0b5cad" stroke-width="1.5"/><circle cx="${x}" cy="${y}" r="3.5" fill="#0b5cad"/>`,
    );
  }
  return missing;
}
