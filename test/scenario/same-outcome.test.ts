/** The line “Same outcome on …” belongs to the run that was checked. */
import { describe, expect, it } from 'vitest';
import { MODELS } from '../../src/models/registry';
import { override } from '../../src/scenario/parse/overrides';
import { parseScenario } from '../../src/scenario/parse/parse';
import { sameOutcomeOf } from '../../src/scenario/same-outcome';
import type { Scenario } from '../../src/scenario/scenario';
import { bundledFiles, idOf } from '../bundled';

const LINE = /^Same outcome on PostgreSQL \d+, with the experiment’s own retry\.$/m;

function parsed(id: string, edit = (text: string): string => text): Scenario {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  return parseScenario(edit(text), MODELS, files).scenario!;
}

it('names the systems, and how the experiment departs from the scenario', () => {
  expect(sameOutcomeOf(parsed('reply-lost'))).toMatch(LINE);
  expect(sameOutcomeOf(parsed('commit-off'))).toMatch(/PostgreSQL \d+, with an emulated power failure\.$/);
  expect(sameOutcomeOf(parsed('lease-pause-fenced'))).toMatch(
    /on etcd [\d.]+ and ZooKeeper [\d.]+, with the experiment’s own token check\.$/,
  );
  expect(sameOutcomeOf(parsed('paxos-duel'))).toBeUndefined();
});

it('stays if only the text about the run changes', () => {
  expect(sameOutcomeOf(parsed('reply-lost', (text) => text.replace(/^title: .*/m, 'title: Mine')))).toMatch(LINE);
});

it('stays if the model gets a new parameter, unless the run changes that parameter', () => {
  const { world } = parsed('reply-lost');
  const added = { type: 'boolean', default: false, summary: 'A new parameter.' } as const;
  const model = { ...world.model, params: { ...world.model.params, added } };
  expect(sameOutcomeOf({ world: { ...world, model, params: { ...world.params, added: false } } })).toMatch(LINE);
  expect(sameOutcomeOf({ world: { ...world, model, params: { ...world.params, added: true } } })).toBeUndefined();
});

describe('a changed run has no line', () => {
  it.each([
    ['fault', 'type: Reply, from: shop, to: alice, nth: 1', 'type: Reply, from: shop, to: alice, nth: 2'],
    ['workload', 'amount: 10', 'amount: 11'],
    ['network', 'latency: 10ms', 'latency: 11ms'],
    ['nodes', 'alice', 'anna'],
  ])('edited %s', (_, from, to) => {
    expect(sameOutcomeOf(parsed('reply-lost', (text) => text.replaceAll(from, to)))).toBeUndefined();
  });

  it.each([{ seed: '99' }, { set: ['retries=2'] }])('override %j', (overrides) => {
    expect(sameOutcomeOf(override(parsed('reply-lost'), overrides).scenario!)).toBeUndefined();
  });

  it('a user’s protocol with the id of a bundled model', () => {
    const { world } = parsed('reply-lost');
    const model = { ...world.model, sources: { entries: [], files: [] } };
    expect(sameOutcomeOf({ world: { ...world, model } })).toBeUndefined();
  });
});
