// @module-tag slow
/** Writes a note on each line of generated stories and logs, edits them, and checks where the notes are. */
import { describe, expect, test } from 'vitest';
import { noteRuleFor } from '../../../src/notes/user/event-rule';
import { formatLocationHeading } from '../../../src/notes/user/location-heading';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import { pinReaderNotes } from '../../../src/workspace/runs/reader-notes';
import { find } from '../../../src/trace/match';
import { createSeededRandom } from '../../models/run';
import { seeds } from '../../sampling';
import {
  DIALECTS,
  EDITS,
  edited,
  generateFile,
  isPairedByDiff,
  mayHaveBecome,
  textsOf,
  withLineInNewExchange,
} from './edited-files';
import type { Dialect } from './edited-files';

/** The largest share of the notes on remaining lines that an edit may detach. */
const MAX_DETACHED: { readonly [edit: string]: number } = {
  append: 0,
  rename: 0,
  'insert other lines': 0.02,
  'insert a common line': 0.08,
  reword: 0.08,
  delete: 0.2,
  redirect: 0.2,
  move: 0.3,
  'insert a similar passage': 0.55,
};

interface Outcome {
  readonly edit: string;
  readonly place: 'own' | 'none' | 'deleted' | 'indistinguishable' | 'wrong';
}

function outcomesOf(seed: number, dialect: Dialect): Outcome[] {
  const random = createSeededRandom(seed);
  const file = generateFile(random, dialect);
  const { trace, events } = dialect.read(file);
  const headings = events.map((event) => formatLocationHeading({ at: noteRuleFor(trace, event) }));
  const { notes } = parseNotesFile(headings.map((heading) => `## A step <!-- ${heading} -->\n\nText\n`).join('\n'));
  const several = Array.from({ length: 3 }, () => EDITS[random(EDITS.length)]!);
  return [...EDITS.map((edit) => [edit]), several].flatMap((edits) => {
    const after = edits.reduce((each, edit) => edited(each, edit, random, dialect), file);
    const read = dialect.read(after);
    const placeOf = (line: number, event: number): Outcome['place'] => {
      const own = after.lines.findIndex(({ id }) => id === file.lines[line]!.id);
      if (event < 0) return own < 0 ? 'deleted' : 'none';
      if (event === read.events[own]) return 'own';
      return mayHaveBecome(file, line, after, read.events.indexOf(event), dialect) ? 'indistinguishable' : 'wrong';
    };
    const edit = edits.length === 1 ? edits[0]! : 'three edits';
    return pinReaderNotes(notes, read.trace, []).map(({ event }, line) => ({ edit, place: placeOf(line, event) }));
  });
}

describe.each(Object.entries(DIALECTS))('%s', (_, dialect) => {
  test('each note is on its own line or on none, and most are on their own', () => {
    const all = seeds(200, 20).flatMap((seed) => outcomesOf(seed, dialect).map((outcome) => ({ ...outcome, seed })));
    expect(all.filter(({ place }) => place === 'wrong')).toEqual([]);
    const count = (place: Outcome['place'], outcomes = all): number =>
      outcomes.filter((each) => each.place === place).length;
    expect(count('indistinguishable') / all.length).toBeLessThan(0.01);
    for (const [edit, max] of Object.entries(MAX_DETACHED)) {
      const ofEdit = all.filter((each) => each.edit === edit && each.place !== 'deleted');
      expect(count('none', ofEdit) / ofEdit.length, edit).toBeLessThanOrEqual(max);
    }
  });

  test('a deleted unique line rarely leaves its note to an equal line of a new exchange', () => {
    const outcomes = seeds(200, 20).flatMap((seed) => {
      const random = createSeededRandom(seed);
      const file = generateFile(random, dialect);
      const { trace, events } = dialect.read(file);
      const texts = textsOf(file, {});
      return texts.flatMap((text, line) => {
        if (texts.indexOf(text) !== texts.lastIndexOf(text)) return [];
        const after = withLineInNewExchange(file, line, random, dialect);
        const read = dialect.read(after);
        const found = read.events.indexOf(find(read.trace, noteRuleFor(trace, events[line]!)));
        return found >= 0 && !isPairedByDiff(textsOf(file, dialect), line, textsOf(after, dialect), found);
      });
    });
    // The oracle compares the whole files, but an identity has only the neighbours of its line.
    expect(outcomes.filter((isWrong) => isWrong).length / outcomes.length).toBeLessThan(0.08);
  });
});
