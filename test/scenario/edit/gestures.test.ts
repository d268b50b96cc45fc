// @module-tag slow
/**
 * Applies random gesture sequences to the bundled scenarios in various YAML styles. Each edit must make exactly the
 * requested change or be rejected with a reason, and undoing all edits must restore the file.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { openDraft } from '../../../src/scenario/edit/draft';
import type { Draft } from '../../../src/scenario/edit/draft';
import { editScenario } from '../../../src/scenario/edit/edit-scenario';
import { arrivalOf, messageOf } from '../../../src/scenario/edit/messages';
import { applyEdit } from '../../../src/scenario/edit/text-edit';
import type { TextEdit } from '../../../src/scenario/edit/text-edit';
import type { Files } from '../../../src/scenario/parse/extend';
import { cutsReliable } from '../../../src/scenario/reliable';
import { judge } from '../../../src/scenario/run/expect';
import { runScenario } from '../../../src/scenario/run/run';
import type { Scenario } from '../../../src/scenario/scenario';
import type { EventDetails, Trace } from '../../../src/trace/trace';
import { KIND } from '../../../src/trace/trace';
import { bundledFiles, idOf } from '../../bundled';
import { gestureSeeds, gestureOf } from './asking';
import type { SeededGesture } from './asking';
import type { GestureSeed } from './asking';
import { FORMS } from './forms';
import { sampleOf, scaled } from '../../sampling';
import { inverseOf } from './inverse';

const all = bundledFiles('.scenario.yaml');
const bundled = all.filter(({ text }) => !/^extend:/m.test(text)).map(({ path, text }) => ({ id: idOf(path), text }));
const REJECTION_CODES =
  /^(no-note|no-change|no-fault|no-operation|no-neighbour|not-a-message|own-message|lost|copied|too-early|too-long|no-event|invalid)$/;

describe('gestures on the bundled scenarios', () => {
  it('apply and undo correctly in any sequence', async () => {
    const sequence = fc.array(gestureSeeds(), { minLength: 3, maxLength: 5 });
    const forms = Object.keys(FORMS);
    for (const [i, { text }] of sampleOf([...bundled.entries()])) {
      const written = FORMS[forms[i % forms.length]!]!(text);
      await fc.assert(
        fc.property(sequence, (seeds) => applyAndUndo(written, seeds)),
        { numRuns: 1 },
      );
    }
    // Guard against a vacuous test in which every gesture is rejected.
    expect(editCount).toBeGreaterThan(sampleOf(bundled).length);
  });

  it.each(Object.keys(FORMS))('work on files written %s', async (name) => {
    const texts = bundled
      .filter(({ id }) => ['reply-lost', 'partition-mixture', 'two-generals', 'lease-pause'].includes(id))
      .map(({ text }) => FORMS[name]!(text));
    await fc.assert(
      fc.property(fc.constantFrom(...texts), fc.array(gestureSeeds(), { minLength: 3, maxLength: 8 }), (text, seeds) =>
        applyAndUndo(text, seeds),
      ),
      { numRuns: scaled(6, 2) },
    );
  });
});

it('an earlier fault changes only the index in the line of a control', () => {
  const text = bundled.find(({ id }) => id === 'lease-pause')!.text.replace('to: 20s }', 'to: 20s } # Try 9s.');
  const line = text.split('\n').find((each) => each.endsWith('# Try 9s.'))!;
  const result = editScenario(opened(text), { do: 'crash', node: 'node-2', atUs: 0 });
  expect(result.ok && result.draft.text).toContain(line.replace('faults.0', 'faults.1'));
});

describe('gestures on files that extend others', () => {
  /** Test files that extend a bundled scenario: empty variants, variants with additions, and the bundled variants. */
  const variants = all.flatMap(({ path, text, files }) => {
    const head = `faultline: 1\nextend: ${path.slice(path.lastIndexOf('/') + 1)}\n`;
    const variantFiles: Files = { ...files, at: path.replace('.scenario.yaml', '-variant.scenario.yaml') };
    const own = /^extend:/m.test(text) ? [{ text, files }] : [];
    return [
      ...own,
      { text: head, files: variantFiles },
      { text: `# more\n${head}also:\n  notes:\n    - text: mine # so far\n`, files: variantFiles },
    ];
  });

  it('apply and undo correctly in any sequence and style', async () => {
    const before = editCount;
    const seeds = fc.array(gestureSeeds(), { minLength: 3, maxLength: 6 });
    await fc.assert(
      fc.property(
        fc.constantFrom(...variants),
        fc.constantFrom(...Object.values(FORMS)),
        seeds,
        ({ text, files }, form, sequence) => applyAndUndo(form(text), sequence, /^extended$/, files),
      ),
      { numRuns: scaled(60, 10) },
    );
    expect(editCount - before).toBeGreaterThan(scaled(60, 10));
  });
});

