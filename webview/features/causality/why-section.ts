/** Renders the *Why* tab: the chain with its needed faults, and what prevents the violation. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { grouped } from '../../../src/base/wording/count';
import type { Cause, DesignChange, WhyAnswer, WhySentence } from '../../../src/rpc/why';
import { remedyGroups } from '../../../src/trace/labels/remedy-groups';
import { asSentence } from '../../../src/trace/labels/wording';
import { KIND } from '../../../src/trace/trace';
import { hasColumn, isLesson } from '../../store/steps/lesson';
import { eventsOfStep, stepPosition } from '../../store/steps/step-position';
import type { Store } from '../../store/store';
import { emit } from '../../ui/emit';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';
import { stepLabel } from '../../ui/step-label';
import { NO_CAUSE, newViolationOf } from './why';
import type { Why } from './why';

type Template = TemplateResult | typeof nothing;

/** Renders a remedy or a safeguard. */
type ChangeItem = (change: DesignChange) => TemplateResult;

export function whySection(store: Store, why: Why): TemplateResult {
  const { answer, safeguards } = why;
  const viewer = store.run?.seenBy;
  if (answer === undefined && viewer?.knows(store.step) === false)
    return html`<p class="empty"><bdi>${viewer.name}</bdi> cannot know of this event.</p>`;
  const heading = safeguards[0]?.isRemedy ? 'What prevents it' : 'What would break it';
  const item: ChangeItem = (change) => {
    // A lesson has one *Compare*: at its ending, or in the bar of its what-if.
    const buttons = tryButtons(why, change, !isLesson(store.run));
    return html`<li><p class="lead"><b>${change.lead}</b> ${buttons}</p> <bdi>${change.text}</bdi> ${linkButton(change)}</li>`;
  };
  const outcome = why.outcome.filter((text) => answer?.lead?.includes(text) !== true);
  return html`<div class="why-answer">
    ${answer === undefined ? nothing : html`${chainTemplate(store, why, answer)}${violationLink(store, why, answer)}`}
    ${outcome.length === 0 ? nothing : html`<h2>Outcome</h2>${outcome.map((text) => html`<p><bdi>${text}</bdi></p>`)}`}
    ${remediesTemplate(why, item)}${changesTemplate(item, heading, safeguards)}
  </div>`;
}

/** Leads to the run's violation from an ordinary step, an old violation, or a violation without remedies. */
function violationLink(store: Store, why: Why, { event }: WhyAnswer): Template {
  const { mainViolation, remedies } = why;
  const isViolation = remedies !== undefined || store.run?.columns.kind[event] === KIND.violation;
  const lacksRemedies = typeof remedies === 'object' && remedies.changes.length === 0;
  const needsLink = !isViolation || lacksRemedies || newViolationOf(store.run) !== undefined;
  if (mainViolation === undefined || !needsLink) return nothing;
  const explain = (): void => {
    focusDiagram();
    store.goTo(mainViolation);
    why.open();
  };
  return event === mainViolation
    ? nothing
    : html`<p><button class="link" @click=${explain}>Why the violation in ${stepLabel(mainViolation)} happened</button></p>`;
}

