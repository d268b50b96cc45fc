/** Renders *Why* in the side area: the chain with its needed faults, and what prevents the violation. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import { grouped } from '../../../src/base/count';
import type { Cause, DesignChange, WhyAnswer, WhySentence } from '../../../src/rpc/why';
import { asSentence } from '../../../src/trace/labels/wording';
import { eventsOfStep, stepPosition } from '../../store/steps/step-position';
import type { Store } from '../../store/store';
import { emit } from '../../ui/emit';
import { icon } from '../../ui/icon';
import { NO_CAUSE } from './why';
import type { Why } from './why';

type Template = TemplateResult | typeof nothing;

export function whyButton(why: Why): TemplateResult {
  return html`<button class="ask-why" aria-expanded=${String(why.isOpen)} title="Why did this happen? (W)" @click=${() => (why.isOpen ? why.dismiss() : why.open())}>Why?</button>`;
}

export function whySection(store: Store, why: Why): Template {
  const { answer, safeguards } = why;
  if (answer === undefined && safeguards.length === 0) return nothing;
  return html`<section class="why-answer" slot="states" aria-label="Why" ${answer === undefined ? nothing : ref(keepInView)}>
    ${answer === undefined ? nothing : chainTemplate(store, why, answer)}${remediesTemplate(why)}
    ${changesTemplate(why, 'What prevents a violation', safeguards)}
  </section>`;
}

let resizes: ResizeObserver | undefined;
let scrolled: Element | null = null;

/** Scrolls the answer into view when it opens or grows, and scrolls back when it closes. */
function keepInView(section: Element | undefined): void {
  resizes?.disconnect();
  scrolled?.scrollTo(0, 0);
  scrolled = null;
  if (section === undefined) return;
  resizes = new ResizeObserver(() => {
    scrolled = section.closest('.side');
    // The explanation of a prediction, at the top, must stay in view.
    if (scrolled === null || scrolled.querySelector('fl-prediction-card') !== null) return;
    const [area, answer] = [scrolled.getBoundingClientRect(), section.getBoundingClientRect()];
    scrolled.scrollBy(0, Math.min(answer.top - area.top, Math.max(0, answer.bottom - area.bottom)));
  });
  resizes.observe(section);
}

function chainTemplate(store: Store, why: Why, { event, sentences, otherCauses, remarks }: WhyAnswer): TemplateResult {
  const current = eventsOfStep(store);
  const item = ({ event: at, text, cause, isGuess }: WhySentence): TemplateResult => {
    const step = grouped(stepPosition(store, at).row);
    return html`<li class=${cause === undefined ? '' : 'needed'}>
      <button class="step" aria-current=${current.includes(at) ? 'step' : nothing} aria-label=${`Go to step ${step}`} title=${`Go to step ${step}`} @click=${() => why.goTo(at)}>${step}</button>
      <p><bdi class="text">${asSentence(text)}</bdi>${isGuess ? html` <span class="quiet">The log records no cause, so this is a guess from the last message received.</span>` : nothing}${proofTemplate(why, cause)}</p>
    </li>`;
  };
  const hasEarlierStep = otherCauses.length > 0 || sentences.some((each) => each.event !== event);
  return html`<h3>
      ${current.includes(event) ? 'Why it happened' : `Why step ${grouped(stepPosition(store, event).row)} happened`}
      <button class="close" aria-label="Close Why" title="Close (Escape)" @click=${() => why.dismiss()}>${icon('close')}</button>
    </h3>
    <ol class="chain" @pointermove=${() => why.point(true)} @pointerleave=${() => why.point(false)}>
      ${otherCauses.map((cause) => html`<li class="needed"><span class="step" aria-hidden="true">•</span><p><bdi class="text">${asSentence(cause.text)}</bdi>${proofTemplate(why, cause)}</p></li>`)}
      ${sentences.map(item)}
    </ol>
    ${hasEarlierStep ? nothing : html`<p class="quiet">${NO_CAUSE}.</p>`}${remarksTemplate(remarks)}`;
}

function proofTemplate(why: Why, cause: Cause | undefined): Template {
  return cause === undefined
    ? nothing
    : html` <em>${cause.proof}.</em> <button class="link" aria-label=${`Show the run without this: ${cause.text}`} @click=${() => why.apply({ remove: cause.remove })}>Show</button>`;
}

function remediesTemplate(why: Why): Template {
  const { remedies } = why;
  if (remedies === undefined) return nothing;
  if (remedies === 'pending') return html`<p class="quiet" aria-busy="true">Looking for what prevents it…</p>`;
  return html`${changesTemplate(why, 'What prevents it', remedies.changes)}${remarksTemplate(remedies.remarks)}`;
}

function changesTemplate(why: Why, heading: string, changes: readonly DesignChange[]): Template {
  const item = (change: DesignChange): TemplateResult =>
    html`<li><b>${change.lead}</b> <bdi>${change.text}</bdi> ${tryButton(why, change)} ${linkButton(change)}</li>`;
  return changes.length === 0 ? nothing : html`<h3>${heading}</h3><ul class="remedies">${changes.map(item)}</ul>`;
}

function tryButton(why: Why, { action, params }: DesignChange): Template {
  return Object.keys(params).length === 0
    ? nothing
    : html`<button class="link" aria-label=${action} @click=${() => why.apply({ params })}>Try</button>`;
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
