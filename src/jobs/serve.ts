/** The worker's end of the protocol for jobs. It sends one response for each request. */
import type { CodeProblem, ProtocolLoader, ProtocolSources } from '../kernel/api/user-code';
import { serveSearch, unpackScenario } from '../explore/threads';
import type { PackedScenario } from '../explore/threads';
import { MODELS } from '../models/registry';
import { recordingModel } from '../user-code/tape';
import type { Tape } from '../user-code/tape';
import { startJob } from './jobs';
import type { Job, JobInput, JobName } from './jobs';

/** The text of each path, or undefined if there is no such file. */
export type Texts = ReadonlyMap<string, string | undefined>;

export interface LoadRequest {
  readonly request: 'load';
  readonly id: string;
  readonly entries: readonly string[];
  readonly texts: Texts;
}

export type LoadResponse =
  /** The protocol imports paths that the request does not have. */
  | { readonly missing: readonly string[] }
  | { readonly problem: CodeProblem }
  | { readonly sources: ProtocolSources; readonly tape: Tape };

/** `start` replaces the worker's job. Both requests run the job for one slice. */
export type JobRequest =
  | {
      readonly request: 'start';
      readonly name: JobName;
      readonly scenario: PackedScenario;
      readonly files: { readonly at: string; readonly texts: Texts } | undefined;
      readonly input: JobInput<JobName>;
    }
  | { readonly request: 'continue' };

export interface JobResponse {
  readonly isDone: boolean;
  readonly state: unknown;
}

const SLICE_MS = 25;

/** Returns the message handler of a worker. A message that is not a request belongs to a failure search. */
export function serveJobs(
  post: (response: unknown) => void,
  loadProtocol: ProtocolLoader,
  nowMs: () => number,
): (message: unknown) => void {
  const serveTask = serveSearch(post, MODELS, loadProtocol);
  let job: Job<unknown> | undefined;
  return (data) => {
    const message = data as LoadRequest | JobRequest | { readonly request?: undefined };
    if (message.request === undefined) return serveTask(message);
    if (message.request === 'load') return post(load(message, loadProtocol));
    if (message.request === 'start') {
      const { name, files, input } = message;
      const scenario = unpackScenario(message.scenario, MODELS, loadProtocol);
      const access = files && {
        at: files.at,
        read: (path: string) => files.texts.get(path),
        pathsNamed: () => [...files.texts.keys()],
        // The host has already resolved a moved base, and sends no other candidate.
        notesEvidence: () => [...files.texts.keys()],
        loadProtocol,
      };
      job = startJob(name, { scenario, files: access }, input);
    }
    const endMs = nowMs() + SLICE_MS;
    let isDone: boolean;
    do isDone = job!.advance();
    while (!isDone && nowMs() < endMs);
    post({ isDone, state: job!.state() } satisfies JobResponse);
    if (isDone) job = undefined;
  };
}

function load({ id, entries, texts }: LoadRequest, loadProtocol: ProtocolLoader): LoadResponse {
  const missing = new Set<string>();
  const loaded = loadProtocol(id, entries, (path) => {
    if (!texts.has(path)) missing.add(path);
    return texts.get(path);
  });
  if (missing.size > 0) return { missing: [...missing] };
  if (!('id' in loaded)) return { problem: loaded };
  const tape: Tape = [];
  recordingModel(loaded, tape);
  return { sources: loaded.sources!, tape };
}
