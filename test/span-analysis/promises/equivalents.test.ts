// @module-tag slow
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { OUTCOME } from '../../../src/spans/call-outcomes';
import { linkSpans } from '../../../src/spans/link-spans';
import type { Span } from '../../../src/spans/span';
import { root } from '../../bundled';
import { fixture } from '../../formats/drawn';
import { freshSeeds } from '../../sampling';
import { withCancellationsAndTransactions } from '../programs/generate';
import { counterexample } from '../programs/shrink';
import type { Property } from '../programs/shrink';
import { explainAll, spanFile } from '../spans';
import { EQUIVALENTS, changedResults } from './equivalents';

const MAX_TRACES_PER_FILE = 12;
const RECORDINGS = ['recorded', 'shops', 'explained/retries', 'explained/claims'].flatMap((folder) =>
  readdirSync(join(root, 'test', 'fixtures', folder), { recursive: true, encoding: 'utf8' }).flatMap((name) =>
    name.endsWith('.gz') ? [`${folder}/${name}`] : [],
  ),
);

/** The generated spans have no scope. A real instrumentation has one, which shows that it records each status. */
function spansOf(file: string): Span[] {
  const { spans } = spanFile(new TextEncoder().encode(file)).traces[0]!;
  return spans.map((span) => ({ ...span, scope: 'opentelemetry.instrumentation.httpx' }));
}

function check(property: Property): string | undefined {
  return counterexample(freshSeeds(600, 40), property, undefined, withCancellationsAndTransactions);
}

it('names two concurrent messages of a failed request in one order, whatever the order of the file', () => {
  const isReversible: Property = (_, file) => changedResults(spansOf(file), EQUIVALENTS['the reverse order']!);
  expect(counterexample([418_784], isReversible, undefined, withCancellationsAndTransactions)).toBeUndefined();
});

describe.each(Object.entries(EQUIVALENTS))('%s', (_, change) => {
  it('change nothing in a generated program', () =>
    expect(check((__, file) => changedResults(spansOf(file), change))).toBeUndefined());

  it('change nothing in a recording', { tags: 'slow' }, () => {
    const changed = RECORDINGS.flatMap((path) => {
      const { traces, logs } = spanFile(fixture(path));
      const lines = traces.slice(0, MAX_TRACES_PER_FILE).flatMap(({ spans }) => changedResults(spans, change, logs));
      return lines.map((line) => `${path}: ${line}`);
    });
    expect(changed).toEqual([]);
  });
});

it('a cancelled call of a generated program has no response, and shifts no clock', () => {
  let count = 0;
  const found = check(({ cancelled }, file) => {
    const { spans, outcomes, clocks } = runToEnd(linkSpans(spansOf(file), {}));
    count += cancelled.length;
    const answered = cancelled.filter(
      ({ parent }) => outcomes.of[spans.findIndex(({ id }) => id === parent)] !== OUTCOME.unknown,
    );
    return [...answered.map(({ name }) => `${name} has a response`), ...clocks.shifted.map(() => 'a clock is shifted')];
  });
  expect([found, count > 0]).toEqual([undefined, true]);
});

it('no finding says that an insert completed if a failed request rolled it back', () => {
  let count = 0;
  const found = check(({ rolledBack, spans }, file) => {
    const ids = rolledBack
      .filter(({ parent }) => spans.find(({ id }) => id === parent)!.error !== undefined)
      .map(({ id }) => id);
    count += ids.length;
    return explainAll(spansOf(file))
      .findings.filter((finding) => finding.kind === 'write' && finding.spans.some((id) => ids.includes(id)))
      .flatMap(({ text }) => (text.includes(' completed ') ? [text] : []));
  });
  expect([found, count > 0]).toEqual([undefined, true]);
});
