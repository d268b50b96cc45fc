/** Loads the recorded data of the selected span, for its finding and for the *Span* tab. */
import type { SpanDetail } from '../../../src/trace/span-report/explained';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { selectedError } from '../../../src/trace/span-report/span-source';
import type { RecordedLocation } from '../../../src/trace/source-location';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';

export interface SelectedSpan {
  readonly run: number;
  readonly trace: string;
  readonly span: number;
  /** See `spanKeyOf`. */
  readonly key: number | undefined;
  /** Undefined until the host has responded. */
  detail: SpanDetail | undefined;
  /** The error of the selected finding, if the span may have recorded others too. */
  readonly message: string | undefined;
  /** The frame that the workspace has chosen. Undefined until the host has responded, and without a frame. */
  source: RecordedLocation | undefined;
}

/** Returns a function that loads a span, and keeps the latest one. It returns undefined for -1. */
export function createSelectedSpan(
  store: Store,
  transport: Transport,
  onChange: () => void,
): (run: Run, explanation: Explanation, span: number) => SelectedSpan | undefined {
  let selected: SelectedSpan | undefined;
  return (run, explanation, span) => {
    const { trace } = explanation.summary;
    if (span < 0) return undefined;
    const { finding = -1, spans = [] } = store.spanSelection ?? {};
    const message = span === spans[0] ? selectedError(explanation.findings[finding]) : undefined;
    if (selected?.run === run.number && selected.span === span && selected.message === message) return selected;
    const key = explanation.keys?.spans[span];
    // A received trace gets a new run with each batch. Its previous data stays until the new data has arrived.
    const { detail, source } = (selected?.key === key && selected?.span === span && selected) || {};
    const next: SelectedSpan = { run: run.number, trace, span, key, detail, message, source };
    const update = (loaded: Partial<SelectedSpan>): void => {
      Object.assign(next, loaded);
      if (selected === next) onChange();
    };
    // The host serves only the latest run.
    const ignore = (): void => {};
    transport.request('span', { run: run.number, span }).then((loaded) => update({ detail: loaded }), ignore);
    transport
      .request('spanSource', { run: run.number, span, message })
      .then((loaded) => update({ source: loaded }), ignore);
    selected = next;
    return next;
  };
}
