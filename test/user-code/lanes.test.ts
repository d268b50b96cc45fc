// @module-tag slow
/** The lanes of a user's protocol follow its calls. */
import { expect, test } from 'vitest';
import { defaultLanes, orderedNodes } from '../../src/diagram/structure/lane-order';
import { headerOf } from '../../src/scenario/run/run';
import { IMPORTS, scenarioOf } from './protocols';

const WORKLOAD = 'workload: [{ at: 0ms, client: gateway, op: go }]\n';

function role(name: string, callees: readonly string[] = [], members = ''): string {
  const calls = callees.map((callee) => `await this.one(${callee}).go();`).join(' ');
  return `export class ${name} extends ${name === 'Gateway' ? 'Client' : 'Node'} { ${members}\n async go() { ${calls} } }`;
}

function lanesOf(roles: readonly string[], keys = WORKLOAD): string {
  const header = headerOf(scenarioOf([IMPORTS, ...roles].join('\n'), keys));
  return orderedNodes(header.nodes, [], defaultLanes(header))
    .map((node) => header.nodes[node]!.id)
    .join(' ');
}

function permutations<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, i) => permutations(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));
}

const CHAIN = [role('Gateway', ['Orders']), role('Orders', ['Stripe']), role('Stripe')];

test('a chain of calls runs from left to right, in any order of the classes', () => {
  expect(new Set(permutations(CHAIN).map((roles) => lanesOf(roles)))).toEqual(new Set(['gateway orders stripe']));
});

test('a chain without a workload starts at the role that has no caller', () => {
  expect(lanesOf(CHAIN.toReversed(), '')).toBe('gateway orders stripe');
});

test('two callees have the order of their calls, which comments and strings do not change', () => {
  const saga = role('Saga', ['Stock', 'Payments'], "// Payments is last.\n label = 'Payments';");
  expect(lanesOf([role('Payments'), role('Stock'), saga, role('Gateway', ['Saga'])])).toBe(
    'gateway saga stock payments',
  );
});

test('a caller that is declared between its two callees stays there', () => {
  expect(lanesOf([role('Broker'), role('Worker', ['Broker', 'Db']), role('Db')], '')).toBe('broker worker db');
});

test('a partition that isolates the middle service does not reorder the chain', () => {
  const faults = 'faults: [{ partition: { at: 5ms, groups: [[orders], [gateway, stripe]] } }]';
  expect(lanesOf(CHAIN, WORKLOAD + faults)).toBe('gateway orders stripe');
});

test('a second client does not send across the chain', () => {
  const gateway = role('Gateway', ['Orders'], "static names = ['gateway', 'admin'];");
  expect(lanesOf(CHAIN.with(0, gateway))).toBe('gateway admin orders stripe');
});