function chainTemplate(
  store: Store,
  why: Why,
  { event, lead = [], sentences, otherCauses, remarks }: WhyAnswer,
): TemplateResult {
  const current = eventsOfStep(store);
  const goTo = (at: number): void => {
    if (store.endOf(at) === store.endOf(event)) focusDiagram();
    why.goTo(at);
  };
  const item = ({ event: at, text, cause, isGuess }: WhySentence): TemplateResult => {
    const step = grouped(stepPosition(store, at).row);
    return html`<li class=${cause === undefined ? '' : 'needed'}>
      <button class="step" aria-current=${current.includes(at) ? 'step' : nothing} aria-label=${`Go to step ${step}`} title=${`Go to step ${step}`} @click=${() => goTo(at)}>${step}</button>
      <p><bdi class="text">${asSentence(text)}</bdi>${
        isGuess
          ? html` <span class="quiet">The log records no cause, so this is a guess from the last message received.</span>`
          : nothing
      }${proofTemplate(why, cause)}</p>
    </li>`;
  };
  const hasEarlierStep = otherCauses.length > 0 || sentences.some((each) => each.event !== event);
  const hasStepText = current.includes(event) && !hasColumn(store.run);
  // The text of the explained step stands above the tabs, so the chain has that step only while another is current.
  const isAbove = ({ event: at, cause, isGuess }: WhySentence): boolean =>
    hasStepText && current.includes(at) && cause === undefined && isGuess === undefined;
  return html`<h2 class="unseen">Why ${stepLabel(event)} happened</h2>
    ${lead.map((text) => html`<p><bdi>${text}</bdi></p>`)}
    <ol class="chain" @pointermove=${() => why.point(true)} @pointerleave=${() => why.point(false)}>
      ${otherCauses.map((cause) => html`<li class="needed"><span class="step" aria-hidden="true">•</span><p><bdi class="text">${asSentence(cause.text)}</bdi>${proofTemplate(why, cause)}</p></li>`)}
      ${sentences.map((sentence) => (isAbove(sentence) ? nothing : item(sentence)))}
    </ol>
    ${hasEarlierStep ? nothing : html`<p class="quiet">${NO_CAUSE}.</p>`}${remarksTemplate(remarks)}`;
}

function proofTemplate(why: Why, cause: Cause | undefined): Template {
  return cause === undefined
    ? nothing
    : html` ${cause.proof}. <button class="link" aria-label=${`Show the run without this: ${cause.text}`} @click=${() => why.apply({ remove: cause.remove })}>Show</button>`;
}

function remediesTemplate(why: Why, item: ChangeItem): Template {
  const { remedies } = why;
  if (remedies === undefined) return nothing;
  if (remedies === 'pending') return html`<p class="quiet" aria-busy="true">Looking for what prevents it…</p>`;
  const groups = remedyGroups(remedies.changes, why.answer?.isCost === true);
  return html`${groups.map(({ heading, changes }) => changesTemplate(item, heading, changes))}${remarksTemplate(remedies.remarks)}`;
}

function changesTemplate(item: ChangeItem, heading: string, changes: readonly DesignChange[]): Template {
  return changes.length === 0 ? nothing : html`<h2>${heading}</h2><ul class="remedies">${changes.map(item)}</ul>`;
}

function tryButtons(why: Why, { action, lead, params }: DesignChange, canCompare: boolean): Template {
  if (Object.keys(params).length === 0) return nothing;
  const compare = html` <button class="link" aria-label=${`Compare: ${lead}`} title="Show both runs side by side"
    @click=${() => why.compare({ params })}>Compare</button>`;
  return html`<span class="buttons"><button class="primary" aria-label=${action}
    @click=${() => why.apply({ params })}>Try it</button>${canCompare ? compare : nothing}</span>`;
}

/** Links to the scenario that shows a remedy, or else to its section of the notes. */
function linkButton({ lead, see, scenario }: DesignChange): Template {
  if (see === undefined) return nothing;
  const label = scenario === undefined ? 'Read' : 'Open the scenario';
  const open = ({ currentTarget }: Event): void =>
    scenario === undefined
      ? emit(currentTarget as HTMLElement, 'show-page', { see })
      : emit(currentTarget as HTMLElement, 'open-link', {
          href: `../../scenarios/${scenario}.scenario.yaml`,
          base: see.split('#')[0]!,
        });
  return html`<button class="link" aria-label=${`${label}: ${lead}`} @click=${open}>${label}</button>`;
}

function remarksTemplate(remarks: readonly string[]): TemplateResult[] {
  return remarks.map((remark) => html`<p class="quiet"><bdi>${remark}</bdi></p>`);
}
