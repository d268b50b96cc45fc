import { describe, expect, it } from 'vitest';
import { settingGesture, settingsOf } from '../../src/why/setup/scenario-settings';
import { MODELS } from '../../src/models/registry';
import type { Setting } from '../../src/rpc/settings';
import { openDraft } from '../../src/scenario/edit/draft';
import type { Draft } from '../../src/scenario/edit/draft';
import { editScenario } from '../../src/scenario/edit/edit-scenario';
import { applyEdit } from '../../src/scenario/edit/text-edit';
import { bundledFiles, idOf } from '../bundled';
import { quarterOf } from '../sampling';
import { inverseOf } from '../scenario/edit/inverse';

const HEAD = ['faultline: 1', 'title: t', 'model: request-reply'];

const bundled = bundledFiles('.scenario.yaml');

function parseDraft(text: string, at = ''): Draft {
  // A bundled scenario may extend another one.
  const result = openDraft(text, MODELS, { at, read: (other) => bundled.find(({ path }) => path === other)?.text });
  if (!result.ok) throw new Error(`${result.message}\n${text}`);
  return result.draft;
}
const draftOf = (...lines: readonly string[]): Draft => parseDraft([...HEAD, ...lines, ''].join('\n'));
const allSettings = (draft: Draft): readonly Setting[] =>
  settingsOf(draft).sections.flatMap(({ settings }) => settings);
const settingById = (draft: Draft, id: string): Setting => allSettings(draft).find((each) => each.id === id)!;

/** Applies a typed value and returns the lines after the header, or the error message. */
function applyInput(draft: Draft, id: string, text?: string): readonly string[] | string {
  const gesture = settingGesture(draft, id, text);
  if ('problem' in gesture) return gesture.problem;
  const edited = editScenario(draft, gesture);
  return edited.ok ? edited.draft.text.trimEnd().split('\n').slice(3) : edited.message;
}

describe('settings', () => {
  it('leave the default out of their description, because the panel adds it', () => {
    expect(allSettings(draftOf()).filter(({ summary }) => summary.includes('Default:'))).toEqual([]);
    expect(settingById(draftOf(), 'until').default).toBe('60s');
  });

  it('list model and scenario settings with description, range and default', { tags: 'slow' }, () => {
    const draft = draftOf(
      'params: { retries: 2 }',
      'network: { latency: 20ms, links: [ { from: alice, to: shop, latency: { uniform: [1ms, 2ms] }, loss: 0.5 } ] }',
    );
    const { params } = draft.scenario.world.model;
    expect(settingById(draft, 'param.retries')).toMatchObject({
      value: '2',
      default: String(params['retries']!.default),
      written: true,
      summary: params['retries']!.summary,
    });
    expect(settingById(draft, 'param.timeout')).toMatchObject({
      written: false,
      control: { kind: 'duration', range: expect.stringMatching(/^from \S+ to \S+$/) as string },
    });
    expect(settingById(draft, 'latency')).toMatchObject({ value: 'constant', default: '10ms', written: true });
    expect(settingById(draft, 'latency.constant')).toMatchObject({ value: '20ms', part: true });
    expect(settingById(draft, 'seed')).toMatchObject({ value: '1', default: '1', written: false });
    const network = settingsOf(draft).sections.find(({ id }) => id === 'network')!;
    expect(network.others).toEqual([{ words: 'alice → shop: latency 1ms to 2ms, loss 0.5', line: 5 }]);
  });

  it('are added, changed and removed in the style of the file', () => {
    const draft = draftOf('params: { retries: 2 } # few', 'seed: 7');
    expect(applyInput(draft, 'param.retries', '3')).toEqual(['params: { retries: 3 } # few', 'seed: 7']);
    expect(applyInput(draft, 'param.timeout', ' 0.2s ')).toEqual([
      'params: { timeout: 200ms, retries: 2 } # few',
      'seed: 7',
    ]);
    expect(applyInput(draft, 'param.idempotencyKey', 'true')).toEqual([
      'params: { retries: 2, idempotencyKey: true } # few',
      'seed: 7',
    ]);
    expect(applyInput(draft, 'param.retries')).toEqual(['seed: 7']);
    expect(applyInput(draft, 'seed')).toEqual(['params: { retries: 2 } # few']);
    expect(applyInput(draft, 'loss', '0.25')).toEqual([
      'params: { retries: 2 } # few',
      'seed: 7',
      'network:',
      '  loss: 0.25',
    ]);
  });

  it('change only the edited part of a latency', () => {
    const draft = draftOf('network:', '  latency:', '    normal:', '      mean: 20ms # of the link', '      sd: 5ms');
    expect(applyInput(draft, 'latency.sd', '6ms')).toEqual([
      'network:',
      '  latency:',
      '    normal:',
      '      mean: 20ms # of the link',
      '      sd: 6ms',
    ]);
    expect(applyInput(draftOf('network: { latency: 20ms }'), 'latency', 'uniform')).toEqual([
      'network: { latency: { uniform: [10ms, 30ms] } }',
    ]);
    expect(applyInput(draftOf('network: { latency: { uniform: [10ms, 30ms] } }'), 'latency.most', '40ms')).toEqual([
      'network: { latency: { uniform: [10ms, 40ms] } }',
    ]);
    expect(
      applyInput(draftOf('network: { latency: { pareto: { scale: 10ms, shape: 2 } } }'), 'latency', 'exponential'),
    ).toEqual(['network: { latency: { exponential: { mean: 20ms } } }']);
    expect(applyInput(draftOf('network: { latency: { uniform: [10ms, 30ms] } }'), 'latency')).toEqual([]);
  });

  it('reject invalid values and state the allowed range', () => {
    const draft = draftOf('network: { latency: { uniform: [10ms, 30ms] } }');
    expect(applyInput(draft, 'loss', '1.5')).toBe('must be from 0 to 1');
    expect(applyInput(draft, 'loss', 'much')).toBe('a number from 0 to 1');
    expect(applyInput(draft, 'seed', '1.5')).toBe('a whole number from 0 to 4294967295');
    expect(applyInput(draft, 'param.timeout', '100')).toMatch(/unit is missing.*did you mean 100ms\?$/);
    expect(applyInput(draft, 'param.retries', '-1')).toMatch(/^must be from 0 to \d+$/);
    expect(applyInput(draft, 'latency.least', '1s')).toBe('must be at most 30ms, the longest time');
    expect(applyInput(draft, 'latency', 'mixture')).toMatch(/mixture/);
    expect(applyInput(draft, 'param.none', '1')).toMatch(/no parameter none/);
    expect(applyInput(draft, 'param.toString', '1')).toMatch(/no parameter toString/);
  });
});

