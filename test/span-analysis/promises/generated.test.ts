// @module-tag slow
import { expect, it } from 'vitest';
import { freshSeeds } from '../../sampling';
import { encode } from '../programs/encode';
import { generateProgram, withCancellationsAndTransactions } from '../programs/generate';
import { interpret } from '../programs/interpret';
import type { Program } from '../programs/program';
import { counterexample } from '../programs/shrink';
import { brokenPromises } from './checker';
import { outputsOf } from './output';
import { plantedDelay, plantedFailure } from './truth';

it('reports the planted failure first, and names the planted delay and each large time', () => {
  const found = counterexample(freshSeeds(1000, 60), (execution, file) => {
    const output = outputsOf(file)[0]!;
    return [...plantedFailure(execution, output), ...plantedDelay(execution, output), ...brokenPromises(output)];
  });
  expect(found).toBeUndefined();
});

function findingsOfProgram(seed: number, vary = (program: Program, _: number) => program, isReversed = false) {
  const program = vary(generateProgram(seed), seed);
  const { spans } = interpret(program);
  const file = encode(isReversed ? spans.toReversed() : spans, program.spelling);
  return outputsOf(file)[0]!.json.findings.map(({ text }) => text);
}

it('does not lead with an exception of a caller that only repeats the status', () => {
  expect(findingsOfProgram(759_676)[0]).toBe('The call from stock to postgresql SELECT debadeba failed.');
});

it('does not lead with a request that succeeded later, although no client span shows the retry', () => {
  const found = counterexample([161_868], (execution, file) => plantedFailure(execution, outputsOf(file)[0]!));
  expect(found).toBeUndefined();
});

it('does not call the transport of a failed tool call repeated work', () => {
  const findings = findingsOfProgram(759_500).join('\n');
  expect(findings).toContain('UPDATE debabafi ran twice');
  expect(findings).not.toContain('POST /mcp');
});

it.each([false, true])('tells nested retries in time order (reversed file: %s)', (isReversed) => {
  const findings = findingsOfProgram(759_448, withCancellationsAndTransactions, isReversed);
  expect(findings.join('\n')).toMatch(/also retried bank.debabafi.* also retried bank.debadede/);
});
