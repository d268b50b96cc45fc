/** The rules of the picture of a system, on single scenarios. lessons.test.ts checks every lesson. */
import { expect, test } from 'vitest';
import { ESTIMATED_FONTS } from '../../../src/diagram/sequence/layout/metrics';
import { describeNode } from '../../../src/diagram/system/describe';
import { drawSystem } from '../../../src/diagram/system/draw';
import { layOutSystem } from '../../../src/diagram/system/layout';
import { readSystem } from '../../../src/diagram/system/read';
import { beforeQuestions } from '../../../src/diagram/system/system';
import type { System } from '../../../src/diagram/system/system';
import { svgTextOf } from '../../../src/formats/svg/node-text';
import { storyEvents } from '../../../src/trace/story/story';
import { defectsOf, flatten, openingOf } from './openings';

const LAPTOP = { widthPx: 632, heightPx: 554 };

const systemOf = (id: string, change?: (text: string) => string): System => openingOf(id, change).system!;
const nodeOf = (system: System, id: string) => system.nodes.find((node) => node.id === id)!;
const linksOf = ({ nodes, links }: System): string[] =>
  links.map(({ from, to, isCut }) => [nodes[from]!.id, nodes[to]!.id].sort().join(isCut ? ' ✕ ' : ' – ')).sort();

test('a client’s link to a future leader goes to the present one, and also to the candidates if that link is cut', () => {
  expect(linksOf(systemOf('split-brain'))).toEqual([
    'alice – db-1',
    'bob – db-2',
    'bob ✕ db-1',
    'db-1 ✕ db-2',
    'db-1 ✕ monitor',
    'db-2 – monitor',
  ]);
  expect(linksOf(systemOf('raft-lock-service')).filter((link) => link.includes('app-9'))).toEqual(['app-9 – s1']);
});

test('the only database of a multi-leader system is a replica', () => {
  expect(nodeOf(systemOf('cart-versions'), 'db')).toMatchObject({ role: 'replica', isLeader: false });
  expect(nodeOf(systemOf('two-centres-siblings'), 'east')).toMatchObject({ role: 'leader', isLeader: true });
});

test('the bubble of an update separates its row from its value', () => {
  expect(nodeOf(systemOf('isolation-dirty-write'), 'alice').request!.text).toBe('sets car = alice');
});

test('a power switch reaches all peers, and stands on the wall', () => {
  const system = systemOf('split-brain-stonith');
  expect(linksOf(system)).toEqual(expect.arrayContaining(['db-1 – power', 'db-2 – power']));
  expect(nodeOf(system, 'power').side).toBe('neither');
});

test('a response that skips the router adds a link if only one node can send it', () => {
  expect(linksOf(systemOf('queue-in-switch'))).toEqual(expect.arrayContaining(['alice – shop', 'carol – shop']));
});

test('a response that skips the router adds no link', () => {
  expect(linksOf(systemOf('rolling-upgrade-loses-field')).filter((link) => link.includes('anna'))).toEqual([
    'anna – edge',
  ]);
});

test('a client has no link to a single participant behind its coordinator', () => {
  expect(linksOf(systemOf('commit-in-doubt'))).toEqual(['a – tm', 'alice – tm', 'b – tm', 'c – tm']);
});

test('an empty store has the name of its key, unless the run has several keys', () => {
  const labelsOf = (id: string, node: string): string[] => nodeOf(systemOf(id), node).rows.map(({ label }) => label);
  expect([labelsOf('quorum-small', 'replica-1'), labelsOf('answer-before-question', 'east')]).toEqual([
    ['dinner'],
    ['data'],
  ]);
});

test('the servers of an election are all linked, and the candidate has its own vote', () => {
  const system = systemOf('raft-election');
  expect(system.links).toHaveLength(10);
  expect(system.nodes.flatMap(({ id, votes }) => (votes ? { id, ...votes } : []))).toEqual([
    { id: 's4', have: 1, need: 3 },
  ]);
});

test('a partition that cuts one direction has that direction, and no wall', () => {
  const { nodes, links } = systemOf('causal-during-partition');
  const lost = links.flatMap(({ from, to, isCut, isCutBack }) => [
    ...(isCut ? [`${nodes[from]!.id} to ${nodes[to]!.id}`] : []),
    ...(isCutBack ? [`${nodes[to]!.id} to ${nodes[from]!.id}`] : []),
  ]);
  expect(lost).toEqual(['east to west']);
  expect(nodes.filter(({ side }) => side !== undefined)).toEqual([]);
});

test('the standby that will be promoted looks like its peer', () => {
  const system = systemOf('replication-asynchronous');
  expect({ ...nodeOf(system, 'standby-1'), id: '', name: '' }).toEqual({
    ...nodeOf(system, 'standby-2'),
    id: '',
    name: '',
  });
  expect(linksOf(system)).toEqual(['alice – primary', 'primary – standby-1', 'primary – standby-2']);
});

test('equal nodes beyond four are one stack', () => {
  expect(systemOf('fan-out-tail').nodes.map(({ name }) => name)).toEqual(['alice', 'web', 'news', 'maps', '98 more']);
});

test('a stack says “more” only beside a card of its kind', () => {
  const { trace, scene } = openingOf('fan-out-tail');
  const roles = trace.header.nodes.map(({ role }) => role);
  const ownerByRole = roles.map((role) => roles.indexOf(role));
  const { nodes } = readSystem(trace, scene, storyEvents(trace), ownerByRole)!;
  expect(nodes.map(({ name }) => name)).toEqual(['alice', 'web', '100 nodes']);
});

