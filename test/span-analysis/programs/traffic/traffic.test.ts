/** Checks the generator itself, so that the messages are not tested on trivial traffic. */
import { expect, it } from 'vitest';
import { spanFile } from '../../spans';
import { MESSAGING_DIALECTS } from './dialects';
import { generateTraffic } from './generate';
import { encodeTraffic, interpretTraffic } from './interpret';
import { MAX_DELIVERIES } from './traffic';

const SEEDS = Array.from({ length: 30 }, (_, seed) => seed);

it.for(MESSAGING_DIALECTS)('generates each fault and each mode for $name', (dialect) => {
  const traffic = SEEDS.map((seed) => generateTraffic(seed, dialect));
  const faults = traffic.flatMap(({ requests }) => requests.flatMap(({ fault }) => fault?.kind ?? []));
  const modes = new Set(traffic.flatMap(({ subscribers }) => subscribers.map(({ mode }) => mode)));
  expect(new Set(faults).size).toBe(6);
  expect([modes.has('batch'), modes.has('broadcast')]).toEqual([dialect.batch !== undefined, !dialect.isJobQueue]);
});

it('gives a poison message all its deliveries and no row, and every other message a row', () => {
  for (const seed of SEEDS) {
    const traffic = generateTraffic(seed);
    for (const { request, deliveries } of interpretTraffic(traffic).messages)
      for (const subscriber of traffic.subscribers.filter(({ topic }) => topic === request.topic)) {
        const own = deliveries.filter((delivery) => delivery.subscriber === subscriber);
        const isPoison = request.fault?.kind === 'poison' && request.fault.group === subscriber.group;
        expect(own.some(({ row }) => row !== undefined)).toBe(!isPoison);
        if (isPoison) expect(own).toHaveLength(MAX_DELIVERIES);
      }
  }
});

it('writes a file with a trace for each request', () => {
  const { spans, messages } = interpretTraffic(generateTraffic(0));
  const { traces } = spanFile(new TextEncoder().encode(encodeTraffic(spans)));
  expect(traces.map(({ summary }) => summary.trace)).toEqual(
    expect.arrayContaining(messages.map(({ root }) => root.trace)),
  );
});
