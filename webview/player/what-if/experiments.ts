/** The experiments of a lesson in the player: the buttons of its task, and the runs of its choices. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Page, Question } from '../../../src/player/deck';
import type { QuestionText } from '../../../src/rpc/prediction';
import { taskButtons, taskTemplate } from '../../ui/lesson/lesson-ending';
import { choiceRunLinks } from '../../ui/lesson/question';
import type { ChoiceRuns } from '../../ui/lesson/question';
import type { Player } from '../player';

type View = TemplateResult | typeof nothing;

export function buttonsTemplate(player: Player, { experiments }: Page): View {
  const shown = player.whatIf?.experiment;
  return taskButtons(experiments?.buttons ?? [], shown?.of === 'task' ? shown.index : undefined, {
    show: (index) => player.showExperiment({ of: 'task', index }),
    undo: () => player.endExperiment(),
  });
}

/** Keeps the task in view while the reader steps through its run, or does it by hand. */
export function taskDock(player: Player, page: Page): View {
  const buttons = player.allowed!.dockedTask ? buttonsTemplate(player, page) : nothing;
  return buttons === nothing
    ? nothing
    : html`<div class="task-dock">${taskTemplate(page.lesson!.ending)}${buttons}</div>`;
}

/** Returns undefined until the reader has seen the lesson's own result. */
export function choiceRunsOf(player: Player, question: Question): ChoiceRuns | undefined {
  const choices = player.page?.experiments?.choices;
  if (choices === undefined || !player.allowed!.choiceRuns) return undefined;
  return {
    indices: choices.flatMap((experiment, index) => (experiment === null ? [] : [index])),
    show: (index) => player.showExperiment({ of: 'choice', index, answer: player.choiceOf(question) }),
  };
}

export function endingLinks(player: Player, { run }: Page): TemplateResult[] {
  const question = run!.questions[0];
  if (question === undefined || question.isAfterResult) return [];
  const runs = choiceRunsOf(player, question);
  return runs === undefined ? [] : choiceRunLinks(questionTextOf(question), player.choiceOf(question), runs);
}

export function questionTextOf({ setup = '', ask, choices }: Question): QuestionText {
  return { setup, ask, choices: choices.map((choice) => ({ ...choice, text: choice.html })) };
}
