/** The keys of *Show only this span*. Each function returns the action of its key, or undefined if it has none. */
import { currentSpan } from '../../store/spans/current-span';
import type { Store } from '../../store/store';

export function showOnlyCurrentSpan(store: Store): (() => void) | undefined {
  const span = currentSpan(store);
  return span < 0 ? undefined : () => store.explainFrom(span);
}

export function showWholeTrace(store: Store): (() => void) | undefined {
  const whole = store.run?.explanation?.focus?.whole;
  return whole && (() => store.explainFrom(whole.root));
}
