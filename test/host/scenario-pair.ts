/** Compares two scenarios with the host's own feeds. */
import { openComparison } from '../../src/host/compare/compare-feed';
import { openScenario } from '../../src/host/scenario/open/open-scenario';
import type { OpenScenario } from '../../src/host/scenario/open/open-scenario';
import type { Feed } from '../../src/host/view/feed';
import type { Files } from '../../src/scenario/parse/extend';
import { bundledFiles, idOf } from '../bundled';

export interface SideText {
  readonly text: string;
  readonly files?: Files | undefined;
  /** The changes that the text has, in words. */
  readonly changes?: readonly string[];
  /** The scenario that a what-if changes. */
  readonly original?: SideText;
}

export function bundledSide(id: string): SideText {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  return { text, files };
}

/** The sides are named A and B. Resolves when the comparison has finished. */
export async function comparedScenarios(...texts: [SideText, SideText]): Promise<Pick<Feed, 'run' | 'problems'>> {
  const sides = texts.map(openSide);
  const originals = texts.map(({ original }) => original && openSide(original));
  const feed = openComparison(
    { feed: sides[0]!, name: 'A', original: originals[0] },
    { feed: sides[1]!, name: 'B', original: originals[1] },
    onError,
  );
  const opened = [...sides, ...originals].filter((each) => each !== undefined);
  for (const each of opened) each.show();
  await Promise.all(opened.map((each) => each.settled()));
  await feed.settled();
  const { run, problems } = feed;
  for (const each of [feed, ...opened]) each.dispose();
  return { run, problems };
}

export function openSide({ text, files, changes = [] }: SideText): OpenScenario {
  return openScenario({
    text: () => text,
    files: async () => files,
    changes,
    writability: { readOnly: true, bundled: false },
    onProblems() {},
    onError,
  });
}

function onError(error: unknown): never {
  throw error;
}
