/** The selected span: its timing, error, stack, attributes, logs, inner spans and process. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { utcText } from '../../../src/base/wording/clock-time';
import { formatOffset } from '../../../src/base/wording/duration';
import type { SpanDetail } from '../../../src/trace/span-report/explained';
import { isUnrecovered, SPAN_FLAG, SPAN_ROLE } from '../../../src/trace/span-report/explanation';
import type { Explanation, SpanTable } from '../../../src/trace/span-report/explanation';
import { spanLabel } from '../../../src/trace/span-report/operation';
import { stacksOf } from '../../../src/trace/span-report/span-source';
import { durationText, qualifiedName, shortName } from '../../../src/trace/span-report/text';
import type { Store } from '../../store/store';
import { icon } from '../../ui/icon';
import { createLimits } from './limits';
import type { SelectedSpan } from './selected-span';
import { fieldList, logItem, printable, sourceLink } from './span-data';
import type { OpenSource } from './span-data';
import { callerOf, innerSpansOf } from './span-relations';
import type { InnerSpan } from './span-relations';
import { stackBlock } from './stack-block';
import { ownName, peerName } from '../../../src/trace/span-report/party-names';

const INITIAL_INNER_SPANS = 8;
const INITIAL_LOGS = 10;
const MAX_STACKS = 3;
const MAX_INDENT = 4;

export function createSpanSection(
  store: Store,
  openSource: OpenSource,
  onChange: () => void,
): (selected: SelectedSpan, explanation: Explanation, otherRequests: TemplateResult) => TemplateResult {
  const limits = createLimits(onChange);
  let known: { readonly selected: SelectedSpan; readonly inner: readonly InnerSpan[] } | undefined;

  return function spanSection(selected, { spans, root, together }, otherRequests) {
    const { span, detail } = selected;
    const trace = together?.requests[together.requestOfSpan[span]! - 1]?.trace ?? selected.trace;
    if (known?.selected !== selected) known = { selected, inner: innerSpansOf(spans, span) };
    const { inner } = known;
    const key = `${trace} ${span}`;
    limits.resetFor(key);
    const section = html`<section class="span" tabindex="0" aria-label="Selected span" aria-busy=${String(detail === undefined)}>
      <h2 class="span-name"><strong>${partiesText(spans, span)}</strong> <bdi>${shortName(nameOf(spans, span))}</bdi></h2>
      <p class="quiet">${timingText(spans, span)}${relations(spans, span)}${startText(detail)}</p>
      ${outcome(spans, selected)} ${otherRequests} ${detail === undefined ? nothing : recordedData(detail)}
      ${innerSpans(spans, span, inner)}
      ${
        inner.length === 0 || span === root || together !== undefined
          ? nothing
          : html`<p class="actions"><button class="link" title="Show only this span and its descendants (Enter)" @click=${() => store.explainFrom(span)}>Show only this span</button></p>`
      }
      ${detail === undefined ? nothing : processDetails(trace, detail)}
    </section>`;
    // Another span gets new elements, so it starts at the top and with its library frames folded.
    return html`${keyed(key, section)}`;
  };

  function spanLink(span: number, text: string): TemplateResult {
    return html`<button class="link" @click=${() => store.selectSpans({ spans: [span] })}>${text}</button>`;
  }

  function relations(spans: SpanTable, span: number): TemplateResult | typeof nothing {
    const caller = callerOf(spans, span);
    if (caller < 0) return nothing;
    const parent = spans.parent[span]!;
    const name = qualifiedName({ service: ownName(spans, [caller]), name: nameOf(spans, caller) });
    const role = spans.role[span];
    const verb = role === SPAN_ROLE.internal ? 'inside' : role === SPAN_ROLE.consumer ? 'sent by' : 'called by';
    const isSender = spans.role[parent] === SPAN_ROLE.client || spans.role[parent] === SPAN_ROLE.producer;
    const sender = spans.role[parent] === SPAN_ROLE.client ? 'client span' : 'producer span';
    return html` · ${verb} ${spanLink(caller, name)}${parent === caller ? nothing : html` · ${spanLink(parent, isSender ? sender : 'parent span')}`}`;
  }

  function outcome(spans: SpanTable, { span, detail, source }: SelectedSpan): TemplateResult | typeof nothing {
    const link = source === undefined ? nothing : sourceLink(source, openSource);
    if ((spans.flags[span]! & SPAN_FLAG.failed) === 0) return source === undefined ? nothing : html`<p>${link}</p>`;
    return html`<p class="span-error ${recoveryClass(spans, span)}">${icon('error')}<span><bdi title=${detail?.error ?? ''}>${printable(detail?.error ?? 'Failed')}</bdi> ${link}</span></p>`;
  }

  function innerSpans(spans: SpanTable, outer: number, inner: readonly InnerSpan[]): TemplateResult | typeof nothing {
    if (inner.length === 0) return nothing;
    const shown = limits.of('inner spans', INITIAL_INNER_SPANS);
    const item = ({ span, depth }: InnerSpan): TemplateResult => {
      const service = spans.lane[span] === spans.lane[outer] ? '' : ownName(spans, [span]);
      const failed = (spans.flags[span]! & SPAN_FLAG.failed) !== 0;
      return html`<li data-depth=${Math.min(depth, MAX_INDENT)}>
        ${spanLink(span, qualifiedName({ service, name: nameOf(spans, span) }))}${failed ? html`<span class="failed ${recoveryClass(spans, span)}">${icon('error')} failed</span>` : nothing}
        <span class="amount">${durationText(spans, span)}</span>
      </li>`;
    };
    return html`<h3>Inner spans</h3>
      <ul class="inner">${inner.slice(0, shown).map(item)}</ul>
      ${limits.moreButton('inner spans', shown, inner.length)}`;
  }

  function recordedData(detail: SpanDetail): TemplateResult {
    const { attributes, logs, omittedLogs = 0 } = detail;
    const shown = limits.of('logs', INITIAL_LOGS);
    const stacks = stacksOf(detail).slice(0, MAX_STACKS);
    const otherAttributes = Object.entries(attributes).filter(([, value]) => !stacks.some((stack) => stack === value));
    return html`${stacks.map((stack) => stackBlock(stack, openSource))}${fieldList(Object.fromEntries(otherAttributes))}${
      logs.length === 0
        ? nothing
        : html`<h3>Logs</h3>
          <ul class="logs">${logs.slice(0, shown).map((log) => logItem(log, stacks, openSource))}</ul>
          ${limits.moreButton('logs', shown, logs.length)}
          ${omittedLogs > 0 && shown >= logs.length ? html`<p class="quiet">The event list has the remaining ${omittedLogs}.</p>` : nothing}`
    }`;
  }
}

function processDetails(trace: string, { id, name, process }: SpanDetail): TemplateResult {
  return html`<details class="process">
    <summary>${icon('chevron-right')}Process and IDs</summary>
    ${fieldList(process)}${fieldList({ 'trace ID': trace, 'span ID': id, 'recorded name': name })}
  </details>`;
}

/** Returns the lane of a span, followed by its callee if it has one. */
function partiesText(spans: SpanTable, span: number): string {
  const own = ownName(spans, [span]);
  return Array.from(new Set([own, peerName(spans, [span]) ?? own]), shortName).join(' → ');
}

function nameOf(spans: SpanTable, span: number): string {
  return spanLabel(spans, span) || 'unnamed';
}

function timingText(spans: SpanTable, span: number): string {
  const from = (spans.flags[span]! & SPAN_FLAG.noStart) === 0 ? `, from ${formatOffset(spans.start[span]!)}` : '';
  return `${durationText(spans, span)}${from}`;
}

function startText(detail: SpanDetail | undefined): TemplateResult | typeof nothing {
  return detail?.startMs === undefined ? nothing : html` · <time>${utcText(detail.startMs)}</time>`;
}

function recoveryClass(spans: SpanTable, failedSpan: number): string {
  return isUnrecovered(spans, failedSpan) ? '' : 'recovered';
}