describe('every setting of every bundled scenario', { tags: 'slow' }, () => {
  it('can be changed and reset, and each edit can be undone byte for byte', () => {
    let editCount = 0;
    const tried = new Set<string>();
    for (const [n, { path, text }] of quarterOf([...bundled.entries()])) {
      const first = parseDraft(text, path);
      const common = allSettings(first).filter(({ id }) => !id.startsWith('param.'));
      // Each edit parses the text twice, so test each model parameter only once, and one common setting per scenario.
      const settings = allSettings(first).filter(({ id }) =>
        id.startsWith('param.')
          ? !tried.has(`${first.scenario.world.model.id} ${id}`)
          : id === common[n % common.length]!.id,
      );
      for (const [i, setting] of settings.entries()) {
        tried.add(`${first.scenario.world.model.id} ${setting.id}`);
        const label = `${idOf(path)}: ${setting.id}`;
        let draft = first;
        for (const value of [otherValue(setting, i), setting.part ? undefined : null]) {
          if (value === undefined) continue;
          const gesture = settingGesture(draft, setting.id, value ?? undefined);
          if ('problem' in gesture) {
            expect(gesture.problem, label).toMatch(/^must be|mixture/);
            continue;
          }
          const edited = editScenario(draft, gesture);
          if (!edited.ok) {
            // A model may impose further constraints on its parameters, and an absent setting cannot be removed.
            expect(edited.code, `${label}: ${edited.message}`).toMatch(
              text.includes('extend:') ? /^(no-change|invalid|form|extended)$/ : /^(no-change|invalid)$/,
            );
            continue;
          }
          expect(applyEdit(edited.draft.text, inverseOf(draft.text, edited.edit)), label).toBe(draft.text);
          const updated = settingById(edited.draft, setting.id);
          // The inherited value applies again, so there is nothing left to remove in this file.
          if (value === null && text.includes('extend:'))
            expect(editScenario(edited.draft, gesture).ok, label).toBe(false);
          else if (value === null)
            expect([updated.written, updated.id === 'latency' ? '' : updated.value], label).toEqual([
              false,
              updated.id === 'latency' ? '' : updated.default,
            ]);
          else expect(updated.value, label).toBe(value);
          draft = edited.draft;
          editCount++;
        }
      }
    }
    expect(editCount).toBeGreaterThan(quarterOf(bundled).length);
  });
});

/** Returns an allowed value that differs from the current one. */
function otherValue({ id, control, value }: Setting, n: number): string {
  switch (control.kind) {
    case 'boolean':
      return value === 'true' ? 'false' : 'true';
    case 'choice':
      return (
        control.choices.map((each) => each.value).filter((each) => each !== value && each !== 'mixture')[n % 2] ?? value
      );
    case 'text':
      return `${value}x`;
    case 'duration': {
      const [min, max] = /from (\S+) to (\S+)/.exec(control.range)!.slice(1) as [string, string];
      return id === 'latency.least' ? min : value === max ? min : max;
    }
    case 'integer':
    case 'number': {
      const [min, max] = /from (\S+) to (\S+)/.exec(control.range)!.slice(1) as [string, string];
      return value === min ? max : min;
    }
  }
}
