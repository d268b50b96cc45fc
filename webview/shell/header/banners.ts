/** The banners above the diagram. They qualify what it shows: a stale run, a trial seed, an incomplete trace. */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import { conesBanner, perspectiveBanner } from '../../features/causality/causal-banners';
import { comparisonBanner } from '../../features/compare/comparison';
import { setHidden } from '../../ui/part';
import { showsTree } from '../../store/view/time-axis';
import type { Part } from '../../ui/part';
import { KIND } from '../../../src/trace/trace';
import type { Causal } from '../../store/causality/causal';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';
import { icon } from '../../ui/icon';
import { entryText, executionChoices, withProblems } from './execution-choices';
import { sourceFormat } from '../../../src/trace/origin';

/** Maximum number of executions in the dropdown. */
const MAX_EXECUTIONS = 500;
const MAX_PROBLEMS = 5;

export function createBanners(
  store: Store,
  transport: Transport,
  causal: Causal,
): Part & { readonly element: HTMLElement } {
  const element = document.createElement('section');
  element.className = 'banners';
  element.setAttribute('aria-label', 'Messages');
  return {
    element,
    render() {
      const { problems, run, progress: currentProgress, view } = store;
      // Hide the section when it is empty, so that screen readers do not list an empty landmark.
      const hasModeBanner =
        (run?.info.comparison !== undefined && store.pairedSteps === undefined) ||
        run?.info.tried !== undefined ||
        isIdle(run) ||
        run?.seenBy !== undefined ||
        (view.cones && view.tab !== 'sequence');
      setHidden(
        element,
        problems.length === 0 &&
          currentProgress === undefined &&
          (run?.missing.length ?? 0) === 0 &&
          multipleExecutions(run) === undefined &&
          run?.info.times === undefined &&
          laneChoice(store) === undefined &&
          !hasModeBanner,
      );
      render(template(), element);
    },
  };

  function template(): TemplateResult {
    const banners = [
      staleBanner(),
      idleBanner(),
      trialSeedBanner(),
      comparisonBanner(store, transport),
      executionsBanner(),
      clocksBanner(),
      lanesBanner(),
      warningsBanner(),
      progressBanner(),
      perspectiveBanner(store, causal),
      conesBanner(store, causal),
    ];
    return html`${banners}`;
  }

  function staleBanner(): TemplateResult | typeof nothing {
    const { problems, run } = store;
    const [first] = problems;
    if (first === undefined) return nothing;
    if (first.code === 'empty-scenario' && run?.info.isOnlySide === undefined)
      return html`<div class="banner empty">
        ${icon('info')}<span class="text"><strong>This scenario is empty.</strong> Start with the template of a protocol.</span>
        <vscode-button @click=${() => transport.send({ type: 'hostCommand', command: 'insertTemplate' })}>Choose a Protocol…</vscode-button>${sourceButton()}
      </div>`;
    const omitted = problems.length - MAX_PROBLEMS;
    return html`<div class="banner stale problems" role="alert">
      ${icon('warning')}
      <div class="text">
        <strong>${staleHeading(run)}</strong>
        ${problems.slice(0, MAX_PROBLEMS).map(problemLine)}${omitted > 0 ? html`<div>… and ${omitted} more</div>` : nothing}
      </div>
    </div>`;
  }

  /** The link names the scenario, because the text beside the diagram may be the protocol's code. */
  function problemLine({ line, code, message }: Store['problems'][number], index: number): TemplateResult {
    if (code === 'unreadable') return html`<div><bdi>${message}</bdi></div>`;
    const location = store.run?.info.kind === 'scenario' ? `Line ${line} of the scenario` : `Line ${line}`;
    const show = (): void => transport.send({ type: 'showProblem', index });
    return html`<div><button class="location" title="Go to the error" @click=${show}>${location}</button>: <bdi>${message}</bdi></div>`;
  }

  function idleBanner(): TemplateResult | typeof nothing {
    if (!isIdle(store.run)) return nothing;
    return html`<div class="banner empty">
      ${icon('info')}<span class="text"><strong>No client does anything,</strong> because this scenario has no workload.</span>
      ${store.run?.info.clients?.length ? html`<vscode-button @click=${addOperation}>Add an Operation…</vscode-button>` : nothing}${sourceButton()}
    </div>`;
  }

  /** The command applies to the node of the current event, so go to the initial state of a client first. */
  function addOperation(): void {
    const { columns, info } = store.run!;
    store.goTo(columns.eventsOf(columns.nodeIndex(info.clients![0]!)).at(0));
    transport.send({ type: 'hostCommand', command: 'addOperation' });
  }

  function sourceButton(): TemplateResult {
    return html`<vscode-button appearance="secondary" @click=${() => transport.send({ type: 'openSource' })}>Open Source</vscode-button>`;
  }

  /** Shown when the run uses a different seed than the scenario text. */
  function trialSeedBanner(): TemplateResult | typeof nothing {
    const tried = store.run?.info.tried;
    if (tried === undefined) return nothing;
    const button = (label: string, what: 'back' | 'keep' | 'compare'): TemplateResult =>
      html`<vscode-button appearance="secondary" @click=${() => transport.send({ type: 'seeds', wish: { what } })}>${label}</vscode-button>`;
    return html`<div class="banner tried">
      ${icon('symbol-numeric')}<span class="text"><strong>Seed ${tried.seed}.</strong> The text has seed ${tried.written}.</span>
      ${button('Keep This Seed', 'keep')}${button(`Compare with Seed ${tried.written}`, 'compare')}${button(`Back to Seed ${tried.written}`, 'back')}
    </div>`;
  }

  function executionsBanner(): TemplateResult | typeof nothing {
    const found = multipleExecutions(store.run);
    if (found === undefined) return nothing;
    const { label, noun, countText, entries, current } = executionChoices(
      found,
      store.run && sourceFormat(store.run.info.header),
    );
    const show = (index: number): void => {
      // A problem's worst trace may be beyond the entries.
      transport.send({ type: 'showExecution', ...(entries[index]?.choice ?? { execution: index + 1 }) });
    };
    const stepButton = (delta: number, name: string, iconName: string): TemplateResult => html`<vscode-button
      appearance="icon"
      aria-label=${name}
      title=${name}
      ?disabled=${entries[current + delta] === undefined}
      @click=${() => show(current + delta)}
      >${icon(iconName)}</vscode-button
    >`;
    // If there are too many, list those around the current one.
    const from = Math.max(0, Math.min(current + 1 - MAX_EXECUTIONS / 2, entries.length - MAX_EXECUTIONS));
    const options = entries
      .slice(from, from + MAX_EXECUTIONS)
      .map(
        (entry, k) =>
          html`<option value=${String(from + k + 1)} .selected=${from + k === current}>${entryText(entry)}</option>`,
      );
    return html`<div class="banner executions">
      ${icon('layers')}<label for="execution">${label}</label>
      <select id="execution" @change=${(event: Event) => show(Number((event.target as HTMLSelectElement).value) - 1)}>
        ${withProblems(found, options)}
      </select>
      <span class="count">${countText}</span>
      ${stepButton(-1, `Previous ${noun}`, 'chevron-left')}${stepButton(1, `Next ${noun}`, 'chevron-right')}
      ${found.received === undefined && found.traces === undefined ? nothing : findButton()}
      ${found.received === undefined ? nothing : followControl(found.isFollowing === true)}
    </div>`;
  }

  function findButton(): TemplateResult {
    const find = (): void => transport.send({ type: 'findTrace' });
    return html`<vscode-button appearance="icon" aria-label="Find a trace" title="Find a trace" @click=${find}>${icon('search')}</vscode-button>`;
  }

  function followControl(isFollowing: boolean): TemplateResult {
    if (isFollowing) return html`<span class="count">Following the newest</span>`;
    const follow = (): void => {
      focusDiagram();
      transport.send({ type: 'followNewest' });
    };
    return html`<vscode-button appearance="secondary" aria-label="Follow Newest" title="Show each new trace as it arrives"
      @click=${follow}>${icon('debug-continue')}<span class="words">Follow Newest</span></vscode-button>`;
  }

  /** Shows whether clock skew is corrected, so that times never change without notice. */
  function clocksBanner(): TemplateResult | typeof nothing {
    const times = store.run?.info.times;
    if (times === undefined) return nothing;
    const choice = (value: typeof times, label: string): TemplateResult =>
      radio('times', value, times, label, () => transport.send({ type: 'showTimes', times: value }));
    return html`<fieldset class="banner clocks">
      <legend>Times</legend>${icon('watch')}<span class="text">${store.run?.missing.find((each) => each.startsWith('The clock of ')) ?? 'Clocks differ.'}</span>
      ${choice('recorded', 'As recorded')}${choice('corrected', 'Corrected')}
    </fieldset>`;
  }

  function lanesBanner(): TemplateResult | typeof nothing {
    const shown = laneChoice(store);
    if (shown === undefined) return nothing;
    const choice = (value: typeof shown, label: string): TemplateResult =>
      radio('lanes', value, shown, label, () => transport.send({ type: 'showLanes', lanes: value }));
    return html`<fieldset class="banner clocks">
      <legend>Lifelines</legend>${icon('split-horizontal')}<span class="text">Some services have several instances or agents.</span>
      ${choice('instances', 'Each by itself')}${choice('services', 'One for each service')}
    </fieldset>`;
  }

  function warningsBanner(): TemplateResult | typeof nothing {
    // The first warning about clocks is shown in the clocks banner instead.
    const clockWarning =
      store.run?.info.times === undefined
        ? undefined
        : store.run.missing.find((each) => each.startsWith('The clock of '));
    const warnings = (store.run?.missing ?? []).filter((each) => each !== clockWarning);
    if (warnings.length === 0) return nothing;
    return html`<details class="banner missing">
      <summary>${icon('info')} About this trace: ${warnings[0]}${warnings.length > 1 ? ` (and ${warnings.length - 1} more)` : ''}</summary>
      <ul>${warnings.slice(0, 100).map((each) => html`<li>${each}</li>`)}</ul>
    </details>`;
  }

  function progressBanner(): TemplateResult | typeof nothing {
    const { progress: currentProgress } = store;
    if (currentProgress === undefined) return nothing;
    return html`<div class="banner progress">
      ${
        currentProgress.fraction === 0
          ? nothing
          : html`<progress max="1" .value=${currentProgress.fraction} aria-label=${currentProgress.text}></progress>`
      }<span class="text">${currentProgress.text}</span>
    </div>`;
  }
}

