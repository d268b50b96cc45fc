/** *At the same time*: the other requests that used the table, key or pool of the selected call. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { formatDuration } from '../../../src/base/wording/duration';
import { oneLine } from '../../../src/base/wording/text';
import { tracesOfReference } from '../../../src/trace/file-parts';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { OVERLAPS_HEADING, overlapText, overlapsIntro } from '../../../src/trace/span-report/overlap-text';
import type { OverlappingRequest } from '../../../src/trace/span-report/overlaps';
import { qualifiedName } from '../../../src/trace/span-report/text';
import { MAX_DRAWN_REQUESTS, requestName } from '../../../src/trace/span-report/together';
import type { Transport } from '../../store/host/transport';
import type { Run } from '../../store/store';
import { createLimits } from './limits';
import { createOverlapQuery } from './overlap-query';
import { showTraces } from './show-traces';

type Template = TemplateResult | typeof nothing;

const INITIAL_REQUESTS = 3;
/** The number of requests that can be drawn with the selected one. */
const MAX_OTHERS = 4;

export function createOverlapList(
  transport: Transport,
  onChange: () => void,
): (run: Run, explanation: Explanation, span: number) => Template {
  const limits = createLimits(onChange);
  const query = createOverlapQuery((run, span) => transport.request('overlaps', { run, span }), onChange);
  let checked = { subject: '', traces: new Set<string>() };

  return (run, explanation, span) => {
    const overlaps = query(run, explanation, span);
    if (overlaps === undefined) return nothing;
    const { summary, spans } = explanation.focus?.whole ?? explanation;
    const subject = `${summary.trace} ${span}`;
    limits.resetFor(subject);
    if (checked.subject !== subject) checked = { subject, traces: new Set() };
    const { requests } = overlaps;
    const { together } = explanation;
    const drawn = together === undefined ? [summary.trace] : tracesOfReference(together.reference);
    const room = Math.min(MAX_OTHERS, MAX_DRAWN_REQUESTS - drawn.length);
    const chosen = requests
      .map((request) => request.summary.trace)
      .filter((trace) => checked.traces.has(trace) && !drawn.includes(trace));
    const draw = (others: readonly string[]): void => showTraces(transport, [...new Set([...drawn, ...others])]);
    const toggle = (trace: string): void => {
      if (!checked.traces.delete(trace)) checked.traces.add(trace);
      onChange();
    };
    const item = (request: OverlappingRequest): TemplateResult => {
      const { trace, us, failed } = request.summary;
      const name = oneLine(qualifiedName(request.summary));
      const text = html`<span class="quiet">${oneLine(overlapText(request, spans.end[span]! - spans.start[span]!))}</span>`;
      const number = 1 + (together?.requests.findIndex((each) => each.trace === trace) ?? -1);
      if (number > 0)
        return html`<li><span><strong>${requestName(number)}</strong> <bdi>${name}</bdi> ${text}</span></li>`;
      const isFull = chosen.length >= room && !chosen.includes(trace);
      const box = html`<input type="checkbox" aria-label="Also draw ${name}" title="Also draw this request"
        .checked=${live(chosen.includes(trace))} ?disabled=${isFull} @change=${() => toggle(trace)} />`;
      return html`<li>
        ${requests.length > 1 ? box : nothing}
        <span>
          <button class="link" title="Draw this request together with the current one" ?disabled=${isFull} @click=${() => draw([...chosen, trace])}
            ><bdi>${name}</bdi> <span class="amount">${formatDuration(us)}</span>${failed ? ', failed' : ''}</button>
          ${text}
        </span>
      </li>`;
    };
    const shown = limits.of('requests', INITIAL_REQUESTS);
    return html`<section class="overlaps" aria-labelledby="overlaps-title">
      <h3 id="overlaps-title">${OVERLAPS_HEADING}</h3>
      <p class="quiet">${oneLine(overlapsIntro(overlaps))}</p>
      ${requests.length === 0 ? nothing : html`<ul>${requests.slice(0, shown).map(item)}</ul>`}
      <p class="actions">
        ${limits.moreButton('requests', shown, requests.length)}
        ${chosen.length === 0 ? nothing : html`<button class="link draw-checked" @click=${() => draw(chosen)}>Draw ${chosen.length + drawn.length} requests together</button>`}
      </p>
    </section>`;
  };
}
