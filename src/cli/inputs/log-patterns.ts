/** Reads the pattern files for logs on the command line: those named by `--patterns`, or else those beside the logs. */
import type { LogPatterns } from '../../formats/cluster/rules/patterns';
import { patternFilesIn } from '../../formats/files/folder';
import { NOT_UTF8, decodeFile } from '../../formats/io/normalize';
import { parsePatterns } from '../../log-patterns/parse';
import type { Args } from '../args';
import { cannotReadText, isFileError } from '../files/file-error';
import { reportError, reportProblems } from '../output/io';
import type { Io } from '../output/io';
import { LOCAL_FILES } from './input';
import { readBytes } from '../files/read-files';

/** Reads the pattern files, and reports their problems. An invalid file is omitted, so that the logs still open. */
export async function readPatterns(args: Args, io: Io): Promise<LogPatterns[]> {
  const paths = args.has('patterns')
    ? args.values('patterns')
    : await patternFilesIn(
        args.files.filter((name) => name !== '-'),
        LOCAL_FILES,
      ).catch(() => []);
  const patterns: LogPatterns[] = [];
  for (const path of paths) {
    try {
      const { text, isLossy } = decodeFile(await readBytes(path));
      if (isLossy) {
        reportError(io, `${path} ${NOT_UTF8}`);
        continue;
      }
      const parsed = parsePatterns(path, text);
      reportProblems(io, path, parsed.problems);
      if (parsed.patterns !== undefined) patterns.push(parsed.patterns);
    } catch (error) {
      if (!isFileError(error)) throw error;
      reportError(io, cannotReadText(path, error));
    }
  }
  return patterns;
}
