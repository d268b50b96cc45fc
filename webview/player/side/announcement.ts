/** The text that a screen reader speaks for a question, its feedback, the advice and the task of an ending, and a what-if. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import type { Html, Page, Question } from '../../../src/player/deck';
import { spokenFeedback, spokenQuestion } from '../../../src/rpc/prediction';
import type { QuestionText } from '../../../src/rpc/prediction';
import { NO_CHOICE } from '../../../src/trace/stops';
import { spokenPractice, withSpokenTask } from '../../ui/lesson/lesson-ending';
import type { Player } from '../player';

/** The region is on every page, because a screen reader announces only the changes of a region that already exists. */
export function announcementTemplate(player: Player): TemplateResult {
  return html`<p class="p-announcement" role="status" aria-label="Announcement">${announcementOf(player)}</p>`;
}

function announcementOf({ stop, page, whatIf }: Player): string {
  const { verdict, caveats = [] } = whatIf?.run.whatIf ?? {};
  if (verdict !== undefined) return ['Result:', verdict.text, ...caveats].join(' ');
  // The rule is in the live region of the column.
  if (stop?.texts.some(({ kind }) => kind === 'ending')) return spokenAdvice(page!);
  if (stop?.asked === undefined) return '';
  return spokenQuestionOrFeedback(stop.asked.question, stop.asked.choice);
}

export function spokenQuestionOrFeedback(question: Question, choice: number): string {
  return choice === NO_CHOICE ? spokenQuestion(asPlainText(question)) : spokenFeedback(asPlainText(question), choice);
}

/** An export without what-ifs shows no task. */
function spokenAdvice({ lesson, run }: Page): string {
  const advice = spokenPractice(lesson!.ending);
  return run!.whatIf === undefined ? advice : withSpokenTask(advice, lesson!.ending);
}

function asPlainText({ setup, ask, choices }: Question): QuestionText {
  return {
    setup: textOf(setup),
    ask: textOf(ask),
    choices: choices.map((choice) => ({
      text: textOf(choice.html),
      right: choice.right,
      reason: textOf(choice.reason),
    })),
  };
}

/** The region has no markup, so that it contains no invisible link. */
function textOf(markup: Html = ''): string {
  const template = document.createElement('template');
  template.innerHTML = markup.replaceAll('</p>', '</p> ');
  return template.content.textContent.trim();
}
