/** Removes the fields that a protocol hides from the detail of a state event, for its label. */
import { isRecord } from '../../base/plain';
import type { Trace } from '../trace';

type Detail = { readonly [field: string]: unknown } | undefined;

export function withoutHiddenFields({ show, nodes }: Trace['header'], node: number, detail: Detail): Detail {
  const hidden = show?.hidden;
  const set = detail?.['set'];
  if (hidden === undefined || !isRecord(set)) return detail;
  const shown = Object.entries(set).filter(([field]) => !hidden.includes(`${nodes[node]!.role}.${field}`));
  return { ...detail, set: Object.fromEntries(shown) };
}
