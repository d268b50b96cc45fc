/** Opens a scenario with a user-written protocol as the extension host does, with its files in memory. */
import type { SearchDriver } from '../../../src/explore/search';
import { displayedFeed } from '../../../src/host/scenario/run/displayed-feed';
import { exampleProject } from '../../../src/user-code/example';
import { startLiveVerdict } from '../../../src/host/scenario/open/live-verdict';
import type { Check } from '../../../src/host/scenario/open/live-verdict';
import { preloadCode } from '../../../src/host/code/preload-code';
import { searchCheck } from '../../../src/host/protocols/search-check';
import { openScenario } from '../../../src/host/scenario/open/open-scenario';
import { yieldToEventLoop } from '../../../src/host/slices';
import type { Files } from '../../../src/scenario/parse/extend';
import { createCodeLoader } from '../../../src/host/code/remote-protocols';
import { createWorkerPool } from '../../../src/host/code/worker-pool';
import { fakeWorker } from '../../user-code/fake-worker';

export const SCENARIO = 'a/p.scenario.yaml';
export const CODE = 'a/p.ts';
const { files: EXAMPLE_FILES } = exampleProject('p');
export const EXAMPLE = { code: EXAMPLE_FILES['p.ts']!, scenario: EXAMPLE_FILES['p.scenario.yaml']! };
/** The example without the `await` that its comment suggests to remove. */
export const UNSAFE_CODE = EXAMPLE.code.replace('await this.one(Follower)', 'this.one(Follower)');

export function lineOf(text: string, part: string): number {
  return text.split('\n').findIndex((line) => line.includes(part)) + 1;
}

const loadCode = createCodeLoader(createWorkerPool(fakeWorker));

export async function loadFiles(texts: { readonly [path: string]: string }, at = SCENARIO): Promise<Files> {
  const extended: Files = { at, read: (path) => (path.endsWith('.yaml') ? texts[path] : undefined) };
  return (await preloadCode(texts[at]!, extended, loadCode, async (path) => texts[path]))?.files ?? extended;
}

/** `check` replaces the search. */
export async function openProtocol(code = EXAMPLE.code, scenario = EXAMPLE.scenario, check?: Check) {
  const texts: { [path: string]: string } = { [SCENARIO]: scenario, [CODE]: code };
  const errors: unknown[] = [];
  const onError = (error: unknown): void => void errors.push(error);
  const open = openScenario({
    text: () => texts[SCENARIO]!,
    files: () => loadFiles(texts),
    writability: { bundled: false, readOnly: false },
    onProblems: () => {},
    onError,
  });
  open.show();
  const feed = displayedFeed(open);
  const live = startLiveVerdict(open, feed, {
    checkOf: (parsed) =>
      check ??
      searchCheck({ text: open.text, scenario: parsed, files: open.files! }, { createDriver, isVisible: () => true }),
    onChange: () => {},
    onError,
  });
  const change = (path: string, text: string): Promise<void> => {
    texts[path] = text;
    open.edited();
    return open.settled();
  };
  const settled = async (): Promise<void> => {
    await open.settled();
    await live.settled();
    if (errors.length > 0) throw errors[0];
  };
  await (check === undefined ? settled() : open.settled());
  return { open, feed, live, change, settled, edit: (path: string, text: string) => change(path, text).then(settled) };
}

export function createDriver(isStopped: SearchDriver['isStopped']): SearchDriver {
  return {
    nowMs: () => performance.now(),
    sleep: yieldToEventLoop,
    isStopped,
    onProgress: () => {},
    startThreads: () => [fakeWorker()],
    isolatesUserCode: true,
  };
}
