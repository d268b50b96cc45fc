/** Runs jobs: in slices on this thread for a bundled model, and in a worker for user code. Independent of VS Code. */
import { packScenario } from '../../explore/threads';
import { startJob } from '../../jobs/jobs';
import type { JobInput, JobName, JobState, Subject } from '../../jobs/jobs';
import type { JobRequest, JobResponse } from '../../jobs/serve';
import { inSlices } from '../slices';
import type { Cancellation } from '../slices';
import { workersOf } from './remote-protocols';

/**
 * Resolves to the final state of a job, or to undefined if it is cancelled. `onProgress` is called and awaited after
 * each slice but the last. It receives a function, because a state can be expensive to compute.
 */
export async function runJob<Name extends JobName>(
  name: Name,
  subject: Subject,
  input: JobInput<Name>,
  cancellation: Cancellation,
  onProgress: (state: () => JobState<Name>) => void | PromiseLike<unknown> = () => {},
): Promise<JobState<Name> | undefined> {
  if (cancellation.isCancellationRequested) return undefined;
  const pool = workersOf(subject.scenario.world.model);
  if (pool === undefined) {
    const job = startJob(name, subject, input);
    const state = (): JobState<Name> => job.state();
    const isDone = await inSlices(
      () => job.advance(),
      cancellation,
      () => onProgress(state),
    );
    return isDone ? state() : undefined;
  }
  return pool.use(cancellation, async (send) => {
    for (let request = startRequest(name, subject, input); ; request = { request: 'continue' }) {
      const response = await send<JobResponse>(request);
      if (response === undefined) return undefined;
      const state = response.state as JobState<Name>;
      if (response.isDone) return state;
      await onProgress(() => state);
      if (cancellation.isCancellationRequested) return undefined;
    }
  });
}

function startRequest(name: JobName, { scenario, files }: Subject, input: JobInput<JobName>): JobRequest {
  const texts = new Map([
    ...(scenario.extended ?? []).map(({ file, text }) => [file, text] as const),
    ...scenario.world.model.sources!.files.map(({ path, text }) => [path, text] as const),
  ]);
  return { request: 'start', name, scenario: packScenario(scenario), files: files && { at: files.at, texts }, input };
}
