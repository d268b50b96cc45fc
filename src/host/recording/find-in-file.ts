/** Searches the traces of an open file, and shows the chosen one, or the requests of an identifier. */
import { queryTraces } from '../../span-analysis/lists/trace-query';
import { togetherReference } from '../../trace/file-parts';
import { explainedOf } from '../../trace/span-report/explained';
import type { Identifier } from '../../trace/identifier';
import { resultOf } from '../slices';
import { findTrace } from './find-trace';
import { showFollowMessage } from './follow-message';
import type { OpenTrace } from './open-trace';

export async function findInFile(file: OpenTrace, onError: (error: unknown) => void): Promise<void> {
  // The file may be read again while the user types, and its traces then get other numbers.
  const currentTraces = () => (file.run && explainedOf(file.run.trace)?.others) ?? [];
  const newest = currentTraces().toSorted((a, b) => (b.summary.startMs ?? 0) - (a.summary.startMs ?? 0));
  const choice = await findTrace(
    async (query, cancellation) => {
      const page = await resultOf(queryTraces(newest, query), cancellation);
      return page && { ...page, gap: file.run?.trace.holes.length ? 'the file is incomplete' : undefined };
    },
    async (typed, cancellation) => {
      const search = file.run?.trace.filePart?.identifiers;
      return search && resultOf(search.lookUp(typed), cancellation);
    },
    'trace',
    onError,
  );
  if (choice?.identifier !== undefined) return followInFile(file, choice.identifier);
  const index = currentTraces().findIndex(({ summary }) => summary.trace === choice?.trace);
  if (index >= 0) file.showExecution(index + 1);
}

/** `from` is the ID of the trace in which the user has chosen the identifier. */
export async function followInFile(file: OpenTrace, identifier: Identifier, from?: string): Promise<void> {
  const search = file.run?.trace.filePart?.identifiers;
  const followed = search && (await resultOf(search.follow(identifier, from)));
  if (followed === undefined) return;
  if (followed.traces.length > 0) file.showPart(togetherReference(followed.traces), identifier);
  showFollowMessage(followed);
}
