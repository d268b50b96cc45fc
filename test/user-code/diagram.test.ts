/** What the diagram shows of a user's protocol without any declaration. */
import { expect, test } from 'vitest';
import { hashOf } from '../../src/scenario/run/run';
import type { Outcome } from '../../src/scenario/run/run';
import { eventCaption } from '../../src/trace/labels/caption';
import { describe as describeEvent } from '../../src/trace/labels/transcript';
import { phraseTextOf } from '../../src/trace/labels/phrases';
import { storyEvents } from '../../src/trace/story/story';
import { KIND, labelOf } from '../../src/trace/trace';
import { drawStory } from '../diagram/defects/drawing';
import { IMPORTS, eventsOf, runProtocol } from './protocols';
import { mermaidSource } from '../formats/mermaid-source';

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
const KEYS = 'workload: [{ at: 1050ms, client: alice, op: add }]\nuntil: 2s';
const outcome = runProtocol(PROTOCOL, KEYS);
const { trace } = outcome;

test('the story omits periodic messages that repeat and change nothing but a flag', () => {
  const syncs = storyEvents(trace).filter((i) => trace.kind[i] === KIND.send && labelOf(trace, i) === 'sync');
  expect(syncs.map((i) => trace.t[i])).toEqual([0, 1_100_000]);
});

test.each([
  ['immediately', ''],
  ['after a wait', 'await this.sleep(5); await this.sleep(5);'],
])('the story has the request of a repeated poll that returns %s', (_, wait) => {
  const code = `${IMPORTS}
    export class Jobs extends Node { async next() { ${wait} return 'job'; } }
    export class Bank extends Node { paid = 0; pay() { this.paid++; } }
    export class Worker extends Node {
      async run() { await this.sleep(100); await this.one(Jobs).next(); await this.one(Bank).pay(); }
    }`;
  const run = runProtocol(code, 'faults: [{ crash: { node: worker, at: 300ms, restart: 400ms } }]\nuntil: 1s').trace;
  const types = storyEvents(run)
    .filter((i) => run.kind[i] === KIND.send)
    .map((i) => labelOf(run, i));
  expect(types.filter((type) => type.startsWith('next'))).toEqual(['next', 'nextReply', 'next', 'nextReply']);
});

test('the story has the poll that leads to a deduplicated retry, and omits the later idle polls', () => {
  const code = `${IMPORTS}
    export class Jobs extends Node { open = 1; next() { return this.open; } finish() { this.open = 0; } }
    export class Bank extends Node { paid = 0; pay() { this.paid = 1; } }
    export class Worker extends Node {
      async run() {
        for (;;) {
          await this.sleep(100);
          if (!(await this.one(Jobs).next())) continue;
          await this.one(Bank).pay();
          await this.one(Jobs).finish();
        }
      }
    }`;
  const faults = 'faults: [{ crash: { node: worker, at: 118ms, restart: 200ms } }]';
  const run = runProtocol(code, `network: { latency: 5ms }\n${faults}\nuntil: 2s`).trace;
  const types = storyEvents(run)
    .filter((i) => run.kind[i] === KIND.send)
    .map((i) => labelOf(run, i));
  expect(types).toEqual(['next', 'pay', 'next', 'pay', 'finish', 'next'].flatMap((call) => [call, `${call}Reply`]));
});

test('the lanes name each value, and a role has its term', () => {
  const { texts } = drawStory(trace, [], { timeDirection: 'down', size: { acrossPx: 950, alongPx: 660 } });
  const inLanes = texts.filter(({ classes }) => classes.includes('strip-text') || classes.includes('figure-text'));
  expect(inLanes.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['active', 'term 1', 'tea', 'f: 1', 'length']),
  );
});

test('a hidden field is neither drawn nor named, and does not change the hash', { tags: 'slow' }, () => {
  const hidden = runProtocol(PROTOCOL.replace('term = 1;', "static hidden = ['next']; term = 1;"), KEYS);
  const { texts } = drawStory(hidden.trace, [], { timeDirection: 'down', size: { acrossPx: 950, alongPx: 660 } });
  expect(texts.map(({ text }) => text).filter((text) => /next|f: 1|^tea$/.test(text))).toEqual(['tea']);
  const wordsOf = (run: Outcome): string[] => [
    ...eventsOf(run, 'state').flatMap(({ event }) => [eventCaption(run.trace, event), describeEvent(run.trace, event)]),
    mermaidSource(run.trace),
  ];
  expect(wordsOf(outcome).join()).toMatch(/next/);
  expect(wordsOf(hidden).filter((text) => /next|sets nothing/.test(text))).toEqual([]);
  expect(hashOf(hidden)).toBe(hashOf(outcome));
});

test('a destructured parameter is shown by the names of its members', () => {
  const run = runProtocol(`${IMPORTS}
    export class A extends Node { put({ key }: any) {} run() { this.one(A).tell.put({ key: 'x' }); } }`);
  expect(describeEvent(run.trace, eventsOf(run, 'send')[0]!.event)).toContain('sends put to a {key: x}');
});

test('a misspelled hidden field is reported, unless the code assigns it later', () => {
  const warningsOf = (name: string): string[] =>
    runProtocol(`${IMPORTS}
      export class A extends Node { static hidden = ['${name}']; nextIndex = 0; run() { this.late = 1; } }`).warnings.map(
      ({ location, message }) => `${location.line}: ${message}`,
    );
  expect(warningsOf('nextInde')).toEqual(['2: "nextInde" is listed in hidden, but there is no such field']);
  expect([...warningsOf('nextIndex'), ...warningsOf('late')]).toEqual([]);
});

test('a caption names the arguments of a message, and the label of its arrow does not', () => {
  const run = runProtocol(`${IMPORTS}
    export class A extends Node { vote(term: number, log: number[]) {} async run() { await this.one(A).vote(4, []); } }`);
  const { event } = eventsOf(run, 'send')[0]!;
  expect(eventCaption(run.trace, event)).toContain('sends vote(term: 4, log: []) to');
  expect(phraseTextOf(run.trace, event)).toBe('vote(4, [])');
});

test.each([
  ["{ id = 'a' }", 'id', "'a'", 'book(a)'],
  ["{ id = 'a' }", '', '', 'book'],
  ["{ id = 'a' }", 'id, room', "'a', null", 'book(a, –)'],
  ['', 'id', "'a'", 'book(a)'],
  ['id', 'id, room', "'a', 7", 'book(a, 7)'],
])('the method book(%s) of another role does not change the label of book(%s)', (other, own, args, label) => {
  const run = runProtocol(`${IMPORTS}
    export class Guest extends Client { book(${other}) {} run() { this.one(Hotel).tell.book(${args}); } }
    export class Hotel extends Node { book(${own}) {} }`);
  expect(phraseTextOf(run.trace, eventsOf(run, 'send')[0]!.event)).toBe(label);
});