/** A protocol that acts by itself, such as an election, needs no workload. */
function isIdle(run: Run | undefined): boolean {
  return (
    run?.complete === true &&
    run.info.hasNoWorkload === true &&
    run.omitted === undefined &&
    run.columns.countOf(KIND.send) === 0
  );
}

function radio(name: string, value: string, selected: string, label: string, onChange: () => void): TemplateResult {
  return html`<label><input type="radio" name=${name} value=${value} .checked=${value === selected} @change=${onChange} />${label}</label>`;
}

/** Returns the executions of a recording, or undefined if it has only one. */
function multipleExecutions(run: Run | undefined): Run['info']['executions'] {
  const executions = run?.info.executions;
  if (executions === undefined) return undefined;
  return executions.labels.length > 1 || (executions.received ?? 0) > 0 ? executions : undefined;
}

function staleHeading(run: Run | undefined): string {
  if (run === undefined) return 'Nothing to show yet.';
  return run.info.isOnlySide === undefined
    ? 'This is the last good run: the text has errors.'
    : 'Only one side of the comparison runs.';
}

/** The tree has no lanes. */
function laneChoice(store: Store): Run['info']['lanes'] {
  return store.view.tab === 'diagram' && showsTree(store) ? undefined : store.run?.info.lanes;
}
