// @module-tag slow
/** Reorders the exchanges of generated stories that have equal lines, and checks where the notes are. */
import { describe, expect, test } from 'vitest';
import { noteRuleFor } from '../../../src/notes/user/event-rule';
import { authoredLinesOf } from '../../../src/trace/authored';
import { find, matches } from '../../../src/trace/match';
import type { EventRule } from '../../../src/trace/match';
import type { Trace } from '../../../src/trace/trace';
import { open } from '../../formats/drawn';
import { createSeededRandom } from '../../models/run';
import { seeds, shareOf } from '../../sampling';

type Random = (below: number) => number;
/** The object is the identity of the line through all edits. */
type Line = { readonly text: string };
type Exchange = readonly Line[];
type Style = (name: string) => string[];

const STYLES = {
  'equal replies': (name) => [`c->>db: write ${name}`, 'db-->>c: ok'],
  'equal replies after equal calls': (name) => [`c->>db: write ${name}`, 'db->>f: copy', 'f-->>db: ack', 'db-->>c: ok'],
  'equal replies after a note': (name) => [`c->>db: write ${name}`, 'Note over db: fsync', 'db-->>c: ok'],
  'equal replies before a note': (name) => [`c->>db: write ${name}`, 'db-->>c: ok', 'Note over c: done'],
  'equal solid replies': (name) => [`c->>db: write ${name}`, 'db->>c: ok'],
  'equal requests': (name) => ['c->>db: read', `db-->>c: value ${name}`],
  'equal requests with solid replies': (name) => ['c->>db: read', `db->>c: value ${name}`],
} satisfies Record<string, Style>;

type Edit = (exchanges: readonly Exchange[], at: number, other: number, added: Exchange) => readonly Exchange[];

/** `at` is never the last exchange, because replacing that one gives the same text as rewording it. */
const EDITS = {
  swap: (all, at, other) => all.with(at, all[other]!).with(other, all[at]!),
  move: (all, at, other) => all.toSpliced(at, 1).toSpliced(other, 0, all[at]!),
  'move back': (all, at, other) => all.toSpliced(other, 1).toSpliced(at, 0, all[other]!),
  'delete and append': (all, at, _, added) => [...all.toSpliced(at, 1), added],
  delete: (all, at) => all.toSpliced(at, 1),
  insert: (all, at, _, added) => all.toSpliced(at, 0, added),
} satisfies Record<string, Edit>;

const linesOf = (texts: readonly string[]): Line[] => texts.map((text) => ({ text }));

const traceOf = (lines: readonly Line[]): Trace =>
  open(['sequenceDiagram', ...lines.map(({ text }) => text), ''].join('\n')).trace;

function read(lines: readonly Line[]): { readonly trace: Trace; readonly events: readonly number[] } {
  const trace = traceOf(lines);
  return { trace, events: authoredLinesOf(trace)!.map(({ event }) => event) };
}

/** Returns the rule with an identity of the first version, which ends after the times. */
function inFirstVersion(rule: EventRule): EventRule {
  return { ...rule, line: rule.line!.replace(/-\w+1$/, '0') };
}

type Place = 'own' | 'none' | 'deleted' | 'wrong';

interface Outcome {
  readonly edit: string;
  readonly place: Place;
  readonly placeInFirstVersion: Place;
  readonly isAboveEdit: boolean;
}

