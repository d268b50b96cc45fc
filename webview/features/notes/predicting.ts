/**
 * Controller of a scenario's prediction. The later events stay hidden until the user answers or skips. An answer leads
 * to the deciding event, and the feedback ends at the next step.
 */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { feedbackOn } from '../../../src/rpc/prediction';
import type { PosedPrediction } from '../../../src/rpc/prediction';
import type { Answered } from '../../../src/rpc/messages';
import type { Causal } from '../../store/causal';
import type { SideTabs } from '../../store/side-tabs';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/transport';
import { focusDiagram } from '../../ui/focus-diagram';
import './prediction-card';

export interface Predicting {
  /** Asks the prediction of the current run, or else of the next one that arrives. */
  start(): void;
  /** Answers with a zero-based choice. Does nothing if no question is open, or if it has no such choice. */
  choose(choice: number): void;
  /** Reveals the run without an answer. Does nothing if no question is open. */
  skip(): void;
  /** Renders the setup and the open question. */
  question(): TemplateResult | typeof nothing;
  /** Renders the feedback on the answer and the button that replays the run, until the next step. */
  feedback(): TemplateResult | typeof nothing;
}

export function createPredicting(
  store: Store,
  transport: Transport,
  causal: Causal,
  tabs: SideTabs,
  play: () => void,
  onChange: () => void,
): Predicting {
  let isWanted = false;
  /** The run that is hidden or explained. */
  let subject: Run | undefined;
  let isRequested = false;
  let prediction: PosedPrediction | undefined;
  let chosen = -1;
  /** The step to which the answer led, until the user leaves it. */
  let explainedStep: number | undefined;
  /** A question that has arrived before its run is shown. */
  const preloaded = new WeakMap<Run, PosedPrediction>();
  store.preload(async (run) => {
    const posed = isWanted && (await transport.request('prediction', { run: run.number }).catch(() => undefined));
    if (posed) preloaded.set(run, posed);
  });
  for (const topic of ['run', 'progress'] as const) store.on(topic, update);
  store.on('step', () => {
    if (explainedStep !== undefined && explainedStep !== store.step) close();
  });

  return {
    start() {
      isWanted = true;
      update();
    },
    choose,
    skip,
    question: () =>
      prediction === undefined
        ? nothing
        : html`<p class="setup">${prediction.setup}</p><fl-prediction-card .prediction=${prediction} .actions=${{ choose, skip: skipByUser }}></fl-prediction-card>`,
    feedback: () =>
      prediction === undefined || chosen < 0
        ? nothing
        : html`<div class="feedback" role="group" aria-label="Answer">${feedbackOn(prediction, chosen).map(
            ({ isRight, lead, text }) =>
              html`<p class=${isRight ? 'right' : 'wrong'}><strong>${lead}</strong> ${text}</p>`,
          )}</div>
          <button class="primary replay" @click=${replay}>Replay from the start</button>`,
  };

  function update(): void {
    const { run } = store;
    if (subject !== undefined && run !== subject) {
      // A question that is still loading applies to the new run. Otherwise the user has changed the run.
      if (prediction === undefined) isWanted = true;
      else if (chosen < 0) skip();
      else close();
    }
    if (run === undefined) return;
    if (isWanted) {
      isWanted = isRequested = false;
      subject = run;
      prediction = explainedStep = undefined;
      chosen = -1;
      // The host can locate the question only in a finished run, so everything is hidden until then.
      showUpTo(0);
    }
    if (subject === undefined || isRequested || !run.complete) return;
    isRequested = true;
    const posed = preloaded.get(run);
    if (preloaded.delete(run)) return ask(run, posed);
    transport.request('prediction', { run: run.number }).then(
      (response) => subject === run && ask(run, response),
      () => {
        // The run was replaced. The next one sends a new request.
      },
    );
  }

  function ask(run: Run, posed: PosedPrediction | undefined): void {
    if (posed === undefined) return skip();
    prediction = posed;
    run.prediction = posed;
    store.setView({ sideOpen: true, tab: store.view.tab === 'sequence' ? 'sequence' : 'diagram' });
    showUpTo(posed.lastShown);
    const choices = posed.choices.map(({ text }, k) => `${k + 1}: ${text}`);
    store.announce(`Predict: ${posed.setup} ${posed.ask} ${choices.join(' ')} Press a number to answer`);
  }

  function showUpTo(event: number): void {
    // A node's perspective also hides events, and the two effects would be indistinguishable.
    if (store.view.seeAs !== '') store.setView({ seeAs: '' });
    causal.hideFrom(event + 1);
    store.goNear(event);
    onChange();
  }

  function choose(choice: number): void {
    if (prediction?.choices[choice] === undefined || chosen >= 0) return;
    chosen = choice;
    record(prediction.choices[choice]?.right === true ? 'right' : 'wrong');
    reveal();
    store.goTo(prediction.deciding);
    explainedStep = store.step;
    tabs.open('chapter');
    focusDiagram();
    const feedback = feedbackOn(prediction, choice).map(({ lead, text }) => `${lead} ${text}`);
    store.announce(feedback.join(' ').replace(/\.$/, ''));
  }

  function replay(): void {
    close();
    store.move('first');
    focusDiagram();
    play();
  }

  function skipByUser(): void {
    skip();
    focusDiagram();
  }

  function skip(): void {
    if (subject === undefined || chosen >= 0) return;
    record('seen');
    close();
  }

  function close(): void {
    explainedStep = undefined;
    reveal();
    subject = prediction = undefined;
  }

  function reveal(): void {
    if (subject !== undefined) subject.prediction = undefined;
    causal.hideFrom(undefined);
    // The story's length was hidden too, and a change of the view reports it to the host.
    store.setView({});
    onChange();
  }

  function record(how: Answered): void {
    transport.send({ type: 'predicted', how });
  }
}
