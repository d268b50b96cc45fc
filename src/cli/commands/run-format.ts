/** `faultline run --format`: writes a run as a picture or a trace. A summary does not load these writers. */
import { formatById } from '../../formats/formats';
import { sharedCopy } from '../../sharing/shared-copy';
import type { Trace } from '../../trace/trace';
import type { Args } from '../args';
import type { NamedScenario } from '../inputs/read-scenarios';
import type { Io } from '../output/io';
import { withWhatIfVerdict } from '../output/run-verdict';
import { writeOptionsOf } from '../output/write-options';
import { storyMermaid, storySvg } from './run-story';

export async function writeRun(named: NamedScenario, trace: Trace, format: string, args: Args, io: Io): Promise<void> {
  const options = writeOptionsOf(args, io, named.displayPath);
  const chunks = args.has('story')
    ? await (format === 'svg' ? storySvg : storyMermaid)(named, withWhatIfVerdict(named, trace), options)
    : (formatById(format)!.write ?? formatById(format)!.draw!)(sharedCopy(trace), options);
  for (const chunk of chunks) await io.out(chunk);
}
