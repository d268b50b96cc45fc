/** The title and the side area of the diagram of several requests. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { formatDuration } from '../../../src/base/wording/duration';
import { oneLine } from '../../../src/base/wording/text';
import { tracesOfReference } from '../../../src/trace/file-parts';
import {
  MAX_DRAWN_REQUESTS,
  requestName,
  requestText,
  togetherLimits,
  togetherTitle,
} from '../../../src/trace/span-report/together';
import type { DrawnRequest, OfferedRequest, Together } from '../../../src/trace/span-report/together';
import type { Transport } from '../../store/host/transport';
import { icon } from '../../ui/icon';
import { showTraces } from './show-traces';

export function togetherHeading(together: Together, transport: Transport): TemplateResult {
  const title = oneLine(togetherTitle(together));
  const origin = tracesOfReference(together.reference).slice(0, 1);
  return html`<div class="trace-title">
    <h1 title=${title}><bdi>${title}</bdi></h1>
    <nav class="callers back-to-trace"><button @click=${() => showTraces(transport, origin)}>${icon('chevron-left')}Back to one request</button></nav>
  </div>`;
}

/** `note` is the start of the chapter note of the marked statement. */
export function togetherSection(
  together: Together,
  transport: Transport,
  note: TemplateResult | typeof nothing,
): TemplateResult {
  const { facts, lead, requests } = together;
  const drawn = tracesOfReference(together.reference);
  const item = (request: DrawnRequest, index: number): TemplateResult => {
    const name = requestName(index + 1);
    const remove = (): void =>
      showTraces(
        transport,
        drawn.filter((trace) => trace !== request.trace),
      );
    return html`<li><strong>${name}</strong>
      <button class="link" title="Show only trace ${request.trace}" @click=${() => showTraces(transport, [request.trace])}><bdi>${oneLine(requestText(request))}</bdi></button>
      <button class="link change" title="Remove ${name} from the diagram" aria-label="Remove ${name}" @click=${remove}>${icon('close')}</button></li>`;
  };
  // The bar below the diagram has the first statement.
  const further = facts.slice(lead === undefined ? 0 : 1);
  return html`<div class="explanation-view together">
    <ul class="requests">${requests.map(item)}</ul>
    ${note}
    ${otherRequests(together, drawn, transport)}
    ${further.map((text) => html`<p>${text}</p>`)}
    ${togetherLimits(together).map((text) => html`<p class="quiet">${text}</p>`)}
    <p class="actions">
      <button class="link" @click=${() => transport.send({ type: 'copyExplanation' })}>Copy as Markdown</button>
      <button class="link" @click=${() => transport.send({ type: 'hostCommand', command: 'insertRun' })}>Insert into document</button>
    </p>
  </div>`;
}

function otherRequests(
  { others, keyWriters = [] }: Together,
  drawn: readonly string[],
  transport: Transport,
): TemplateResult {
  const isFull = drawn.length >= MAX_DRAWN_REQUESTS;
  const title = isFull ? `A diagram has at most ${MAX_DRAWN_REQUESTS} requests` : 'Add this request to the diagram';
  const item = ({ trace, text, afterUs }: OfferedRequest): TemplateResult =>
    html`<li><button class="link" title=${title} ?disabled=${isFull} @click=${() => showTraces(transport, [...drawn, trace])}>${icon('add')}
      <bdi>${oneLine(text)}</bdi>, ${formatDuration(Math.abs(afterUs))} ${afterUs < 0 ? 'before' : 'after'} ${requestName(1)}</button></li>`;
  const list = (
    intro: string,
    label: string,
    offered: readonly OfferedRequest[] = [],
  ): TemplateResult | typeof nothing =>
    offered.length === 0
      ? nothing
      : html`<p class="quiet">${intro}</p><ul class="requests others" aria-label=${label}>${offered.map(item)}</ul>`;
  const intro = others?.nearest.length === others?.count ? 'Not drawn:' : `${others!.text}. The nearest are:`;
  return html`${list(intro, 'Requests that are not drawn', others?.nearest)}
    ${list('Not drawn, but last wrote a cache key of these requests:', 'Requests that wrote a cache key', keyWriters)}`;
}