describe('gestures on oddly formatted files', () => {
  it('are applied or rejected, and never corrupt the file', async () => {
    const texts = bundled.flatMap(({ text }) => Object.values(FORMS).map((form) => form(text)));
    const insertion = fc.record({
      at: fc.nat(1_000_000),
      piece: fc.constantFrom(
        ' ',
        '  ',
        '\n',
        '\n\n',
        '\n    ',
        ' # odd\n',
        '\n# odd\n',
        '\n      # odd\n',
        ' \r\n ',
        ', ',
        '\t',
      ),
    });
    const change = fc.array(insertion, { minLength: 1, maxLength: 5 });
    let mutated = 0;
    await fc.assert(
      fc.property(
        fc.constantFrom(...texts),
        change,
        fc.array(gestureSeeds(), { minLength: 2, maxLength: 4 }),
        (text, changes, seeds) => {
          const odd = changes.reduce((current, { at, piece }) => {
            // Insert at a token boundary, where YAML allows unusual whitespace.
            const blank = current.slice(at % current.length).search(/[ \n,{}[\]]/) + (at % current.length);
            const next = current.slice(0, blank + 1) + piece + current.slice(blank + 1);
            return openDraft(next, MODELS).ok ? next : current;
          }, text);
          mutated += odd === text ? 0 : 1;
          applyAndUndo(odd, seeds, /^form$/);
        },
      ),
      { numRuns: scaled(40, 8) },
    );
    expect(mutated / scaled(40, 8)).toBeGreaterThan(0.25);
  });
});

/** Total number of edits that `applyAndUndo` has made. */
let editCount = 0;

/** Applies the gestures in order, checks each edit, then undoes them all. */
function applyAndUndo(text: string, seeds: readonly GestureSeed[], extraRejections = /^$/, files?: Files): void {
  let draft = opened(text, files);
  let trace = run(draft.scenario);
  const undo: TextEdit[] = [];
  for (const seed of seeds) {
    const gesture = gestureOf(seed, draft, trace);
    const result = editScenario(draft, gesture, trace);
    const label = `${JSON.stringify(gesture)} on\n${draft.text}`;
    if (!result.ok) {
      if (!(REJECTION_CODES.test(result.code) || extraRejections.test(result.code)) || result.message.length < 10)
        expect.fail(`refused: ${result.code}: ${result.message}\n${label}`);
      continue;
    }
    expect(applyEdit(draft.text, result.edit), label).toBe(result.draft.text);
    expectFormatPreserved(draft.text, result.draft.text, result.edit, gesture, label);
    expectOnlyRequestedChange(draft, result.draft, gesture, trace, `${label}\nbecame\n${result.draft.text}`);
    undo.push(inverseOf(draft.text, result.edit));
    draft = result.draft;
    // The next gesture must refer to events of the edited scenario.
    trace = run(draft.scenario);
  }
  expect(undo.reduceRight(applyEdit, draft.text)).toBe(text);
  editCount += undo.length;
}

