/** The limit for the spans of a file. All of them are in memory, and each of their traces is analyzed. */
import { grouped } from '../../base/wording/count';

export const MAX_FILE_SPANS = 1_000_000;
export const TOO_MANY_SPANS = `the input has more than ${grouped(MAX_FILE_SPANS)} spans; export fewer traces, such as those of a shorter period`;
