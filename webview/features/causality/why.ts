/**
 * The state of *Why*. At a violation it opens by itself, and closes at the next step. If the user opens it, or follows
 * one of its sentences, it stays until it is dismissed. It is never shown while a question is open. The diagram dims
 * the other events only while the user has opened it or points to it.
 */
import type { Experiment, Remedies, WhyAnswer, WhyOverview } from '../../../src/rpc/why';
import { markOf } from '../../../src/diagram/layout/moments';
import { asSentence } from '../../../src/trace/labels/wording';
import { KIND } from '../../../src/trace/trace';
import type { Causal } from '../../store/causal';
import { eventsOfStep, isLastStep } from '../../store/steps/step-position';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/transport';

export interface Why {
  /** Undefined until the host has answered. */
  readonly answer: WhyAnswer | undefined;
  /** `pending` while they are being checked. */
  readonly remedies: Remedies | 'pending' | undefined;
  /** The settings that prevent a violation, at the steps where they are shown. */
  readonly safeguards: WhyOverview['safeguards'];
  readonly isOpen: boolean;
  /** Opens it for the current step, or closes it if the user has opened it there or elsewhere. */
  toggle(): void;
  /** Opens it for the current step. */
  open(): void;
  /** Returns false if it was closed. */
  dismiss(): boolean;
  /** Goes to an event of the answer, which stays open. */
  goTo(event: number): void;
  /** Reports whether the pointer is on the sentences. */
  point(isPointed: boolean): void;
  apply(experiment: Experiment): void;
  onChange(listener: () => void): void;
}

export function createWhy(store: Store, causal: Causal, transport: Transport): Why {
  const listeners: (() => void)[] = [];
  let run: Run | undefined;
  /** The event that the user asked about, and the violation whose answer the user closed. */
  let pinned: number | undefined;
  let dismissed: number | undefined;
  /** Identifies the latest request. */
  let key = '';
  let subject: number | undefined;
  let answer: WhyAnswer | undefined;
  let remedies: Why['remedies'];
  let overview: WhyOverview | undefined;
  let hasRequestedOverview = false;
  let shouldAnnounce = false;
  let isPointed = false;
  /** The answer whose causes the diagram shows. */
  let highlighted: WhyAnswer | undefined;

  for (const topic of ['run', 'step', 'view', 'grew', 'annotations', 'progress', 'visible'] as const)
    store.on(topic, update);
  causal.onChange(update);

  return {
    get answer() {
      return answer;
    },
    get remedies() {
      return remedies;
    },
    get safeguards() {
      if (run === undefined || run.seenBy !== undefined) return [];
      const isDecisive = run.decisive !== undefined && eventsOfStep(store).includes(run.decisive.event);
      return pinned !== undefined || isDecisive || isLastStep(store) ? (overview?.safeguards ?? []) : [];
    },
    get isOpen() {
      return subject !== undefined;
    },
    toggle() {
      if (pinned === undefined) return open();
      dismiss();
      store.announce('Why is closed');
    },
    open,
    dismiss,
    goTo(event) {
      pinned = subject;
      store.goTo(event);
      highlight();
    },
    point(value) {
      isPointed = value;
      highlight();
    },
    apply(experiment) {
      if (run !== undefined) transport.send({ type: 'experiment', run: run.number, experiment });
    },
    onChange: (listener) => void listeners.push(listener),
  };

  function open(): void {
    if (run === undefined || store.step >= run.columns.length) return;
    const { seenBy } = run;
    if (seenBy?.reader) return store.refuse('Answer or skip the question first');
    if (seenBy?.knows(store.step) === false) return store.refuse(`${seenBy.name} cannot know of this event`);
    pinned = violationHere(run) ?? store.step;
    shouldAnnounce = true;
    if (!store.view.sideOpen) store.setView({ sideOpen: true });
    update();
    if (answer !== undefined) show(answer);
  }

  function dismiss(): boolean {
    if (subject === undefined) return false;
    pinned = undefined;
    dismissed = run && violationHere(run);
    update();
    return true;
  }

  function violationHere({ columns, seenBy }: Run): number | undefined {
    if (seenBy !== undefined) return undefined;
    return eventsOfStep(store).find((event) => columns.kind[event] === KIND.violation || event === overview?.violation);
  }

  function update(): void {
    if (store.run !== run) {
      ({ run } = store);
      pinned = dismissed = overview = undefined;
      hasRequestedOverview = false;
    }
    if (run?.complete === true && !hasRequestedOverview) requestOverview(run);
    if (run?.seenBy?.reader || (pinned !== undefined && run?.seenBy?.knows(pinned) === false)) pinned = undefined;
    const violation = run?.complete === true && store.step < run.columns.length ? violationHere(run) : undefined;
    if (violation !== dismissed) dismissed = undefined;
    subject = pinned ?? (dismissed === undefined ? violation : undefined);
    const next = subject === undefined ? '' : `${run!.number} ${subject} ${run!.seenBy !== undefined}`;
    if (next === key) return highlight();
    key = next;
    answer = remedies = undefined;
    isPointed = false;
    highlight();
    notify();
    if (subject !== undefined) request(run!, subject).catch(() => {});
  }

  /** Rejects if the run is replaced, which also closes the answer. */
  async function request({ number, info, seenBy, columns }: Run, event: number): Promise<void> {
    const requested = key;
    const response = await transport.request('why', { run: number, event, onlyKnown: seenBy !== undefined });
    if (key !== requested) return;
    const isViolation = columns.kind[event] === KIND.violation || event === overview?.violation;
    const hasRemedies = isViolation && info.kind === 'scenario' && seenBy === undefined;
    if (hasRemedies) remedies = 'pending';
    show(response);
    if (!hasRemedies) return;
    const found = await transport.request('remedies', { run: number, event }).catch(() => undefined);
    if (key !== requested) return;
    remedies = found;
    notify();
  }

  function show(response: WhyAnswer): void {
    answer = response;
    if (shouldAnnounce)
      store.announce(`Why: ${response.sentences.map(({ text }) => asSentence(text)).join(' ') || NO_CAUSE}`);
    shouldAnnounce = false;
    highlight();
    notify();
  }

  function highlight(): void {
    const next = pinned !== undefined || isPointed ? answer : undefined;
    if (next === highlighted) return;
    highlighted = next;
    causal.setWhy(next && eventsOf(run!, next));
  }

  /** Returns the causes, and what else happens at their marks, except for other deliveries. */
  function eventsOf({ columns }: Run, { event, paths, sentences }: WhyAnswer): ReadonlySet<number> {
    const { moments } = store.visible;
    const causes = [event, ...[...sentences, ...paths.flatMap(({ steps }) => steps)].map((each) => each.event)];
    const beside = moments === undefined ? [] : causes.flatMap((cause) => markOf(moments, columns, cause));
    return new Set([...causes, ...beside.filter((other) => columns.kind[other] !== KIND.deliver)]);
  }

  function requestOverview(current: Run): void {
    hasRequestedOverview = true;
    if (current.info.kind !== 'scenario' || current.info.comparison !== undefined) return;
    if (current.columns.violations.length > 0) return;
    transport.request('whyOverview', { run: current.number }).then(
      (response) => {
        if (run !== current) return;
        overview = response;
        update();
        notify();
      },
      () => {
        // The run was replaced.
      },
    );
  }

  function notify(): void {
    for (const listener of listeners) listener();
  }
}

export const NO_CAUSE = 'The trace records no earlier cause';
