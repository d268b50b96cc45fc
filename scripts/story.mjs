// Prints the number of story rows and the total number of events for each bundled scenario. Stories that do not fit
// one window are flagged. With scenario ids as arguments (`node scripts/story.mjs reply-lost`), it
// also prints the rows of those stories.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { importSource } from './build/import-source.mjs';
import { root } from './shell.mjs';

const { parseScenario, MODELS, startRun, advance, pinNote, storyEvents, groupMoments, describeWithNode, formatTime } =
  await importSource(`
  export { parseScenario } from './src/scenario/parse/parse';
  export { MODELS } from './src/models/registry';
  export { startRun, advance } from './src/scenario/run/run';
  export { pinNote } from './src/notes/user/pins';
  export { storyEvents } from './src/trace/story/story';
  export { groupMoments } from './src/diagram/structure/moments';
  export { describeWithNode } from './src/trace/labels/transcript';
  export { formatTime } from './src/base/wording/time';
`);
/** Number of rows that fit a 1280 × 800 window. */
const ROWS_PER_WINDOW = 22;
const requestedIds = process.argv.slice(2);
const read = (path) => (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : undefined);
const results = [];
for (const name of readdirSync(join(root, 'media'), { recursive: true })
  .map(String)
  // The scenarios of a puzzle need the code of a solution.
  .filter((each) => each.endsWith('.scenario.yaml') && !/^(?:puzzles|starters)/.test(each))
  .sort()) {
  const id = name.replace(/^.*[\\/]/, '').replace('.scenario.yaml', '');
  if (requestedIds.length > 0 && !requestedIds.includes(id)) continue;
  const path = `media/${name.replaceAll('\\', '/')}`;
  const { scenario } = parseScenario(read(path), MODELS, { at: path, read });
  const run = startRun(scenario);
  while (!advance(run, 100_000));
  const { trace } = run;
  const noted = scenario.notes.map((note) => pinNote(note, trace).event);
  const rows = groupMoments(trace, storyEvents(trace, noted)).all;
  results.push({ id, model: scenario.world.model.id, rows: rows.length, all: trace.length });
  if (requestedIds.length === 0) continue;
  console.log(`${id}: ${scenario.title}\n${scenario.about ?? ''}`);
  for (const [row, { events }] of rows.entries())
    for (const [k, event] of events.entries()) {
      const head = k === 0 ? `${String(row + 1).padStart(3)}  ${formatTime(trace.t[event]).padStart(12)}` : '';
      console.log(`${head.padEnd(17)}  ${`#${event}`.padStart(6)}  ${describeWithNode(trace, event, 40)}`);
    }
  console.log();
}
const idWidth = Math.max(...results.map(({ id }) => id.length));
for (const { id, model, rows, all } of results.sort((a, b) => a.model.localeCompare(b.model) || a.rows - b.rows)) {
  console.log(
    `${id.padEnd(idWidth)}  ${String(rows).padStart(5)} rows, ${String(all).padStart(5)} events  ${model}${rows > ROWS_PER_WINDOW ? '  ← more than one window' : ''}`,
  );
}
const sum = (valueOf) => results.reduce((total, each) => total + valueOf(each), 0);
console.log(
  `\n${sum(({ rows }) => rows)} rows for ${sum(({ all }) => all)} events. ` +
    `Stories of at most ${ROWS_PER_WINDOW} rows: ${results.filter(({ rows }) => rows <= ROWS_PER_WINDOW).length} of ${results.length}; ` +
    `of at most 60: ${results.filter(({ rows }) => rows <= 60).length}.`,
);
