/** The text of a card that asks for a lesson's rule. The reader reveals the answer, and grades their own. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { LessonEnding } from '../../../src/rpc/lesson';
import { practiceTemplate, ruleTemplate, spokenEnding } from '../../ui/lesson/lesson-ending';
import { GRADES } from './round';
import type { Round } from './round';

/** The build rejects a lesson without a cost. */
const ASK = 'What is the takeaway, and what does it cost in practice?';

interface RuleActions {
  reveal(): void;
  choose(choice: number): void;
}

export function ruleCardTemplate(round: Round, { reveal, choose }: RuleActions): TemplateResult {
  const grades = GRADES.map((_, index) => html`<li>${gradeButton(round, index, choose)}</li>`);
  const answer = html`${ruleAnswerTemplate(round.card!.lesson.ending)}<ol role="list" class="p-grades">${grades}</ol>`;
  const button = html`<button class="p-reveal" aria-keyshortcuts="Enter" @click=${reveal}>Show the answer</button>`;
  return html`<div class="prediction" role="group" aria-label="Takeaway">
    <div class="ask"><p>${ASK}</p></div>
    ${round.hidesAnswer ? button : answer}
  </div>`;
}

export function ruleAnswerTemplate(ending: LessonEnding): TemplateResult {
  return html`<div class="p-rule-answer">${ruleTemplate(ending)}${practiceTemplate(ending)}</div>`;
}

export function spokenRuleCard(round: Round): string {
  const { name, ending } = round.card!.lesson;
  if (round.hidesAnswer) return `${name}. ${ASK}`;
  if (round.isAnswered) return `${GRADES[round.choice]!.text}.`;
  return `${spokenEnding(ending)} ${GRADES.map(({ text }, index) => `${index + 1}: ${text}.`).join(' ')}`;
}

function gradeButton({ choice, isAnswered }: Round, index: number, choose: RuleActions['choose']): TemplateResult {
  const { text, right } = GRADES[index]!;
  const [result, mark] = right ? ['right', '✓'] : ['wrong', '✕'];
  const isChosen = index === choice;
  return html`<button class="choice" data-result=${isChosen ? result : nothing} ?disabled=${isAnswered}
    aria-keyshortcuts=${isAnswered ? nothing : index + 1} @click=${() => choose(index)}>
    <kbd aria-hidden="true">${isChosen ? mark : index + 1}</kbd><span>${text}</span>
  </button>`;
}
