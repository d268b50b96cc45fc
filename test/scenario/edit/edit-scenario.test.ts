/** Tests the exact text that each gesture writes in various YAML styles, and the gestures that are rejected. */
import { describe, expect, it } from 'vitest';
import { openDraft } from '../../../src/scenario/edit/draft';
import type { Draft } from '../../../src/scenario/edit/draft';
import { editScenario } from '../../../src/scenario/edit/edit-scenario';
import type { Gesture } from '../../../src/scenario/edit/gesture';
import { chat, chatScenario } from '../chat-model';

const HEAD = 'faultline: 1\ntitle: Two guests talk\nmodel: chat\n';

function open(text: string): Draft {
  const result = openDraft(text, [chat]);
  if (!result.ok) throw new Error(result.message);
  return result.draft;
}

/** Returns the text after the gesture, without the file header, or the reason it is rejected. */
function textAfter(text: string, gesture: Gesture): string {
  const result = editScenario(open(text), gesture);
  return result.ok ? result.draft.text.replace(HEAD, '') : `${result.code}: ${result.message}`;
}

const crash: Gesture = { do: 'crash', node: 'ann', atUs: 1_500_000 };
const say: Gesture = { do: 'add-operation', client: 'ann', op: 'say', atUs: 20_000, args: { loud: true } };

interface Case {
  readonly name: string;
  readonly lines: readonly string[];
  readonly gesture: Gesture;
  readonly expected: readonly string[];
}

