/** Measures *Present* in a VS Code server, from the command to the first page of a document with 40 diagrams. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../scripts/shell.mjs';
import { CHAPTERS } from '../../src/notes/course/chapters';
import type { Gallery } from '../../src/notes/course/gallery';
import { pathOf } from '../../src/notes/course/paths';
import { startTestServer } from '../vscode/workbench/server';
import { openWorkbench } from '../vscode/workbench/workbench';
import type { Workbench } from '../vscode/workbench/workbench';
import { median } from './figure';
import type { Figure } from './figure';

const DIAGRAMS = 40;
const RUNS = 3;

export async function bench(): Promise<Figure[]> {
  const server = await startTestServer();
  const workbench = await openWorkbench({ server });
  try {
    await workbench.writeFile('one.md', documentWith(1));
    await workbench.writeFile('talk.md', documentWith(DIAGRAMS));
    const firstMs = await firstPageMs(workbench, 'talk.md');
    const [many, one]: [number[], number[]] = [[], []];
    for (let run = 0; run < RUNS; run++) {
      many.push(await firstPageMs(workbench, 'talk.md'));
      one.push(await firstPageMs(workbench, 'one.md'));
    }
    return [
      { name: `Present, ${DIAGRAMS} diagrams, after the start`, value: firstMs, unit: 'ms', note: 'one sample' },
      { name: `Present, ${DIAGRAMS} diagrams`, value: median(many), unit: 'ms', note: 'target: at most 1,000' },
      { name: 'Present, one diagram', value: median(one), unit: 'ms' },
    ];
  } finally {
    await workbench.close();
    await server.stop();
  }
}

/** The lessons are spread over all chapters. */
function documentWith(count: number): string {
  const gallery = JSON.parse(readFileSync(join(root, 'dist', 'gallery.json'), 'utf8')) as Gallery;
  const lessons = [...new Set([...CHAPTERS.keys()].flatMap((chapter) => pathOf(gallery, chapter)))];
  const sections = Array.from({ length: count }, (_, k) => {
    const { id } = lessons[Math.floor((k * lessons.length) / count)]!;
    return `## Part ${k + 1}\n\n\`\`\`faultline\nscenario: ${id}\n\`\`\`\n`;
  });
  return ['# Talk\n', ...sections].join('\n');
}

async function firstPageMs(workbench: Workbench, file: string): Promise<number> {
  await workbench.reset();
  await workbench.openFile(file);
  const startMs = performance.now();
  await Promise.all([workbench.execute('faultline.present'), workbench.webview('#player > *')]);
  return Math.round(performance.now() - startMs);
}
