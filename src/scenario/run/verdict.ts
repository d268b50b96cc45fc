/** Decides whether a finished run is the one that the verdict of its scenario describes. */
import { deepEqual } from '../../base/plain';
import type { Plain } from '../../base/plain';
import { KIND } from '../../kernel/event';
import type { EventDetails } from '../../kernel/event';
import type { World } from '../../kernel/world';
import { displayedDetail } from '../../trace/labels/violation';
import type { Sentence } from '../../trace/lesson';
import { find, matches } from '../../trace/match';
import { kindOfFlags, resultOf } from '../../trace/sentence';
import { labelOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { bundledRemedyOf } from '../bundled-remedy';
import { bundledSentence } from '../bundled-verdict';
import { FAILURE_KINDS } from '../scenario';
import type { Expectation, Scenario, ScenarioNote } from '../scenario';
import { startJudging } from './expect';
import type { ExpectationResult } from './expect';
import { uncheckedInvariants } from './unchecked';
import { findHighlight } from './highlight';

/** The budget of one expectation, about 0.2 s. An expectation that needs more does not support a verdict. */
const MAX_SLICES = 100;
const STEPS_PER_SLICE = 2_000;

export function findSentence({ verdict, notes }: Scenario, world: World, trace: Trace): Sentence | undefined {
  if (verdict === undefined) return undefined;
  const { at, text, result, isFailure, setup, expect } = verdict;
  if (world.over?.reason === 'limit' || world.over?.error !== undefined) return undefined;
  const { model: _model, ...actual } = world.spec;
  if (!deepEqual(actual as unknown as Plain, setup as unknown as Plain)) return undefined;
  if (!isFailure && hasUnexpectedViolation(trace, expect)) return undefined;
  const results = resultsIfMet(expect, world, trace);
  if (results === undefined) return undefined;
  const expectedFailure = results[expect.findIndex(({ kind }) => FAILURE_KINDS.includes(kind))];
  const event = at === undefined ? (expectedFailure?.event ?? -1) : find(trace, at);
  if (event < 0) return undefined;
  const noted = notes
    .flatMap((note) => (note.at === undefined ? [] : find(trace, note.at)))
    .filter((each) => each >= 0);
  const subjects = notes.flatMap((note) => subjectsOf(note, trace));
  const background = verdict.background?.flatMap((rule) =>
    rule.nth === undefined ? matches(trace, rule) : find(trace, rule),
  );
  const highlight = verdict.highlight && findHighlight(verdict.highlight, trace, event, trace.length - 1);
  const usesCaption = result === undefined && resultOf({ text }) === '' && trace.kind[event] !== KIND.violation;
  return {
    event,
    text,
    kind: kindOfFlags(verdict),
    ...(highlight && { highlight }),
    ...(background && { background }),
    ...(result !== undefined && { result }),
    ...(usesCaption && { usesCaption }),
    ...(noted.length > 0 && { noted }),
    ...(subjects.length > 0 && { subjects }),
  };
}

function subjectsOf({ at, highlight }: ScenarioNote, trace: Trace): readonly number[] {
  if (at === undefined || highlight === undefined) return [];
  return findHighlight(highlight, trace, find(trace, at), trace.length - 1)?.events ?? [];
}

/** Returns the verdict of the bundled remedy that has the same run, if there is one. */
export function bundledRemedySentence({ spec, over }: World, trace: Trace): Sentence | undefined {
  return bundledRemedyOf(spec) === undefined || over?.reason === 'limit' ? undefined : bundledSentence(spec, trace);
}

/** Without a verdict, a diagram concludes with its first violation. Returns the expected one, if that is a later one. */
export function laterExpectedViolation(expect: readonly Expectation[], trace: Trace): Sentence | undefined {
  const name = expect.find((each) => each.kind === 'violated')?.invariant;
  const event = name === undefined ? -1 : find(trace, { kind: 'violation', name });
  if (event < 0 || event === find(trace, { kind: 'violation' })) return undefined;
  return { event, text: (displayedDetail(trace, event) as EventDetails['violation']).detail, kind: 'failure' };
}

/** Returns the result of each expectation, or undefined unless the run meets them all. */
export function resultsIfMet(
  expect: readonly Expectation[],
  world: World,
  trace: Trace,
): ExpectationResult[] | undefined {
  const unchecked = uncheckedInvariants(world);
  const results: ExpectationResult[] = [];
  for (const expectation of expect) {
    const job = startJudging(expectation, trace, unchecked);
    for (let slice = 0; slice < MAX_SLICES; slice++) if (job.advance(STEPS_PER_SLICE)) break;
    if (job.verdict?.ok !== true) return undefined;
    results.push(job.verdict);
  }
  return results;
}

function hasUnexpectedViolation(trace: Trace, expect: readonly Expectation[]): boolean {
  const expected = new Set(
    expect.flatMap((each) => {
      if (each.kind === 'event') return each.rule.kind === 'violation' ? [each.rule.name] : [];
      return each.kind === 'violated' ? [each.invariant] : [];
    }),
  );
  for (let i = 0; i < trace.length; i++)
    if (trace.kind[i] === KIND.violation && !expected.has(labelOf(trace, i))) return true;
  return false;
}
