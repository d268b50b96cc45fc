/** What the diagram shows of a user's protocol without any declaration. */
import { expect, test } from 'vitest';
import { storyEvents } from '../../src/trace/story';
import { KIND, labelOf } from '../../src/trace/trace';
import { drawStory } from '../diagram/defects/drawing';
import { IMPORTS, runProtocol } from './protocols';

const PROTOCOL = `${IMPORTS}
export class Leader extends Node {
  term = 1;
  log: string[] = [];
  next: Record<string, number> = {};
  async run() {
    this.become('active');
    for (;;) {
      this.one(Follower).tell.sync(this.log.length);
      await this.sleep(100);
    }
  }
  add(item: string) { this.log.push(item); this.next.f = this.log.length; }
}
export class Follower extends Node {
  length = 0;
  heard = false;
  async run() { for (;;) { await this.sleep(150); this.heard = false; } }
  sync(length: number) { this.heard = true; this.length = length; }
}
export class User extends Client {
  static names = ['alice'];
  async add() { await this.one(Leader).add('tea'); }
}`;
const { trace } = runProtocol(PROTOCOL, 'workload: [{ at: 1050ms, client: alice, op: add }]\nuntil: 2s');

test('the story omits periodic messages that repeat and change nothing but a flag', () => {
  const syncs = storyEvents(trace).filter((i) => trace.kind[i] === KIND.send && labelOf(trace, i) === 'sync');
  expect(syncs.map((i) => trace.t[i])).toEqual([0, 1_100_000]);
});

test('the lanes name each field, and a role has its term', () => {
  const { texts } = drawStory(trace, [], { timeDirection: 'down', size: { acrossPx: 950, alongPx: 660 } });
  const inLanes = texts.filter(({ classes }) => classes.includes('strip-text') || classes.includes('figure-text'));
  expect(inLanes.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['active', 'term 1', 'log', 'tea', 'next', 'f: 1', 'length']),
  );
});
