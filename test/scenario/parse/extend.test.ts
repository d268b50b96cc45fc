/** Tests scenarios that extend others: how they are merged, and how errors in either file are reported. */
import { describe, expect, it } from 'vitest';
import { openDraft } from '../../../src/scenario/edit/draft';
import { editScenario } from '../../../src/scenario/edit/edit-scenario';
import type { Gesture } from '../../../src/scenario/edit/gesture';
import { applyEdit } from '../../../src/scenario/edit/text-edit';
import { resolvePath } from '../../../src/base/files/relative-path';
import { pathFrom } from '../../../src/scenario/parse/extend';
import type { Files } from '../../../src/scenario/parse/extend';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { hashOf, runScenario } from '../../../src/scenario/run/run';
import { unmatchedProblems } from '../../../src/scenario/run/unmatched';
import { chat } from '../chat-model';

const BASE = `faultline: 1
title: The base
model: chat
covers: [U1]
params: { tries: 5, wait: 2s }
seed: 7
nodes: { guest: [ann, ben] }
network: { latency: 20ms, loss: 0 }
workload:
  - { at: 0s, client: ann, op: say }
faults:
  - lose: { type: Hear, nth: 1 }
until: 3s
expect:
  - event: { kind: lose, count: 1 }
`;

function filesOf(files: { readonly [path: string]: string }, at = 'ch8/mine.scenario.yaml'): Files {
  return { at, read: (path) => (Object.hasOwn(files, path) ? files[path] : undefined), known: Object.keys(files) };
}

function read(text: string, files: { readonly [path: string]: string } = { 'ch8/base.scenario.yaml': BASE }) {
  return parseScenario(text, [chat], filesOf(files));
}

/** Returns the problems, formatted like the CLI's output. */
function problemLines(text: string, files?: { readonly [path: string]: string }): string[] {
  return read(text, files).problems.map(({ inFile, line, column, severity, message, suggestion }) => {
    const hint = inFile?.suggestion ?? suggestion;
    return `${inFile ? `${inFile.file}:${inFile.line}:${inFile.column}` : `${line}:${column}`}: ${severity}: ${message}${hint === undefined ? '' : ` (did you mean ${hint}?)`}`;
  });
}

const VARIANT = 'faultline: 1\nextend: base.scenario.yaml\n';

describe('merging', () => {
  it('an empty variant runs exactly like its base', () => {
    const { scenario, problems } = read(VARIANT);
    expect(problems).toEqual([]);
    const base = parseScenario(BASE, [chat]).scenario!;
    expect(scenario!.world).toEqual(base.world);
    expect(hashOf(runScenario(scenario!))).toBe(hashOf(runScenario(base)));
  });

  it('merges params and network key by key and replaces everything else', () => {
    const { scenario } = read(
      `${VARIANT}title: Mine\nparams: { tries: 1 }\nnetwork:\n  loss: 0.5\nfaults: []\nexpect:\n`,
    );
    expect(scenario!.world).toMatchObject({
      title: 'Mine',
      seed: 7,
      params: { tries: 1, wait: 2_000_000 },
      faults: [],
    });
    expect(scenario!.world.network).toMatchObject({ latency: { kind: 'constant', us: 20_000 }, loss: 0.5 });
    expect(scenario!.expect).toEqual([]);
    expect(scenario!.world.workload).toHaveLength(1);
  });

  it('appends the lists under `also` to those of all base files', () => {
    const files = {
      'base.scenario.yaml': BASE,
      'ch8/middle.scenario.yaml':
        'faultline: 1\nextend: ../base.scenario.yaml\nalso: { faults: [ { crash: { node: ann, at: 1s } } ] }\n',
    };
    const { scenario, problems } = read(
      'faultline: 1\nextend: middle.scenario.yaml\nalso:\n  faults:\n    - crash: { node: ben, at: 2s }\n  expect:\n    - holds: always-fine\n',
      files,
    );
    expect(problems).toEqual([]);
    expect(scenario!.world.faults).toMatchObject([
      { kind: 'lose' },
      { kind: 'crash', node: 'ann' },
      { kind: 'crash', node: 'ben' },
    ]);
    expect(scenario!.expect.at(-1)).toMatchObject({ kind: 'holds', invariant: 'always-fine' });
    expect(
      problemLines('faultline: 1\nextend: base.scenario.yaml\nalso: { faluts: [], faults: [ { crush: {} } ] }\n', {
        'ch8/base.scenario.yaml': BASE,
      }).map((line) => line.slice(0, 40)),
    ).toEqual(['3:9: error: unknown key "faluts" in "als', '3:33: error: unknown key "crush" in a fa']);
  });

  it('follows a chain of files across folders', () => {
    const files = {
      'base.scenario.yaml': BASE,
      'ch8/middle.scenario.yaml': 'faultline: 1\nextend: ../base.scenario.yaml\nparams: { tries: 4, strict: true }\n',
    };
    const { scenario, problems } = read('faultline: 1\nextend: ./middle.scenario.yaml\nparams: { tries: 3 }\n', files);
    expect(problems).toEqual([]);
    expect(scenario!.world.params).toMatchObject({ tries: 3, strict: true, wait: 2_000_000 });
    expect(scenario!.extended?.map(({ file }) => file)).toEqual(['ch8/middle.scenario.yaml', 'base.scenario.yaml']);
  });
});

