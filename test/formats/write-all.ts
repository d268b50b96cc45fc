import type { Format, WriteOptions } from '../../src/formats/format';
import type { Trace } from '../../src/trace/trace';

/** Writes a whole trace synchronously. */
export function writeAll(format: Format, trace: Trace, options: WriteOptions = {}): string {
  if (format.write === undefined) throw new Error(`format ${format.id} cannot be written`);
  return [...format.write(trace, options)].join('');
}