const faultCases: readonly Case[] = [
  {
    name: 'inserts a missing section at its usual position',
    lines: ['workload:', '  - { at: 0ms, client: ann, op: say }', 'until: 2s'],
    gesture: crash,
    expected: [
      'workload:',
      '  - { at: 0ms, client: ann, op: say }',
      'faults:',
      '  - crash: { node: ann, at: 1.5s }',
      'until: 2s',
    ],
  },
  {
    name: 'appends a section after the last key',
    lines: [],
    gesture: crash,
    expected: ['faults:', '  - crash: { node: ann, at: 1.5s }'],
  },
  {
    name: 'keeps blank lines between sections',
    lines: ['', 'nodes: { guest: [ann] }', '', 'until: 2s'],
    gesture: crash,
    expected: ['', 'nodes: { guest: [ann] }', '', 'faults:', '  - crash: { node: ann, at: 1.5s }', '', 'until: 2s'],
  },
  {
    name: 'follows an unindented list style',
    lines: ['expect:', '- holds: always-fine'],
    gesture: crash,
    expected: ['faults:', '- crash: { node: ann, at: 1.5s }', 'expect:', '- holds: always-fine'],
  },
  {
    name: 'inserts a fault in time order',
    lines: [
      'faults:',
      '  - pause: { node: ann, at: 1s, for: 1s } # early',
      '  # and then',
      '  - pause: { node: ann, at: 2s, for: 1s }',
    ],
    gesture: crash,
    expected: [
      'faults:',
      '  - pause: { node: ann, at: 1s, for: 1s } # early',
      '  - crash: { node: ann, at: 1.5s }',
      '  # and then',
      '  - pause: { node: ann, at: 2s, for: 1s }',
    ],
  },
  {
    name: 'inserts before the first item and its comment',
    lines: ['faults:', '  # much later', '  - crash: { node: ben, at: 2s }'],
    gesture: crash,
    expected: ['faults:', '  - crash: { node: ann, at: 1.5s }', '  # much later', '  - crash: { node: ben, at: 2s }'],
  },
  {
    name: 'inserts before a first item that has no comment',
    lines: ['faults: # all', '  - crash: { node: ben, at: 2s }'],
    gesture: crash,
    expected: ['faults: # all', '  - crash: { node: ann, at: 1.5s }', '  - crash: { node: ben, at: 2s }'],
  },
  {
    name: 'appends after the comments of the last item',
    lines: ['faults:', '  - lose: { nth: 1 }', '      # a word on that', 'until: 2s'],
    gesture: crash,
    expected: [
      'faults:',
      '  - lose: { nth: 1 }',
      '      # a word on that',
      '  - crash: { node: ann, at: 1.5s }',
      'until: 2s',
    ],
  },
  {
    name: 'keeps values aligned',
    lines: ['faults:', '  - lose:      { nth: 1 }', '  - partition: { at: 1s, groups: [[ann], [ben]] }'],
    gesture: crash,
    expected: [
      'faults:',
      '  - lose:      { nth: 1 }',
      '  - partition: { at: 1s, groups: [[ann], [ben]] }',
      '  - crash:     { node: ann, at: 1.5s }',
    ],
  },
  {
    name: 'follows a style without spaces inside braces',
    lines: ['faults:', '  - lose: {nth: 1}'],
    gesture: crash,
    expected: ['faults:', '  - lose: {nth: 1}', '  - crash: {node: ann, at: 1.5s}'],
  },
  {
    name: 'follows block style',
    lines: ['faults:', '  - lose:', '      nth: 1', 'until: 2s'],
    gesture: crash,
    expected: ['faults:', '  - lose:', '      nth: 1', '  - crash:', '      node: ann', '      at: 1.5s', 'until: 2s'],
  },
  {
    name: 'follows the block style of the workload',
    lines: ['workload:', '  - at: 0ms', '    client: ann', '    op: say'],
    gesture: crash,
    expected: [
      'workload:',
      '  - at: 0ms',
      '    client: ann',
      '    op: say',
      'faults:',
      '  - crash:',
      '      node: ann',
      '      at: 1.5s',
    ],
  },
  {
    name: 'follows flow-style items',
    lines: ['faults:', '  - { lose: { nth: 1 } }'],
    gesture: crash,
    expected: ['faults:', '  - { lose: { nth: 1 } }', '  - { crash: { node: ann, at: 1.5s } }'],
  },
  {
    name: 'appends to a flow sequence',
    lines: ['faults: [{lose: {nth: 1}}] # one'],
    gesture: crash,
    expected: ['faults: [{lose: {nth: 1}}, {crash: {node: ann, at: 1.5s}}] # one'],
  },
  {
    name: 'appends to a multi-line flow sequence',
    lines: ['faults: [', '  { lose: { nth: 1 } }, # one', '  { lose: { nth: 2 } }  # two', ']'],
    gesture: crash,
    expected: [
      'faults: [',
      '  { lose: { nth: 1 } }, # one',
      '  { lose: { nth: 2 } },  # two',
      '  { crash: { node: ann, at: 1.5s } }',
      ']',
    ],
  },
  {
    name: 'keeps the trailing comma of a multi-line flow sequence',
    lines: ['faults: [', '  { lose: { nth: 1 } }, # one', ']'],
    gesture: crash,
    expected: ['faults: [', '  { lose: { nth: 1 } }, # one', '  { crash: { node: ann, at: 1.5s } },', ']'],
  },
  {
    name: 'replaces an empty flow sequence',
    lines: ['faults: []'],
    gesture: crash,
    expected: ['faults:', '  - crash: { node: ann, at: 1.5s }'],
  },
  {
    name: 'replaces an empty flow sequence on its own line',
    lines: ['faults:', '  []'],
    gesture: crash,
    expected: ['faults:', '  - crash: { node: ann, at: 1.5s }'],
  },
  {
    name: 'replaces an empty flow sequence below a comment',
    lines: ['faults: # of today', '  # none yet', '  []', 'until: 2s'],
    gesture: crash,
    expected: ['faults: # of today', '  # none yet', '  - crash: { node: ann, at: 1.5s }', 'until: 2s'],
  },
  {
    name: 'fills an empty flow sequence that has a trailing comment',
    lines: ['faults: [] # none yet'],
    gesture: crash,
    expected: ['faults: [ { crash: { node: ann, at: 1.5s } } ] # none yet'],
  },
  {
    name: 'fills an empty section',
    lines: ['faults:', 'until: 2s'],
    gesture: crash,
    expected: ['faults:', '  - crash: { node: ann, at: 1.5s }', 'until: 2s'],
  },
  {
    name: 'fills a section that has only commented-out items',
    lines: ['faults: # none', '  # - lose: { nth: 1 }', 'until: 2s'],
    gesture: crash,
    expected: ['faults: # none', '  # - lose: { nth: 1 }', '  - crash: { node: ann, at: 1.5s }', 'until: 2s'],
  },
  {
    name: 'fills a null section',
    lines: ['faults: ~', 'until: 2s'],
    gesture: crash,
    expected: ['faults:', '  - crash: { node: ann, at: 1.5s }', 'until: 2s'],
  },
  {
    name: 'removes a section with its last item',
    lines: ['faults:', '  - lose: { nth: 1 } # gone', 'until: 2s'],
    gesture: { do: 'remove', paths: [['faults', 0]] },
    expected: ['until: 2s'],
  },
  {
    name: 'keeps an emptied section that has a trailing comment',
    lines: ['faults: # what goes wrong', '  - lose: { nth: 1 }', 'until: 2s'],
    gesture: { do: 'remove', paths: [['faults', 0]] },
    expected: ['faults: # what goes wrong', 'until: 2s'],
  },
  {
    name: 'keeps an emptied section that contains a comment',
    lines: ['faults:', '  # the first', '  - lose: { nth: 1 }', 'until: 2s'],
    gesture: { do: 'remove', paths: [['faults', 0]] },
    expected: ['faults:', '  # the first', 'until: 2s'],
  },
  {
    name: 'removes one adjacent blank line with a section',
    lines: ['seed: 1', '', 'faults:', '  - lose: { nth: 1 }', '', 'until: 2s'],
    gesture: { do: 'remove', paths: [['faults', 0]] },
    expected: ['seed: 1', '', 'until: 2s'],
  },
  {
    name: 'removes a multi-line item',
    lines: ['faults:', '  - lose:', '      nth: 1 # first', '  # now', '  - lose: { nth: 2 }'],
    gesture: { do: 'remove', paths: [['faults', 0]] },
    expected: ['faults:', '  # now', '  - lose: { nth: 2 }'],
  },
  {
    name: 'removes the first item of a flow sequence',
    lines: ['faults: [ { lose: { nth: 1 } }, { lose: { nth: 2 } } ]'],
    gesture: { do: 'remove', paths: [['faults', 0]] },
    expected: ['faults: [ { lose: { nth: 2 } } ]'],
  },
  {
    name: 'removes the last item of a flow sequence',
    lines: ['faults: [ { lose: { nth: 1 } }, { lose: { nth: 2 } } ]'],
    gesture: { do: 'remove', paths: [['faults', 1]] },
    expected: ['faults: [ { lose: { nth: 1 } } ]'],
  },
  {
    name: 'removes the last item of a multi-line flow sequence',
    lines: ['faults: [', '  { lose: { nth: 1 } }, # one', '  { lose: { nth: 2 } } # two', ']'],
    gesture: { do: 'remove', paths: [['faults', 1]] },
    expected: ['faults: [', '  { lose: { nth: 1 } } # one', ']'],
  },
  {
    name: 'adds a restart',
    lines: ['faults:', '  - crash: { node: ann, at: 1s }'],
    gesture: { do: 'restart', node: 'ann', atUs: 3_000_000 },
    expected: ['faults:', '  - crash: { node: ann, at: 1s, restart: 3s }'],
  },
  {
    name: 'changes the restart of the preceding crash',
    lines: [
      'faults:',
      '  - crash: { node: ann, at: 1s, restart: 2s }',
      '  - crash: { node: ann, at: 5s, restart: 6s }',
    ],
    gesture: { do: 'restart', node: 'ann', atUs: 3_000_000 },
    expected: [
      'faults:',
      '  - crash: { node: ann, at: 1s, restart: 3s }',
      '  - crash: { node: ann, at: 5s, restart: 6s }',
    ],
  },
  {
    name: 'adds a restart in block style, before a comment',
    lines: ['faults:', '  - crash:', '      node: ann', '      at: 1s # now', '# the end'],
    gesture: { do: 'restart', node: 'ann', atUs: 3_000_000 },
    expected: ['faults:', '  - crash:', '      node: ann', '      at: 1s # now', '      restart: 3s', '# the end'],
  },
  {
    name: 'removes a restart',
    lines: ['faults:', '  - crash: { node: ann, at: 1s, restart: 3s }'],
    gesture: { do: 'remove', paths: [['faults', 0, 'crash', 'restart']] },
    expected: ['faults:', '  - crash: { node: ann, at: 1s }'],
  },
  {
    name: 'adds a crash after an event-triggered crash',
    lines: [
      'faults:',
      '  # when it has spoken',
      '  - crash: { node: ben, after: { kind: send, type: Say }, restart: 5ms } # at once',
    ],
    gesture: crash,
    expected: [
      'faults:',
      '  # when it has spoken',
      '  - crash: { node: ben, after: { kind: send, type: Say }, restart: 5ms } # at once',
      '  - crash: { node: ann, at: 1.5s }',
    ],
  },
  {
    name: 'adds a partition between regions',
    lines: [
      'regions: { east: [ann], west: [ben, room1] } # far apart',
      'network: { ordered: true, links: [ { between: [east, west], latency: 75ms } ] }',
    ],
    gesture: { do: 'partition', atUs: 1_000_000, cut: { groups: [['ann'], ['ben', 'room1']] } },
    expected: [
      'regions: { east: [ann], west: [ben, room1] } # far apart',
      'network: { ordered: true, links: [ { between: [east, west], latency: 75ms } ] }',
      'faults:',
      '  - partition: { at: 1s, groups: [[ann], [ben, room1]] }',
    ],
  },
  {
    name: 'adds a crash to a scenario with a repeated operation',
    lines: [
      'workload:',
      '  # all day',
      '  - { at: 0ms, client: ann, op: say, repeat: { count: 20, every: { exponential: { mean: 5ms } } } }',
    ],
    gesture: crash,
    expected: [
      'workload:',
      '  # all day',
      '  - { at: 0ms, client: ann, op: say, repeat: { count: 20, every: { exponential: { mean: 5ms } } } }',
      'faults:',
      '  - crash: { node: ann, at: 1.5s }',
    ],
  },
  {
    name: 'adds a slowdown',
    lines: [],
    gesture: { do: 'slow', node: 'ann', atUs: 0, untilUs: 500_000, factor: 2.5 },
    expected: ['faults:', '  - slow: { node: ann, at: 0ms, until: 500ms, factor: 2.5 }'],
  },
  {
    name: 'adds a clock jump',
    lines: [],
    gesture: { do: 'clock-jump', node: 'ann', atUs: 2_000_000, jumpUs: -5_000_000 },
    expected: ['faults:', '  - clock: { node: ann, at: 2s, jump: -5s }'],
  },
  {
    name: 'adds clock drift',
    lines: [],
    gesture: { do: 'clock-drift', node: 'ann', atUs: 2_000_000, driftPpm: 100 / 3 },
    expected: ['faults:', '  - clock: { node: ann, at: 2s, drift: 33.333333ppm }'],
  },
  {
    name: 'adds a partition',
    lines: [],
    gesture: { do: 'partition', atUs: 1_000_000, cut: { groups: [['ann'], ['ben', 'room1']] } },
    expected: ['faults:', '  - partition: { at: 1s, groups: [[ann], [ben, room1]] }'],
  },
  {
    name: 'adds a one-way partition',
    lines: [],
    gesture: { do: 'partition', atUs: 1_000_000, untilUs: 2_000_000, cut: { from: ['ann'], to: ['room1'] } },
    expected: ['faults:', '  - partition: { at: 1s, until: 2s, from: [ann], to: [room1] }'],
  },
];