describe('errors', () => {
  it.each([
    [
      'rejects a missing base file',
      'extend: bass.scenario.yaml\n',
      ['2:9: error: there is no file "bass.scenario.yaml" (ch8/bass.scenario.yaml) (did you mean base.scenario.yaml?)'],
    ],
    ['rejects extending itself', 'extend: mine.scenario.yaml\n', ['2:9: error: the scenario extends itself']],
    [
      'rejects a path outside the folder',
      'extend: ../../base.scenario.yaml\n',
      ['2:9: error: "../../base.scenario.yaml" is outside the open folder; a scenario can only extend files in it'],
    ],
    [
      'rejects an absolute path',
      'extend: /etc/base.scenario.yaml\n',
      [
        '2:9: error: "extend" must be the id of a scenario, or a path to a file that ends in .scenario.yaml, as seen from this one, with "/", not "/etc/base.scenario.yaml"',
      ],
    ],
    [
      'rejects a file that is not a scenario',
      'extend: passwords.txt\n',
      [
        '2:9: error: "extend" must be the id of a scenario, or a path to a file that ends in .scenario.yaml, as seen from this one, with "/", not "passwords.txt"',
      ],
    ],
    [
      'rejects a value that is not a path',
      'extend: [a]\n',
      [
        '2:9: error: "extend" must be the id of a scenario, or a path to a file that ends in .scenario.yaml, as seen from this one, with "/", not a list',
      ],
    ],
  ])('%s', (_, lines, problems) => {
    // No other problem is reported, because missing keys may be in the unreadable base file.
    expect(problemLines(`faultline: 1\n${lines}`)).toEqual(problems);
  });

  it('reports a cycle with its path', () => {
    const files = {
      'ch8/a.scenario.yaml': 'faultline: 1\nextend: b.scenario.yaml\n',
      'ch8/b.scenario.yaml': 'faultline: 1\nextend: a.scenario.yaml\n',
    };
    expect(problemLines('faultline: 1\nextend: a.scenario.yaml\n', files)).toEqual([
      'ch8/b.scenario.yaml:2:9: error: "a.scenario.yaml" extends itself: ch8/a.scenario.yaml → ch8/b.scenario.yaml → ch8/a.scenario.yaml',
    ]);
  });

  it('rejects a chain that is too long', () => {
    const files = Object.fromEntries(
      Array.from({ length: 12 }, (_, i) => [
        `ch8/${i}.scenario.yaml`,
        `faultline: 1\nextend: ${i + 1}.scenario.yaml\n`,
      ]),
    );
    expect(problemLines('faultline: 1\nextend: 0.scenario.yaml\n', files)).toEqual([
      'ch8/7.scenario.yaml:2:9: error: more than 8 files extend one another here',
    ]);
  });

  it('reports an error in the base file both there and at the `extend` key', () => {
    const files = {
      'ch8/base.scenario.yaml': BASE.replace('tries: 5', 'trise: 5').replace('client: ann', 'client: anne'),
    };
    expect(problemLines(VARIANT, files)).toEqual([
      'ch8/base.scenario.yaml:5:11: error: unknown key "trise" in the parameters of chat; valid: wait, tries, share, strict, motto, mode (did you mean tries?)',
      'ch8/base.scenario.yaml:10:23: error: unknown node "anne"; valid: ann, ben, room1 (did you mean ann?)',
    ]);
    const [problem] = read(VARIANT, files).problems;
    expect(problem).toMatchObject({ line: 2, column: 9, endColumn: 27 });
    expect(problem!.suggestion).toBeUndefined();
  });

  it('ignores errors in overridden keys, but reports conflicts that an override causes', () => {
    const files = { 'ch8/base.scenario.yaml': BASE.replace('until: 3s', 'until: soon') };
    expect(problemLines(`${VARIANT}until: 1s\n`, files)).toEqual([]);
    expect(problemLines(`${VARIANT}nodes: { guest: [zoe] }\n`)).toEqual([
      'ch8/base.scenario.yaml:10:23: error: unknown node "ann"; valid: zoe, room1',
    ]);
  });

  it('reports a malformed or empty base file', () => {
    expect(problemLines(VARIANT, { 'ch8/base.scenario.yaml': 'faults: {' })[0]).toMatch(
      /^ch8\/base\.scenario\.yaml:1:\d+: error: /,
    );
    expect(problemLines(VARIANT, { 'ch8/base.scenario.yaml': '' })).toEqual([
      'ch8/base.scenario.yaml:1:1: error: the file is empty or has no keys',
    ]);
  });

  it('reports a missing file when no file system is available', () => {
    expect(parseScenario(VARIANT, [chat]).problems.map(({ code }) => code)).toEqual(['missing-file']);
  });

  it('locates the warning for an unmatched inherited fault in the base file', () => {
    const { scenario } = read(`${VARIANT}workload: []\n`);
    const [warning] = unmatchedProblems(VARIANT, scenario!, runScenario(scenario!).trace);
    expect(warning).toMatchObject({ line: 2, inFile: { file: 'ch8/base.scenario.yaml', line: 12 } });
  });
});