test('a card has up to six rows, and states no false count of the rest', () => {
  const rowsWith = (keys: string): string[] => {
    const rows = Array.from(keys, (key) => `${key}=1`).join(', ');
    const system = systemOf('isolation-double-booking', (text) => text.replace('standup=9:00', rows));
    return nodeOf(system, 'db').rows.map(({ label, values }) => label || values[0]!.text);
  };
  expect(rowsWith('abcdef')).toEqual([...'abcdef']);
  expect(rowsWith('abcdefghij').slice(5)).toEqual(['more rows']);
});

test('a partition in both directions is drawn as a wall', () => {
  const hasWall = (id: string): boolean =>
    flatten(drawSystem(systemOf(id), ESTIMATED_FONTS, LAPTOP)!.nodes).some(({ className }) => className === 'sys-wall');
  expect(['split-brain', 'commit-all-yes'].map(hasWall)).toEqual([true, false]);
});

test('a later request has no value that the run has yet to compute', () => {
  const withoutLabel = (text: string): string => text.replace(/^.*event: invoke.*\n/m, '');
  expect(nodeOf(systemOf('chat-lamport-clocks', withoutLabel), 'bob').request!.text).not.toContain('timestamp');
  expect(nodeOf(systemOf('last-write-loses', withoutLabel), 'bob').request).toMatchObject({
    text: 'add 1',
    isLater: true,
  });
});

test('a request that follows a question is omitted', () => {
  const system = systemOf('isolation-write-skew');
  const { event } = nodeOf(system, 'ben').request!;
  const askers = (lastShown: number): string[] =>
    beforeQuestions(system, [{ lastShown }]).nodes.flatMap(({ id, request }) => (request ? id : []));
  expect([askers(event - 1), askers(event)]).toEqual([['anna'], ['anna', 'ben']]);
});

test('the picture follows a change of the scenario', () => {
  const changed = systemOf('isolation-double-booking', (text) => text.replace('standup=9:00', 'lunch=12:00'));
  expect(nodeOf(changed, 'db').rows).toMatchObject([{ label: 'lunch', values: [{ text: '12:00' }] }]);
});

test('a region is a box too, unless a group has one of its nodes', () => {
  const groupsOf = (lines: string): string[] =>
    systemOf('quorum-small', (text) => text + lines).groups.map(({ name }) => name);
  const regions = 'regions: { east: [alice, replica-1], west: [bob, replica-3] }\n';
  expect(groupsOf(regions)).toEqual(['east', 'west']);
  expect(groupsOf(`${regions}groups: { home: [replica-1] }\n`)).toEqual(['home', 'west']);
});

test('groups divide equal nodes', () => {
  const replicas = Array.from({ length: 10 }, (_, k) => `replica-${k + 1}`);
  const { groups, nodes } = systemOf(
    'quorum-small',
    () => `faultline: 1
model: quorum-store
params: { n: 10, w: 6, r: 5 }
nodes: { client: [alice], replica: [${replicas.join()}] }
groups: { east: [${replicas.slice(0, 6).join()}], west: [${replicas.slice(6).join()}] }
workload: [{ at: 0ms, client: alice, op: put, args: { key: k, value: v } }]
`,
  );
  const isEastern = (card: number): boolean => replicas.indexOf(nodes[card]!.id) < 6;
  expect(groups.map(({ name, members }) => [name, [...new Set(members.map(isEastern))]])).toEqual([
    ['east', [true]],
    ['west', [false]],
  ]);
});

test('a card is not on the diagonal between two nodes that send to it', () => {
  const system = systemOf('reads-go-back');
  const { cards } = layOutSystem(system, ESTIMATED_FONTS, LAPTOP)!;
  const topOf = (id: string): number => cards[system.nodes.indexOf(nodeOf(system, id))]!.top;
  expect(topOf('follower-1')).toBeGreaterThanOrEqual(topOf('leader'));
});

test('a screen reader gets one sentence for each node', () => {
  const system = systemOf('sloppy-quorum-stale');
  expect([0, 2].map((node) => describeNode(system, node))).toEqual([
    'alice is linked to replica-1 and fallback; is cut off from replica-2 and replica-3; later: writes “Friday”.',
    'replica-1 is in the group “home replicas”; has party: empty; is linked to alice; is cut off from bob.',
  ]);
});

test('a user’s names and values stay text, and a long one makes its card wider', () => {
  const name = '<b>общие реплики</b> & "co"';
  const system = systemOf(
    'quorum-small',
    (text) => `${text.replaceAll('replica-2', 'a-replica-with-a-long-name')}groups: { '${name}': [replica-1] }\n`,
  );
  const picture = drawSystem(system, ESTIMATED_FONTS, { widthPx: 900, heightPx: 600 })!;
  expect(flatten(picture.nodes).map(({ content }) => content)).toContain(name);
  expect(svgTextOf(picture.nodes)).not.toContain('<b>');
  expect(defectsOf(picture)).toEqual([]);
});

test('two nodes, a panel and a small window have no picture', () => {
  expect([systemOf('reply-lost'), systemOf('rebalance-mod')]).toEqual([undefined, undefined]);
  const system = systemOf('commit-all-yes');
  expect(drawSystem(system, ESTIMATED_FONTS, LAPTOP)).toBeDefined();
  expect(drawSystem(system, ESTIMATED_FONTS, { widthPx: 200, heightPx: 200 })).toBeUndefined();
  expect(drawSystem(system, ESTIMATED_FONTS, { widthPx: 0, heightPx: 0 })).toBeUndefined();
});
