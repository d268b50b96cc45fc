// @module-tag slow
/** A program has the same report, whichever library records it. */
import { expect, it } from 'vitest';
import { seeds } from '../../sampling';
import { outputsOf } from '../promises/output';
import { DIALECTS } from './dialects';
import { encode } from './encode';
import { generateProgram, withCancellationsAndTransactions } from './generate';
import { interpret } from './interpret';
import type { Program, Spelling } from './program';
import type { RecordedSpan } from './recorder';
import { counterexample } from './shrink';

const SPELLING = { format: 'otlp', calls: 'http', errors: 'status' } as const;
const FILE: Spelling = { ...SPELLING, wrapsErrors: false, hasHandlerSpans: false };
/** The rows of the time table that have the library's own name for the start or the end of a transaction. */
const CONTROL = /begin|commit|rollback/i;

function vary(program: Program, seed: number): Program {
  const spelled = { ...program, spelling: { ...program.spelling, ...SPELLING } };
  return seed % 3 === 0 ? spelled : withCancellationsAndTransactions(spelled, seed);
}

function reportOf(spans: readonly RecordedSpan[]): string[] {
  const { failed, findings, time } = outputsOf(encode(spans, FILE))[0]!.json;
  const rows = (time as readonly { service: string; name: string; ms: number }[])
    .filter(({ ms }) => ms > 0)
    .map(({ service, name, ms }) => `${service} ${CONTROL.exec(name)?.[0].toUpperCase() ?? name}: ${ms}`);
  return [`failed: ${failed}`, ...findings.map(({ text }, n) => `${n + 1}. ${text}`), ...rows];
}

it.for(Object.entries(DIALECTS))('%s gives the same findings and time table', ([, dialect]) => {
  const sample = seeds(400, 12);
  const isRecorded = (spans: readonly RecordedSpan[]): boolean => dialect.records?.(spans) ?? true;
  const differences = ({ spans }: { spans: readonly RecordedSpan[] }): string[] => {
    if (!isRecorded(spans)) return [];
    const [expected, actual] = [reportOf(dialect.reference?.(spans) ?? spans), reportOf(dialect.write(spans))];
    return [
      ...expected.filter((line) => !actual.includes(line)).map((line) => `- ${line}`),
      ...actual.filter((line) => !expected.includes(line)).map((line) => `+ ${line}`),
    ];
  };
  expect(counterexample(sample, differences, undefined, vary)).toBeUndefined();
  const recorded = sample.filter((seed) => isRecorded(interpret(vary(generateProgram(seed), seed)).spans));
  expect(recorded.length).toBeGreaterThan(sample.length / 2);
});

it('claims no write that Hibernate rolled back without a span', () => {
  const claims = ({ spans, rolledBack }: ReturnType<typeof interpret>): string[] => {
    const tables = rolledBack.map(({ attributes }) => String(attributes['db.query.text']).split(' ')[2]!);
    const isCommitted = (table: string): boolean =>
      spans.some(
        (span) => !rolledBack.includes(span) && String(span.attributes['db.query.text']).includes(`INTO ${table}`),
      );
    return reportOf(DIALECTS['Hibernate']!.write(spans)).filter((line) =>
      tables.some((table) => !isCommitted(table) && line.includes(`completed INSERT ${table}`)),
    );
  };
  expect(counterexample(seeds(400, 12), claims, 'reason', vary)).toBeUndefined();
});