/** Asserts that the edit is minimal, keeps the file's line endings and loses no full-line comment. */
function expectFormatPreserved(
  before: string,
  after: string,
  edit: TextEdit,
  gesture: SeededGesture,
  label: string,
): void {
  const old = before.slice(edit.start, edit.end);
  if (old !== '' && edit.text !== '') {
    if (old[0] === edit.text[0] && !/[\r\n]/.test(old[0]!) && !/[\ud800-\udfff]/.test(old[0]!))
      expect.fail(`the edit is not minimal: ${JSON.stringify(edit)}\n${label}`);
  }
  const breaks = (text: string): number[] => [
    text.split('\r\n').length,
    text.replaceAll('\r\n', '').split('\n').length,
  ];
  const [crlf, lf] = breaks(before) as [number, number];
  if (crlf > 1 && lf === 1) expect(breaks(after)[1], label).toBe(1);
  else if (crlf === 1) expect(breaks(after)[0], label).toBe(1);
  const comments = (text: string): string[] =>
    text
      .split(/\r?\n/)
      .map((line) => line.trim())
      .filter((line) => line.startsWith('#'))
      .sort();
  // Comments inside a removed item are removed with it.
  const lines = old.trim().split(/\r?\n/);
  // A minimal edit can start and end within a line.
  const startOfLine = before.slice(0, edit.start).split(/\r?\n/).at(-1)!;
  const [restOfLine] = before.slice(edit.end).split(/\r?\n/);
  const innerComments =
    lines[0]!.startsWith('#') || lines.at(-1)!.trim().startsWith('#')
      ? []
      : without(comments(startOfLine + old + restOfLine), comments(startOfLine + edit.text + restOfLine));
  expect([...comments(after), ...innerComments].sort(), label).toEqual(comments(before));
  if (gesture.do.startsWith('add-') || ['lose', 'crash', 'pause', 'slow', 'partition'].includes(gesture.do)) {
    // An insertion also renumbers the controls of later items.
    const masked = (text: string): string => text.replace(/(faults|workload)\.\d+/g, '$1.N');
    const kept = replacedPart(masked(before), masked(after)).replace(/[\s,{}[\]]|null|#.*/g, '');
    if (kept !== '') expect.fail(`an insertion replaced ${JSON.stringify(kept)}\n${label}`);
  }
}

/** Returns the part of `before` between the start and the end that both texts share. */
function replacedPart(before: string, after: string): string {
  let [start, shared] = [0, 0];
  while (start < before.length && before[start] === after[start]) start++;
  while (start + shared < before.length && before.at(-1 - shared) === after.at(-1 - shared)) shared++;
  return before.slice(start, before.length - shared);
}

/** Asserts that the gesture made the requested change and changed nothing else. */
function expectOnlyRequestedChange(
  before: Draft,
  after: Draft,
  gesture: SeededGesture,
  trace: Trace,
  label: string,
): void {
  const part = AFFECTED_PART[gesture.do];
  const [old, edited] = [before.scenario, after.scenario];
  for (const key of Object.keys(old.world) as (keyof Scenario['world'])[]) {
    if (key !== part && key !== 'model') expect(edited.world[key], label).toEqual(old.world[key]);
  }
  const { expect: expectations, title, covers, compare } = old;
  const plain = (items: readonly object[]): unknown =>
    JSON.parse(JSON.stringify(items, (key, value: unknown) => (key === 'span' ? 0 : value)));
  expect({ covers: edited.covers, compare: edited.compare }, label).toEqual({ covers, compare });
  // A variant that changes the run no longer inherits the title, which states the original's outcome.
  if (/^\s*"?title"?:/m.test(before.text) || !before.text.includes('extend')) expect(edited.title, label).toBe(title);
  // A new expectation is appended, and it holds for this run.
  const addedCount = gesture.do.startsWith('expect') ? 1 : 0;
  expect(plain(edited.expect.slice(0, edited.expect.length - addedCount)), label).toEqual(plain(expectations));
  expect(plain(edited.notes.map(trimmed)), label).toMatchObject(plain(expectedNotes(before, gesture)) as object);
  if (addedCount === 1) expect(judge(edited.expect.slice(-1), trace), label).toMatchObject([{ ok: true }]);
  expectRequestedChange(before, after, gesture, trace, label);
}

/** Returns the expected notes after the gesture. notes.test.ts checks where a new note is pinned. */
function expectedNotes({ scenario, text }: Draft, gesture: SeededGesture): readonly object[] {
  const changesRun = AFFECTED_PART[gesture.do] !== 'model';
  // `isOfOtherMethod` is not stored. It follows from the note's text and the parameters.
  const kept = scenario.notes.map(({ isOfOtherMethod: _derived, ...note }) => {
    // An inherited highlight describes the original run.
    const isInherited = note.span.start >= text.length;
    return trimmed(changesRun && isInherited ? { ...note, highlight: undefined } : note);
  });
  if (gesture.do === 'change-note') kept[gesture.note] = { ...kept[gesture.note], text: gesture.text };
  if (gesture.do === 'remove-note') kept.splice(gesture.note, 1);
  return kept;
}

/** Drops the trailing newline that a block scalar adds. */
function trimmed<T extends { readonly text?: string }>(note: T): object {
  return note.text === undefined ? note : { ...note, text: note.text.trimEnd() };
}

function expectRequestedChange(before: Draft, after: Draft, gesture: SeededGesture, trace: Trace, label: string): void {
  const old = before.scenario.world;
  const edited = after.scenario.world;
  const added = without(edited.faults, old.faults);
  switch (gesture.do) {
    case 'lose': {
      expect(added, label).toMatchObject([{ kind: 'lose' }]);
      const lost = outcomeOf(run(after.scenario), messageOf(trace, gesture.event)!.send);
      // The loss occurs at half latency, which may be after the end of the run.
      expect(['dropped', outcomeOf(trace, messageOf(trace, gesture.event)!.send)?.reason], label).toContain(
        lost?.reason ?? 'it arrived',
      );
      break;
    }
    case 'delay':
      if (added.length === 0) expect(gesture.byUs, label).toBe(0);
      else expect(added, label).toMatchObject([{ kind: 'delay', byUs: gesture.byUs }]);
      break;
    case 'arrive': {
      const { send } = messageOf(trace, gesture.event)!;
      const rerun = run(after.scenario);
      const copies = [trace, rerun].some((each) => copiesOf(each, send) > 1);
      if (!copies && outcomeOf(rerun, send)?.reason === undefined)
        expect(arrivalOf(rerun, messageOf(rerun, send)!), label).toBe(gesture.atUs);
      break;
    }
    case 'overtake':
      expect(added, label).toMatchObject([{ kind: 'delay' }]);
      break;
    case 'crash':
      expect(added, label).toEqual([
        {
          kind: 'crash',
          node: gesture.node,
          atUs: gesture.atUs,
          ...(gesture.restartUs === undefined ? {} : { restartUs: gesture.restartUs }),
        },
      ]);
      break;
    case 'pause':
      expect(added, label).toEqual([{ kind: 'pause', node: gesture.node, atUs: gesture.atUs, forUs: gesture.forUs }]);
      break;
    case 'slow':
      expect(added, label).toMatchObject([
        { kind: 'slow', node: gesture.node, atUs: gesture.atUs, factor: gesture.factor },
      ]);
      break;
    case 'clock-jump':
      expect(added, label).toEqual([{ kind: 'clock', node: gesture.node, atUs: gesture.atUs, jumpUs: gesture.jumpUs }]);
      break;
    case 'clock-drift':
      expect(added, label).toMatchObject([{ kind: 'clock', node: gesture.node, atUs: gesture.atUs }]);
      break;
    case 'partition':
      expect(added, label).toEqual([
        {
          kind: 'partition',
          atUs: gesture.atUs,
          ...(gesture.untilUs === undefined ? {} : { untilUs: gesture.untilUs }),
          cut: gesture.cut,
          // lesson-gestures.test.ts checks which cuts get `resend`.
          ...(cutsReliable(old, gesture.cut) && { resend: true }),
        },
      ]);
      break;
    case 'choose':
      for (const choice of gesture.choices) {
        if (choice.kind === 'crash')
          expect(edited.faults, label).toContainEqual(expect.objectContaining({ kind: 'crash', node: choice.node }));
      }
      break;
    case 'undo':
      expect(edited.faults.length, label).toBe(old.faults.length - 1);
      expect(added, label).toEqual([]);
      break;
    case 'remove':
      expect(edited.faults, label).toEqual(old.faults.filter((_, i) => i !== gesture.paths[0]![1]));
      break;
    case 'restart':
      expect(added, label).toMatchObject([
        {
          kind: 'crash',
          node: gesture.node,
          ...('on' in added[0]! ? { restartAfterUs: expect.any(Number) } : { restartUs: gesture.atUs }),
        },
      ]);
      break;
    case 'duplicate':
      expect(added.length, label).toBe(1);
      break;
    case 'add-operation':
      expect(without(edited.workload, old.workload), label).toMatchObject([
        { atUs: gesture.atUs, client: gesture.client, op: gesture.op, args: gesture.args ?? {} },
      ]);
      break;
    case 'remove-operation':
      expect(edited.workload, label).toEqual(old.workload.filter((_, i) => i !== gesture.operation));
      break;
    case 'move-operation': {
      const { client } = old.workload[gesture.operation]!;
      expect(edited.workload[gesture.operation]!.atUs, label).toBe(gesture.atUs);
      expect(edited.workload, label).toEqual(
        old.workload.map((item, i) => (item.client === client ? { ...item, atUs: edited.workload[i]!.atUs } : item)),
      );
      expect(programOrder(edited, client), label).toEqual(programOrder(old, client));
      break;
    }
    case 'set-param':
      // Removing the value restores the one from the extended file.
      if (gesture.value !== undefined || after.scenario.extended === undefined)
        expect(edited.params[gesture.name], label).toEqual(gesture.value ?? edited.model.params[gesture.name]!.default);
      break;
    case 'set-seed':
      if (gesture.value !== undefined) expect(edited.seed, label).toBe(gesture.value);
      break;
    case 'set-until':
      if (gesture.atUs !== undefined) expect(edited.untilUs, label).toBe(gesture.atUs);
      break;
    case 'set-network':
      if (gesture.field !== 'latency' && gesture.link === undefined)
        expect(edited.network[gesture.field], label).toBe(gesture.value ?? 0);
      break;
    case 'change-note':
    case 'remove-note':
    case 'expect':
    case 'expect-field':
    case 'expect-end':
      // These gestures don't change the world. The caller checks notes and expectations.
      expect(added, label).toEqual([]);
      break;
  }
}

function programOrder({ workload }: Scenario['world'], client: string): number[] {
  const own = [...workload.entries()].filter(([, item]) => item.client === client && !item.after && !item.repeat);
  return own.sort(([, a], [, b]) => a.atUs - b.atUs).map(([index]) => index);
}

const AFFECTED_PART: { readonly [K in SeededGesture['do']]: keyof Scenario['world'] } = {
  remove: 'faults',
  lose: 'faults',
  delay: 'faults',
  arrive: 'faults',
  duplicate: 'faults',
  overtake: 'faults',
  crash: 'faults',
  restart: 'faults',
  pause: 'faults',
  slow: 'faults',
  'clock-jump': 'faults',
  'clock-drift': 'faults',
  partition: 'faults',
  undo: 'faults',
  choose: 'faults',
  'add-operation': 'workload',
  'move-operation': 'workload',
  'remove-operation': 'workload',
  'set-param': 'params',
  'set-seed': 'seed',
  'set-until': 'untilUs',
  'set-network': 'network',
  // These change no part of the world.
  expect: 'model',
  'expect-field': 'model',
  'expect-end': 'model',
  'change-note': 'model',
  'remove-note': 'model',
};

function opened(text: string, files?: Files): Draft {
  const result = openDraft(text, MODELS, files);
  if (!result.ok) expect.fail(`${result.message}\n${text}`);
  return result.draft;
}

/** Runs only the first 150 events, to keep the test fast. */
function run(scenario: Scenario): Trace {
  return runScenario({ ...scenario, world: { ...scenario.world, limits: { ...scenario.world.limits, events: 150 } } })
    .trace;
}

/** Returns the multiset difference `items` − `others`. */
function without<T>(items: readonly T[], others: readonly T[]): readonly T[] {
  const left = others.map((other) => JSON.stringify(other));
  return items.filter((item) => {
    const index = left.indexOf(JSON.stringify(item));
    if (index >= 0) left.splice(index, 1);
    return index < 0;
  });
}

function outcomeOf(trace: Trace, send: number): Partial<EventDetails['lose']> | undefined {
  const end = trace.partner[send] ?? -1;
  return end < 0 ? undefined : (trace.detail(end) as Partial<EventDetails['lose']>);
}

function copiesOf(trace: Trace, send: number): number {
  let copies = 0;
  for (let i = send; i < trace.length; i++) if (trace.kind[i] === KIND.deliver && trace.partner[i] === send) copies++;
  return copies;
}
