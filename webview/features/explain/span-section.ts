/** The selected span: its timing, caller, attributes, inner spans, logs, stack and process. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { formatOffset } from '../../../src/base/duration';
import type { SpanDetail } from '../../../src/trace/span-report/explained';
import { SPAN_FLAG, SPAN_ROLE } from '../../../src/trace/span-report/explanation';
import type { Explanation, SpanTable } from '../../../src/trace/span-report/explanation';
import { spanSource, stacksOf } from '../../../src/trace/span-report/span-source';
import { durationText, qualifiedName, shortName } from '../../../src/trace/span-report/text';
import type { SourceLocation } from '../../../src/trace/source-location';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/transport';
import { icon } from '../../ui/icon';
import { createLimits } from './limits';
import { fieldList, logItem, sourceLink, stackBlock } from './span-data';
import { callerOf, innerSpansOf } from './span-relations';
import type { InnerSpan } from './span-relations';

const INITIAL_INNER_SPANS = 8;
const INITIAL_LOGS = 10;
const MAX_STACKS = 3;
const MAX_INDENT = 4;
/** The height of the section's heading, name and timing. */
const MIN_VISIBLE_PX = 100;

interface Selected {
  readonly run: number;
  readonly trace: string;
  readonly span: number;
  readonly inner: readonly InnerSpan[];
  /** Undefined until the host has responded. */
  detail: SpanDetail | undefined;
}