const otherCases: readonly Case[] = [
  {
    name: 'inserts an operation in time order',
    lines: ['workload:', '  - { at: 10ms, client: ann, op: say }', '  - { at: 30ms, client: ann, op: say }'],
    gesture: say,
    expected: [
      'workload:',
      '  - { at: 10ms, client: ann, op: say }',
      '  - { at: 20ms, client: ann, op: say, args: { loud: true } }',
      '  - { at: 30ms, client: ann, op: say }',
    ],
  },
  {
    name: 'appends an operation to an unsorted workload',
    lines: ['workload:', '  - { at: 30ms, client: ann, op: say }', '  - { at: 10ms, client: ann, op: say }'],
    gesture: say,
    expected: [
      'workload:',
      '  - { at: 30ms, client: ann, op: say }',
      '  - { at: 10ms, client: ann, op: say }',
      '  - { at: 20ms, client: ann, op: say, args: { loud: true } }',
    ],
  },
  {
    name: 'moves an operation and keeps its time unit',
    lines: ['workload:', '  - { at: 2s, client: ann, op: say } # then'],
    gesture: { do: 'move-operation', operation: 0, atUs: 500_000 },
    expected: ['workload:', '  - { at: 0.5s, client: ann, op: say } # then'],
  },
  {
    name: 'keeps the quotes around a time',
    lines: ['workload:', "  - { at: '2s', client: ann, op: say }"],
    gesture: { do: 'move-operation', operation: 0, atUs: 500_000 },
    expected: ['workload:', "  - { at: '0.5s', client: ann, op: say }"],
  },
  {
    name: 'removes the last argument',
    lines: ['workload:', '  - { at: 0ms, client: ann, op: say, args: { words: hello } }'],
    gesture: { do: 'remove', paths: [['workload', 0, 'args', 'words']] },
    expected: ['workload:', '  - { at: 0ms, client: ann, op: say }'],
  },
  {
    name: 'inserts a parameter in declaration order',
    lines: ['params: { wait: 1s, mode: plain }'],
    gesture: { do: 'set-param', name: 'tries', value: 5 },
    expected: ['params: { wait: 1s, tries: 5, mode: plain }'],
  },
  {
    name: 'adds a parameter in block style',
    lines: ['params:', '  wait: 1s # long', 'seed: 1'],
    gesture: { do: 'set-param', name: 'motto', value: 'yes: no' },
    expected: ['params:', '  wait: 1s # long', '  motto: "yes: no"', 'seed: 1'],
  },
  {
    name: 'escapes a quote in a quoted string',
    lines: ["params: { motto: 'a' }"],
    gesture: { do: 'set-param', name: 'motto', value: "it's" },
    expected: ["params: { motto: 'it''s' }"],
  },
  {
    name: 'adds the first parameter',
    lines: ['seed: 1'],
    gesture: { do: 'set-param', name: 'wait', value: 90_000 },
    expected: ['params: { wait: 90ms }', 'seed: 1'],
  },
  {
    name: 'removes the section when its only parameter is reset',
    lines: ['params: { wait: 1s }', 'seed: 1'],
    gesture: { do: 'set-param', name: 'wait', value: undefined },
    expected: ['seed: 1'],
  },
  {
    name: 'changes the seed',
    lines: ['seed: 12 # lucky'],
    gesture: { do: 'set-seed', value: 13 },
    expected: ['seed: 13 # lucky'],
  },
  {
    name: 'changes the loss rate next to a latency distribution',
    lines: ['network:', '  latency: # slow', '    uniform: [1ms, 2ms]', '  loss: 0'],
    gesture: { do: 'set-network', field: 'loss', value: 0.25 },
    expected: ['network:', '  latency: # slow', '    uniform: [1ms, 2ms]', '  loss: 0.25'],
  },
  {
    name: 'replaces a block-style distribution with a constant latency',
    lines: ['network:', '  latency:', '    uniform: [1ms, 2ms]', '  loss: 0'],
    gesture: { do: 'set-network', field: 'latency', value: 5_000 },
    expected: ['network:', '  latency: 5ms', '  loss: 0'],
  },
  {
    name: 'replaces a constant latency with a distribution',
    lines: ['network: { latency: 5ms }'],
    gesture: { do: 'set-network', field: 'latency', value: { normal: { mean: 30_000, sd: 8_000 } } },
    expected: ['network: { latency: { normal: { mean: 30ms, sd: 8ms } } }'],
  },
  {
    name: 'adds a link',
    lines: ['network:', '  latency: 5ms'],
    gesture: { do: 'set-network', link: { from: 'ann', to: 'room1' }, field: 'latency', value: 40_000 },
    expected: ['network:', '  latency: 5ms', '  links:', '    - { from: ann, to: room1, latency: 40ms }'],
  },
  {
    name: 'adds a field to a link',
    lines: ['network:', '  links: [ { from: ann, to: room1, loss: 0.1 } ]'],
    gesture: { do: 'set-network', link: { from: 'ann', to: 'room1' }, field: 'latency', value: 40_000 },
    expected: ['network:', '  links: [ { from: ann, to: room1, latency: 40ms, loss: 0.1 } ]'],
  },
  {
    name: 'removes a link with its last field',
    lines: ['network:', '  latency: 5ms', '  links: [ { from: ann, to: room1, loss: 0.1 } ]'],
    gesture: { do: 'set-network', link: { from: 'ann', to: 'room1' }, field: 'loss', value: undefined },
    expected: ['network:', '  latency: 5ms'],
  },
];