it('resolves and relativizes paths like a file system', () => {
  for (const [at, path, target] of [
    ['a.scenario.yaml', 'b.scenario.yaml', 'b.scenario.yaml'],
    ['x/a.scenario.yaml', '../b.scenario.yaml', 'b.scenario.yaml'],
    ['x/y/a.scenario.yaml', '../z/b.scenario.yaml', 'x/z/b.scenario.yaml'],
    ['x/a.scenario.yaml', 'y/b.scenario.yaml', 'x/y/b.scenario.yaml'],
  ] as const) {
    expect(resolvePath(at, path)).toBe(target);
    expect(pathFrom(at, target)).toBe(path);
  }
  expect(resolvePath('x/a.scenario.yaml', './y/.././b.scenario.yaml')).toBe('x/b.scenario.yaml');
  expect(resolvePath('a.scenario.yaml', '../b.scenario.yaml')).toBeUndefined();
});

describe('gestures on a variant', () => {
  function edited(text: string, gesture: Gesture): string {
    const files = filesOf({ 'ch8/base.scenario.yaml': BASE });
    const opened = openDraft(text, [chat], files);
    if (!opened.ok) throw new Error(opened.message);
    const result = editScenario(opened.draft, gesture);
    return result.ok ? applyEdit(text, result.edit) : result.message;
  }

  it.each<[string, Gesture, string]>([
    ['a parameter', { do: 'set-param', name: 'strict', value: true }, 'params: { strict: true }\n'],
    ['an inherited parameter', { do: 'set-param', name: 'tries', value: 1 }, 'params: { tries: 1 }\n'],
    ['the seed', { do: 'set-seed', value: 8 }, 'seed: 8\n'],
    ['the loss rate', { do: 'set-network', field: 'loss', value: 0.5 }, 'network:\n  loss: 0.5\n'],
    [
      'adding a fault',
      { do: 'crash', node: 'ann', atUs: 1_000_000 },
      'also:\n  faults:\n    - crash: { node: ann, at: 1s }\n',
    ],
    [
      'moving an inherited operation',
      { do: 'move-operation', operation: 0, atUs: 5_000 },
      'workload:\n  - { at: 5ms, client: ann, op: say }\n',
    ],
    ['removing the last inherited fault', { do: 'remove', paths: [['faults', 0]] }, 'faults: []\n'],
  ])('edit only the open file: %s', (_, gesture, added) => {
    expect(edited(VARIANT, gesture)).toBe(VARIANT + added);
  });

  it('append under `also`, and copy a list only when an inherited item changes', () => {
    const steps: readonly (readonly [Gesture, string])[] = [
      [{ do: 'crash', node: 'ann', atUs: 1_000_000 }, 'also:\n  faults:\n    - crash: { node: ann, at: 1s }\n'],
      [
        { do: 'pause', node: 'ben', atUs: 500_000, forUs: 1_000 },
        'also:\n  faults:\n    - pause: { node: ben, at: 0.5s, for: 1ms }\n    - crash: { node: ann, at: 1s }\n',
      ],
      [
        { do: 'restart', node: 'ann', atUs: 2_000_000 },
        'also:\n  faults:\n    - pause: { node: ben, at: 0.5s, for: 1ms }\n    - crash: { node: ann, at: 1s, restart: 2s }\n',
      ],
      [
        { do: 'add-operation', client: 'ann', op: 'say', atUs: 7_000, args: {} },
        'also:\n  workload:\n    - { at: 7ms, client: ann, op: say }\n  faults:\n    - pause: { node: ben, at: 0.5s, for: 1ms }\n    - crash: { node: ann, at: 1s, restart: 2s }\n',
      ],
      [
        { do: 'remove-operation', operation: 1 },
        'also:\n  faults:\n    - pause: { node: ben, at: 0.5s, for: 1ms }\n    - crash: { node: ann, at: 1s, restart: 2s }\n',
      ],
      [{ do: 'remove', paths: [['faults', 1]] }, 'also:\n  faults:\n    - crash: { node: ann, at: 1s, restart: 2s }\n'],
      [{ do: 'remove', paths: [['faults', 0]] }, 'faults:\n  - crash: { node: ann, at: 1s, restart: 2s }\n'],
    ];
    let text = VARIANT;
    for (const [gesture, added] of steps) {
      text = edited(text, gesture);
      expect(text).toBe(VARIANT + added);
    }
  });

  it("edit the variant's own keys, and cannot remove inherited ones", () => {
    expect(edited(`${VARIANT}params: { tries: 2 }\n`, { do: 'set-param', name: 'wait', value: 1_000_000 })).toBe(
      `${VARIANT}params: { wait: 1s, tries: 2 }\n`,
    );
    expect(edited(VARIANT, { do: 'set-seed' } as Gesture)).toBe(
      'seed is in the file that this one extends. Remove it there',
    );
  });
});
