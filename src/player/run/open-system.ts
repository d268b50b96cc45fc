/** The system of an embedded run, for the player's first stop and for the handout. */
import { readSystem } from '../../diagram/system/read';
import { beforeQuestions } from '../../diagram/system/system';
import type { System } from '../../diagram/system/system';
import type { Question } from '../deck';
import type { OpenRun } from './open-run';

/** Returns undefined if the page opens on its lanes, as one does that a link has opened at an event. */
export function systemOf(
  { run, trace, scene, laneOwners }: OpenRun,
  questions: readonly Pick<Question, 'lastShown'>[] = run.questions,
): System | undefined {
  if (run.everything === true || run.start !== undefined) return undefined;
  const system = readSystem(trace, scene, run.events, laneOwners);
  return system && beforeQuestions(system, questions);
}