describe('fault gestures', () => {
  it.each(faultCases)('$name', ({ lines, gesture, expected }) => {
    expect(textAfter(chatScenario(...lines), gesture)).toBe(`${expected.join('\n')}\n`);
  });
});

describe('other gestures', () => {
  it.each(otherCases)('$name', ({ lines, gesture, expected }) => {
    expect(textAfter(chatScenario(...lines), gesture)).toBe(`${expected.join('\n')}\n`);
  });

  it('preserve CRLF line endings and a missing final newline', () => {
    expect(textAfter(`${HEAD}until: 2s`.replaceAll('\n', '\r\n'), crash)).toBe(
      `${HEAD}faults:\n  - crash: { node: ann, at: 1.5s }\nuntil: 2s`.replaceAll('\n', '\r\n'),
    );
    expect(textAfter(`${HEAD}seed: 2`.replaceAll('\n', '\r\n'), crash)).toBe(
      `${HEAD}seed: 2\nfaults:\n  - crash: { node: ann, at: 1.5s }`.replaceAll('\n', '\r\n'),
    );
  });

  it('write JSON syntax in a JSON file', () => {
    const text = '{"faultline":1,"title":"Two guests talk","model":"chat","until":"2s"}';
    expect(textAfter(text, crash)).toBe(
      '{"faultline":1,"title":"Two guests talk","model":"chat","faults":[{"crash":{"node":"ann","at":"1.5s"}}],"until":"2s"}',
    );
  });

  it('return the resulting scenario and its warnings', () => {
    const result = editScenario(open(chatScenario('until: 1s')), crash);
    expect(result).toMatchObject({
      ok: true,
      problems: [{ code: 'after-until', line: 5 }],
      draft: { scenario: { world: { faults: [{ kind: 'crash' }] } } },
    });
  });
});

