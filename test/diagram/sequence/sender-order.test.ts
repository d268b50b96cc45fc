// @module-tag slow
/** What a node sends stands above whatever that node does later. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../../src/diagram/content/sequence/diagram';
import type { Row } from '../../../src/diagram/content/sequence/rows';
import { KIND } from '../../../src/trace/trace';
import type { Trace } from '../../../src/trace/trace';
import { bundledFiles, idOf } from '../../bundled';
import { storyNamed, storyPart } from './pictures';

/** Returns the events of a node that a row shows: the send of an arrow that starts in it, or the events of a note. */
function actionsIn(trace: Trace, row: Row, noted: ReadonlySet<number>): readonly number[] {
  if (row.branches.length > 0) return [];
  if (row.is === 'note') return row.events.filter((event) => trace.kind[event] !== KIND.violation);
  const isDuplicate = row.events[0] !== row.send && trace.partner[row.send] !== row.events[0];
  return row.send < 0 || isDuplicate || row.departure !== undefined || noted.has(row.send) ? [] : [row.send];
}

function sendsBelowLaterActions(trace: Trace, rows: readonly Row[]): string[] {
  const noted = new Set(rows.flatMap((row) => (row.is === 'note' ? row.events : [])));
  const latest = new Map<number, { readonly us: number; readonly row: Row }>();
  const defects: string[] = [];
  for (const row of rows)
    for (const event of actionsIn(trace, row, noted)) {
      const [node, us] = [trace.node[event]!, trace.t[event]!];
      const above = latest.get(node);
      if (above === undefined || us >= above.us) latest.set(node, { us, row });
      else if (trace.kind[event] === KIND.send)
        defects.push(
          `${row.is} “${row.paragraphs.join(' ')}” (${us}) is below ${above.row.is} “${above.row.paragraphs.join(' ')}” (${above.us})`,
        );
    }
  return defects;
}

/** Too many messages cross in these runs for a slope each, so some stay horizontal at their arrival. */
const CROWDED: readonly string[] = ['voice-figures'];

test.each(bundledFiles('.scenario.yaml').map(({ path }) => idOf(path)))('each sender of %s keeps its order', (id) => {
  const story = storyNamed(id);
  const { rows } = sequenceDiagramOf(runToEnd(sceneOf(story.trace)), storyPart(story));
  const defects = sendsBelowLaterActions(story.trace, rows);
  expect(defects.length > 0, defects.join('\n')).toBe(CROWDED.includes(id));
});
