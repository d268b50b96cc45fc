/** Embeds the experiments of a lesson in its page. */
import { experimentsOf } from '../../notes/course/lessons';
import type { Experiment } from '../../scenario/experiment';
import { stepsOf } from '../../why/steps';
import type { Page, PageExperiment, PageExperiments } from '../deck';
import type { Environment } from '../environment';
import { embedRun } from './embed-run';

/** `id` is the bundled scenario of the page. */
export async function pageExperiments(
  id: string,
  { lesson, run }: Page,
  environment: Environment,
): Promise<PageExperiments | undefined> {
  if (lesson === undefined || run?.whatIf === undefined) return undefined;
  const { buttons, choices } = experimentsOf(id);
  // A document's own question replaces the lesson's, and has other choices.
  const asked = run.questions[0]?.id === undefined ? [] : choices;
  return {
    buttons: await Promise.all(buttons.map((each) => embed(each, environment))),
    choices: await Promise.all(asked.map(async (each) => each && embed(each, environment))),
  };
}

async function embed(experiment: Experiment, environment: Environment): Promise<PageExperiment> {
  const { label } = experiment;
  if ('gesture' in experiment) return { label, gesture: experiment.gesture };
  const { path } = environment.gallery.scenarios.find(({ id }) => id === experiment.scenario)!;
  const { trace, notes } = await environment.loadRun(environment.bundled(path));
  const noted = notes.map(({ event }) => event);
  return { label, run: embedRun(trace, stepsOf(trace, noted)).run };
}
