/**
 * The ticks along the step slider that mark faults, violations and notes. They use a fixed number of bins and binary
 * search, so the cost hardly depends on the length of the trace.
 */
import { render, svg } from 'lit';
import type { Moments } from '../../src/diagram/structure/moments';
import type { IntList } from '../../src/base/int-list';
import type { Run, Store } from '../store/store';
import type { PairedSteps } from '../store/steps/paired-steps';
import type { Part } from '../ui/part';
import { unresolvedViolations } from '../store/unresolved-violations';

const BINS = 240;

export function createOverview(store: Store): Part & { readonly element: SVGElement } {
  const element = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  element.setAttribute('class', 'overview');
  element.setAttribute('viewBox', `0 0 ${BINS} 8`);
  element.setAttribute('preserveAspectRatio', 'none');
  element.setAttribute('aria-hidden', 'true');
  let renderedKey = '';
  let renderedSteps: Moments | readonly number[] | undefined;

  return {
    element,
    render() {
      const { run } = store;
      const key =
        run === undefined
          ? ''
          : `${run.number} ${run.columns.length} ${run.notes.length} ${run.columns.faults.length} ${run.complete}`;
      const { pairedSteps, visible } = store;
      const { steps } = visible;
      const source = pairedSteps?.differences ?? steps;
      if (key === renderedKey && source === renderedSteps) return;
      [renderedKey, renderedSteps] = [key, source];
      if (pairedSteps !== undefined) return void render(differenceTicks(pairedSteps), element);
      render(run === undefined ? '' : steps === undefined ? ticks(run) : rowTicks(run, steps), element);
    },
  };

  function ticks(run: Run): unknown {
    const { columns, notes } = run;
    const unresolved = unresolvedViolations(run);
    const last = Math.max(1, columns.length - 1);
    const noteBins = new Set(
      notes.filter(({ event }) => event >= 0).map(({ event }) => Math.floor((event / last) * (BINS - 1))),
    );
    let faults = '';
    let violations = '';
    let pinned = '';
    for (let bin = 0; bin < BINS; bin++) {
      const from = Math.ceil((bin / (BINS - 1)) * last - 0.5 * (last / (BINS - 1)));
      const to = Math.ceil(((bin + 1) / (BINS - 1)) * last - 0.5 * (last / (BINS - 1)));
      if (unresolved.before(to) > unresolved.before(from)) violations += `M${bin} 0h1.4v8h-1.4z`;
      else if (columns.faults.before(to) > columns.faults.before(from)) faults += `M${bin} 2h1v4h-1z`;
      if (noteBins.has(bin)) pinned += `M${bin} 6.500h1v1.500h-1z`;
    }
    return svg`<path class="faults" d=${faults}/><path class="violations" d=${violations}/><path class="notes" d=${pinned}/>`;
  }
}

function differenceTicks({ differences, count }: PairedSteps): unknown {
  const ticks = differences.map((step) => `M${(step / Math.max(1, count - 1)) * (BINS - 1)} 2h1v4h-1z`);
  return svg`<path class="differences" d=${ticks.join('')}/>`;
}

/** Returns the ticks for a story, whose slider has one position per row. */
function rowTicks(run: Run, { all }: Moments): unknown {
  const { columns, notes } = run;
  const has = (list: IntList) => (event: number) => list.before(event + 1) > list.before(event);
  const path = (isMarked: (event: number) => boolean, shape: string): string =>
    all
      .map(({ events }, row) =>
        events.some(isMarked) ? `M${(row / Math.max(1, all.length - 1)) * (BINS - 1)} ${shape}` : '',
      )
      .join('');
  const isNoted = (event: number): boolean => notes.some((note) => note.event === event);
  return svg`<path class="faults" d=${path(has(columns.faults), '2h1v4h-1z')}/><path class="violations"
    d=${path(has(unresolvedViolations(run)), '0h1.4v8h-1.4z')}/><path class="notes" d=${path(isNoted, '6.500h1v1.500h-1z')}/>`;
}