describe('rejected gestures', () => {
  const rejections: readonly (readonly [what: string, lines: readonly string[], gesture: Gesture, reason: string])[] = [
    [
      'a restart before the crash',
      ['faults:', '  - crash: { node: ann, at: 2s }'],
      { do: 'restart', node: 'ann', atUs: 1_000_000 },
      'no-fault: no fault crashes ann before 1s',
    ],
    [
      'an end before the start',
      [],
      { do: 'partition', atUs: 2_000_000, untilUs: 1_000_000, cut: { groups: [['ann'], ['ben']] } },
      'invalid: "until" is a time and must be later than "at" (2s), not 1s',
    ],
    [
      'an unknown node',
      [],
      { do: 'pause', node: 'zoe', atUs: 0, forUs: 1 },
      'invalid: unknown node "zoe"; valid: ann, ben, room1',
    ],
    [
      'an unknown parameter',
      [],
      { do: 'set-param', name: 'wiat', value: 1 },
      'invalid: unknown key "wiat" in the parameters of chat; valid: wait, tries, share, strict, motto, mode',
    ],
    [
      'a parameter out of range',
      [],
      { do: 'set-param', name: 'tries', value: 11 },
      'invalid: "tries" must be from 0 to 10, not 11',
    ],
    [
      'a fractional microsecond',
      [],
      { do: 'pause', node: 'ann', atUs: 0.5, forUs: 1 },
      'invalid: "at" is "0.5us": a duration is a whole number of microseconds',
    ],
    [
      'a NaN factor',
      [],
      { do: 'slow', node: 'ann', atUs: 0, factor: NaN },
      'invalid: "factor" must be a number, not "NaN"',
    ],
    ['an unchanged value', ['seed: 3'], { do: 'set-seed', value: 3 }, 'no-change: the scenario says so already'],
    ['resetting an unset value', [], { do: 'set-seed', value: undefined }, 'no-change: the scenario says so already'],
    [
      'a nonexistent operation',
      [],
      { do: 'remove-operation', operation: 0 },
      'no-operation: the scenario has no operation number 1',
    ],
    [
      'removing a required field',
      ['faults:', '  - crash: { node: ann, at: 2s }'],
      { do: 'remove', paths: [['faults', 0, 'crash', 'node']] },
      'invalid: "crash" needs the key "node"',
    ],
    ['an event without a run', [], { do: 'lose', event: 3 }, 'no-trace: there is no run to look the message up in'],
    [
      'explicit YAML keys',
      ['? faults', ': - lose: { nth: 1 }'],
      { do: 'remove', paths: [['faults', 0]] },
      'form: this change doesn’t fit the way the file is written. Edit its text instead',
    ],
  ];
  it.each(rejections)('%s', (_, lines, gesture, reason) => {
    expect(textAfter(chatScenario(...lines), gesture)).toBe(reason);
  });

  it('a file with errors (anchors, tabs, two documents, invalid values) cannot be edited', () => {
    for (const lines of [
      ['seed: &a 3'],
      ['faults:', '\t- lose: { nth: 1 }'],
      ['---', 'seed: 1'],
      ['params: { tries: 99 }'],
    ]) {
      const result = openDraft(chatScenario(...lines), [chat]);
      expect(result, lines.join('\n')).toMatchObject({ ok: false, code: 'has-errors' });
    }
    expect(openDraft(chatScenario('seed: &a 3'), [chat])).toMatchObject({
      message:
        'the scenario has errors, the first of them in line 4: YAML anchors and aliases are not supported; remove "&a"',
    });
  });
});
