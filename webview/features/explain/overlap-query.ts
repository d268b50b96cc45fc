/** Loads data that depends on the other traces of a recording. The view does not wait for it. */
import type { Explanation } from '../../../src/trace/span-report/explanation';
import type { Run } from '../../store/store';

/**
 * Returns a function that returns the data of a span, or undefined until it has arrived. While traces arrive, each
 * update of their list repeats the request, and the previous data stays meanwhile.
 */
export function createOverlapQuery<T>(
  request: (run: number, span: number) => Promise<T>,
  onChange: () => void,
): (run: Run, explanation: Explanation, span: number) => T | undefined {
  let inputs: readonly unknown[] = [];
  let loaded: { readonly subject: string; readonly data: T } | undefined;
  return ({ number, info }, { summary, keys }, span) => {
    const subject = `${summary.trace} ${span} ${keys?.spans[span]}`;
    const next = [number, subject, info.executions];
    if (next.some((input, k) => input !== inputs[k])) {
      inputs = next;
      request(number, span).then(
        (data) => {
          if (inputs !== next) return;
          loaded = { subject, data };
          onChange();
        },
        // The host serves only the latest run.
        () => {},
      );
    }
    return loaded?.subject === subject ? loaded.data : undefined;
  };
}