export function createSpanSection(
  store: Store,
  transport: Transport,
  onChange: () => void,
): (run: Run, explanation: Explanation) => TemplateResult | typeof nothing {
  const limits = createLimits(onChange);
  const openSource = (location: SourceLocation): void => transport.send({ type: 'goToSource', location });
  let selected: Selected | undefined;

  return function spanSection(run, explanation) {
    const { spans, spanOfEvent, summary } = explanation;
    const span = store.spanSelection?.spans[0] ?? spanOfEvent[store.step] ?? -1;
    if (span < 0) return nothing;
    const { finding, row } = store.spanSelection ?? {};
    // A finding or a row must stay where the user clicked it.
    if (selected?.trace === summary.trace && selected.span !== span && (finding ?? row) === undefined)
      requestAnimationFrame(revealSection);
    if (selected?.run !== run.number || selected.span !== span) selected = select(run, explanation, span);
    limits.resetFor(`${summary.trace} ${span}`);
    const { inner, detail } = selected;
    return html`<section class="span" aria-labelledby="span-title" aria-busy=${String(detail === undefined)}>
      <h2 id="span-title">Span</h2>
      <p class="span-name"><strong>${spans.texts[spans.service[span]!]}</strong> <bdi>${shortName(detail?.name ?? nameOf(spans, span))}</bdi></p>
      <p class="quiet">${timingText(spans, span)}${relations(spans, span)}</p>
      ${
        inner.length === 0 || span === explanation.root
          ? nothing
          : html`<p><button class="link" title="Show only this span and its descendants (Enter)" @click=${() => store.explainFrom(span)}>Show only this span</button></p>`
      }
      ${outcome(spans, span, detail)} ${detail === undefined ? nothing : fieldList(detail.attributes)}
      ${innerSpans(spans, span, inner)} ${detail === undefined ? nothing : recordedData(detail)}
    </section>`;
  };

  function select(run: Run, { spans, summary: { trace } }: Explanation, span: number): Selected {
    // A received trace gets a new run with each batch. Its previous detail stays until the new one has arrived.
    const detail = selected?.trace === trace && selected.span === span ? selected.detail : undefined;
    const next: Selected = { run: run.number, trace, span, inner: innerSpansOf(spans, span), detail };
    transport.request('span', { run: run.number, span }).then(
      (response) => {
        next.detail = response;
        if (selected === next) onChange();
      },
      // The host serves only the latest run.
      () => {},
    );
    return next;
  }

  function spanLink(span: number, text: string): TemplateResult {
    return html`<button class="link" @click=${() => store.selectSpans({ spans: [span] })}>${text}</button>`;
  }

  function relations(spans: SpanTable, span: number): TemplateResult | typeof nothing {
    const caller = callerOf(spans, span);
    if (caller < 0) return nothing;
    const parent = spans.parent[span]!;
    const name = qualifiedName({ service: spans.texts[spans.service[caller]!]!, name: nameOf(spans, caller) });
    const role = spans.role[span];
    const verb = role === SPAN_ROLE.internal ? 'inside' : role === SPAN_ROLE.consumer ? 'sent by' : 'called by';
    const isSender = spans.role[parent] === SPAN_ROLE.client || spans.role[parent] === SPAN_ROLE.producer;
    const sender = spans.role[parent] === SPAN_ROLE.client ? 'client span' : 'producer span';
    return html` · ${verb} ${spanLink(caller, name)}${parent === caller ? nothing : html` · ${spanLink(parent, isSender ? sender : 'parent span')}`}`;
  }

  function outcome(spans: SpanTable, span: number, detail: SpanDetail | undefined): TemplateResult | typeof nothing {
    const source = detail && spanSource(detail);
    const link = source === undefined ? nothing : sourceLink(source, openSource);
    if ((spans.flags[span]! & SPAN_FLAG.failed) === 0) return source === undefined ? nothing : html`<p>${link}</p>`;
    return html`<p class="span-error">${icon('error')}<span><bdi>${detail?.error ?? 'Failed'}</bdi> ${link}</span></p>`;
  }

  function innerSpans(spans: SpanTable, outer: number, inner: readonly InnerSpan[]): TemplateResult | typeof nothing {
    if (inner.length === 0) return nothing;
    const shown = limits.of('inner spans', INITIAL_INNER_SPANS);
    const item = ({ span, depth }: InnerSpan): TemplateResult => {
      const service = spans.service[span] === spans.service[outer] ? '' : spans.texts[spans.service[span]!]!;
      const failed = (spans.flags[span]! & SPAN_FLAG.failed) !== 0;
      return html`<li data-depth=${Math.min(depth, MAX_INDENT)}>
        ${spanLink(span, qualifiedName({ service, name: nameOf(spans, span) }))}${failed ? html`<span class="failed">${icon('error')} failed</span>` : nothing}
        <span class="amount">${durationText(spans, span)}</span>
      </li>`;
    };
    return html`<h3>Inner spans</h3>
      <ul class="inner">${inner.slice(0, shown).map(item)}</ul>
      ${limits.moreButton('inner spans', shown, inner.length)}`;
  }

  function recordedData(detail: SpanDetail): TemplateResult {
    const { id, logs, omittedLogs = 0, process } = detail;
    const shown = limits.of('logs', INITIAL_LOGS);
    const stacks = stacksOf(detail).slice(0, MAX_STACKS);
    return html`${
      logs.length === 0
        ? nothing
        : html`<h3>Logs</h3>
          <ul class="logs">${logs.slice(0, shown).map((log) => logItem(log, stacks, openSource))}</ul>
          ${limits.moreButton('logs', shown, logs.length)}
          ${omittedLogs > 0 && shown >= logs.length ? html`<p class="quiet">The event list has the remaining ${omittedLogs}.</p>` : nothing}`
    }
      ${stacks.length === 0 ? nothing : html`<h3>Stack</h3>${stacks.map((stack) => stackBlock(stack, openSource))}`}
      <details class="process">
        <summary>${icon('chevron-right')}Process and IDs</summary>
        ${fieldList(process)}${fieldList({ 'trace ID': selected!.trace, 'span ID': id })}
      </details>`;
  }
}

/** Scrolls to the section if the user cannot see its beginning, unless they are reading what follows it. */
function revealSection(): void {
  const section = document.querySelector('.explanation-view .span');
  const side = section?.closest('.side-panel');
  if (!section || !side) return;
  const [{ top, bottom }, visible] = [section.getBoundingClientRect(), side.getBoundingClientRect()];
  const isBelow = top > visible.bottom - MIN_VISIBLE_PX;
  if (isBelow || (top < visible.top && bottom > visible.top + visible.height / 2)) side.scrollTop += top - visible.top;
}

function nameOf({ texts, name }: SpanTable, span: number): string {
  return texts[name[span]!] || 'unnamed';
}

function timingText(spans: SpanTable, span: number): string {
  const from = (spans.flags[span]! & SPAN_FLAG.noStart) === 0 ? `, from ${formatOffset(spans.start[span]!)}` : '';
  return `${durationText(spans, span)}${from}`;
}