function outcomesOf(random: Random, style: Style): Outcome[] {
  const exchanges = Array.from({ length: 2 + random(7) }, (_, k) => linesOf(style(`x${k}`)));
  const [head, tail] = ['begin', 'commit'].map((word) => linesOf(random(2) === 0 ? [] : [`c->>db: ${word}`]));
  const storyOf = (all: readonly Exchange[]): Line[] => [...head!, ...all.flat(), ...tail!];
  const lines = storyOf(exchanges);
  const { trace, events } = read(lines);
  const rules = events.map((event) => noteRuleFor(trace, event));
  return Object.entries<Edit>(EDITS).flatMap(([edit, apply]) => {
    const at = random(exchanges.length - 1);
    const edited = storyOf(apply(exchanges, at, at + 1 + random(exchanges.length - at - 1), linesOf(style('y'))));
    const after = read(edited);
    return lines.map((line, k) => {
      const own = after.events[edited.indexOf(line)];
      const placeOf = (rule: EventRule): Place => {
        const found = find(after.trace, rule);
        if (found < 0) return own === undefined ? 'deleted' : 'none';
        return found === own ? 'own' : 'wrong';
      };
      const isAboveEdit = k < lines.indexOf(exchanges[at]![0]!);
      return { edit, place: placeOf(rules[k]!), placeInFirstVersion: placeOf(inFirstVersion(rules[k]!)), isAboveEdit };
    });
  });
}

/** The largest share of the notes that may lose their step. Without a dashed reply, a line is in no exchange. */
const MAX_DETACHED: { readonly [Name in keyof typeof STYLES]?: number } = {
  'equal replies before a note': 0.15,
  'equal solid replies': 0.35,
  'equal requests with solid replies': 0.35,
};

test.each(Object.entries(STYLES))('with %s, no note is on another exchange', (name, style) => {
  const all = seeds(120, 3).flatMap((seed) => outcomesOf(createSeededRandom(seed + 1), style));
  expect(all.filter(({ place, placeInFirstVersion }) => [place, placeInFirstVersion].includes('wrong'))).toEqual([]);
  expect(all.filter(({ place, isAboveEdit }) => isAboveEdit && place !== 'own')).toEqual([]);
  expect(all.filter(({ placeInFirstVersion, isAboveEdit }) => isAboveEdit && placeInFirstVersion !== 'own')).toEqual(
    [],
  );
  const max = MAX_DETACHED[name as keyof typeof STYLES] ?? 0;
  expect(shareOf(all, ({ place }) => place === 'none')).toBeLessThanOrEqual(max);
});

describe('in a story of heartbeats', () => {
  const round = (): Line[] => linesOf(['a->>b: heartbeat', 'b-->>a: ack']);
  const rounds = (count: number): Line[] => Array.from({ length: count }, round).flat();

  // The longer story is beyond the limit of the alignment.
  test.each([25, 1_300])('a note above an edit keeps its line, among 2 × %i rounds', (count) => {
    const [above, below] = [[...rounds(count), ...linesOf(['Note over a: timeout']), ...rounds(3)], rounds(count)];
    const trace = traceOf([...above, ...below]);
    const sends = matches(trace, { kind: 'send' });
    const noted = [0, 21, above.length - 3, above.length - 2].map((line) => sends[line]!);
    const rules = noted.map((event) => noteRuleFor(trace, event));
    for (const edited of [[...linesOf(['a->>b: heartbeat']), ...below], below.slice(2)]) {
      const after = traceOf([...above, ...edited]);
      expect(rules.map((rule) => find(after, rule))).toEqual(noted);
    }
  });
});

test('the notes on a deleted exchange do not pass to the next one if another is appended', () => {
  const [x, y, z] = ['x', 'y', 'z'].map((name) => linesOf(STYLES['equal replies after equal calls'](name)));
  const { trace, events } = read([...x!, ...y!]);
  const after = traceOf([...y!, ...z!]);
  const found = events.slice(0, 4).map((event) => find(after, noteRuleFor(trace, event)));
  expect(found).toEqual([-1, -1, -1, -1]);
});

test('the note on a deleted attempt does not pass to the next attempt', () => {
  const attempts = ['busy', 'busy', 'ok'].flatMap((reply) => linesOf(['a->>b: charge', `b-->>a: ${reply}`]));
  const { trace, events } = read(attempts);
  expect(find(read(attempts.toSpliced(2, 2)).trace, noteRuleFor(trace, events[2]!))).toBe(-1);
});
