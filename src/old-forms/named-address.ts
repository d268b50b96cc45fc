/**
 * A remark on a recording whose address has the names of lanes, also of hidden and shortened ones.
 *
 *     At the first send from shop to ledger with branches line-…
 *     Lane `"anna@example.org"`
 */
import { keyedAddress } from '../notes/remarks/keyed-address';
import { parseAddress } from '../notes/remarks/remark-comment';
import { isRecording } from '../trace/origin';
import type { Trace } from '../trace/trace';

/** Returns the address with keys. An address that only counts events needs its names (counted-remark.ts). */
export function currentAddress(trace: Trace, address: string): string {
  const { at, lane } = parseAddress(address) ?? {};
  return isRecording(trace.header) && (lane ?? at?.line) !== undefined ? keyedAddress(address) : address;
}
