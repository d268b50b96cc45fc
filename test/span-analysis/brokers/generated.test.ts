/** The messages and findings of generated traffic, against the truth of its interpreter. */
import { describe, expect, it } from 'vitest';
import { seeds } from '../../sampling';
import { seededDice } from '../programs/generate';
import { MESSAGING_DIALECTS } from '../programs/traffic/dialects';
import { generateTraffic } from '../programs/traffic/generate';
import { encodeTraffic, interpretTraffic } from '../programs/traffic/interpret';
import { trafficText } from '../programs/traffic/traffic';
import type { Traffic } from '../programs/traffic/traffic';
import { requestReports } from './request-reports';
import { trafficViolations } from './violations';

/** Returns the findings and the messages of each request, without the IDs and the indexes of spans. */
function statements(file: string): unknown[] {
  return requestReports(file)
    .sort((a, b) => a.summary.startMs! - b.summary.startMs!)
    .map(({ summary, texts, spans, explanation }) => ({
      status: summary.status,
      texts,
      messages: explanation.messages.map(({ name, publishes, deliveries }) => ({
        name,
        publishes: publishes.map(({ span, number }) => [explanation.spans.start[span], number]),
        deliveries: deliveries
          .map(({ span, number, batchSize, mayBeBroadcast }) => {
            const { process, name: handler } = spans[span]!;
            return [explanation.spans.start[span], process.instance, handler, number, batchSize, mayBeBroadcast].join();
          })
          .sort(),
      })),
    }));
}

function shuffled(file: string, seed: number): string {
  const { below } = seededDice(seed);
  const { resourceSpans } = JSON.parse(file) as { resourceSpans: unknown[] };
  const drawn = Array.from(resourceSpans.slice(), () => resourceSpans.splice(below(resourceSpans.length), 1)[0]);
  return JSON.stringify({ resourceSpans: drawn });
}

/** The recorder counts its IDs up, so this reverses their order. */
function withInvertedIds(file: string): string {
  const inverted = (id: string): string => id.replace(/./g, (digit) => (15 - parseInt(digit, 16)).toString(16));
  return file.replace(/(?<="(?:traceId|spanId|parentSpanId)":")\w+/g, inverted);
}

describe.for(MESSAGING_DIALECTS)('$name', { tags: 'slow' }, (dialect) => {
  /** Each dialect gets other traffic. */
  const ownSeeds = (soakCount: number, minCount: number): number[] =>
    seeds(soakCount, minCount).map((seed) => seed * MESSAGING_DIALECTS.length + MESSAGING_DIALECTS.indexOf(dialect));

  it('has the true publishes, deliveries and repeated writes', () => {
    for (const seed of ownSeeds(200, 5)) {
      const traffic = generateTraffic(seed, dialect);
      expect(trafficViolations(traffic), `seed ${seed}: ${trafficText(traffic)}`).toEqual([]);
    }
  });

  it.runIf(!dialect.isJobQueue)('claims no repeat of a broadcast that one instance gets much later', () => {
    for (const seed of ownSeeds(40, 1)) {
      const { subscribers, requests } = generateTraffic(seed, dialect);
      const traffic: Traffic = {
        dialect,
        subscribers: subscribers.map((subscriber) => ({ ...subscriber, mode: 'broadcast', lagMs: 5000 })),
        requests: requests.map((request) => ({ ...request, fault: undefined })),
      };
      expect(trafficViolations(traffic), `seed ${seed}: ${trafficText(traffic)}`).toEqual([]);
    }
  });

  it('does not depend on the order of the spans, or on their IDs', () => {
    for (const seed of ownSeeds(40, 1)) {
      const file = encodeTraffic(interpretTraffic(generateTraffic(seed, dialect)).spans);
      expect(statements(withInvertedIds(shuffled(file, seed))), `seed ${seed}`).toEqual(statements(file));
    }
  });
});
