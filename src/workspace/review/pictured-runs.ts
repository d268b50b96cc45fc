/** Resolves the inserted pictures of a workspace to the keys of their runs. */
import { memoize } from '../../base/structures/memoize';
import { insertionsIn } from '../../notes/remarks/inserted-remarks';
import type { LinkedPicture } from '../../notes/remarks/inserted-remarks';
import { markerOf } from '../../notes/user/inserted-picture';
import type { PictureMarker } from '../../notes/user/inserted-picture';
import { MARKDOWN_FILE, isNotesFile } from '../../notes/user/notes-name';
import { hasCopyName } from '../../notes/user/identical-notes';
import { PICTURE_SUFFIX } from '../../notes/user/picture-path';
import type { Environment, Workspace } from '../environment';
import { PageError } from '../page-error';
import { linkedRun } from '../runs/moved-link';

export interface PicturedRun {
  readonly key: string;
  /** The trace or the diagram of a recording that the picture shows. */
  readonly reference: unknown;
  /** Set for a subtree, a branch or a selection of files. Only the trace tells whether a note is in such a part. */
  readonly isPartial: boolean;
}

export interface StoredPicture {
  readonly marker: PictureMarker;
  /** Undefined if the picture has no link, or its run is not found. */
  readonly run: PicturedRun | undefined;
}

/** The fields of a recording's settings that select its notes. */
interface StoredPart {
  readonly reference?: unknown;
  readonly subtree?: unknown;
  readonly branches?: unknown;
  readonly files?: unknown;
}

/** Resolves to the pictures that Faultline wrote, by the paths of their links. */
export async function storedPictures(
  environment: Environment,
  workspace: Workspace,
  document: string,
  links: readonly LinkedPicture[],
): Promise<Map<string, StoredPicture>> {
  const pictures = new Map<string, StoredPicture>();
  for (const path of new Set(links.map((link) => link.path))) {
    const picture = await unlessBroken(async () =>
      readPicture(environment, workspace, environment.linked(path, document)),
    );
    if (picture !== undefined) pictures.set(path, picture);
  }
  return pictures;
}

/** Resolves to the runs among `wanted` whose picture is in another document. A private document or a copy does not count. */
export async function picturedElsewhere(
  environment: Environment,
  workspace: Workspace,
  document: string,
  wanted: readonly { readonly run: string }[],
): Promise<string[]> {
  const files = await workspace.files();
  const runs = new Set(wanted.map(({ run }) => run));
  const runOf = memoize(
    async (address: string) => (await readPicture(environment, workspace, address))?.run?.key ?? '',
  );
  const pictures = files.filter((key) => key.endsWith(PICTURE_SUFFIX)).map(workspace.addressOf);
  // A vault has many documents, but few pictures.
  if (!(await Promise.all(pictures.map(runOf))).some((run) => runs.has(run))) return [];

  const own = await workspace.keyOf(document);
  const found: string[] = [];
  for (const key of files.filter((each) => MARKDOWN_FILE.test(each) && !isNotesFile(each) && each !== own)) {
    const text = hasCopyName(workspace.pathOf(key)) ? '' : await workspace.textOf(key);
    if (!text.includes(PICTURE_SUFFIX) || (await workspace.allows?.(key)) === false) continue;
    for (const { path } of insertionsIn(text).pictures)
      found.push((await unlessBroken(async () => runOf(environment.linked(path, workspace.addressOf(key))))) ?? '');
  }
  return found.filter((run) => runs.has(run));
}

async function readPicture(
  environment: Environment,
  workspace: Workspace,
  address: string,
): Promise<StoredPicture | undefined> {
  if (!(await environment.exists(address))) return undefined;
  const marker = markerOf(await workspace.textOf(await workspace.keyOf(address)));
  if (marker === undefined) return undefined;
  // The page of the picture reports a moved run.
  const source =
    marker.path === ''
      ? undefined
      : await unlessBroken(() => linkedRun({ environment, warnings: [] }, marker.path, address));
  if (source === undefined || !(await environment.exists(source))) return { marker, run: undefined };
  const { reference, subtree, branches, files } = storedPartOf(marker);
  const isPartial = (subtree ?? branches ?? files) !== undefined;
  return { marker, run: { key: await workspace.keyOf(source), reference, isPartial } };
}

async function unlessBroken<T>(resolve: () => Promise<T>): Promise<T | undefined> {
  try {
    return await resolve();
  } catch (error) {
    if (error instanceof PageError) return undefined;
    throw error;
  }
}

function storedPartOf({ settings }: PictureMarker): StoredPart {
  try {
    return (JSON.parse(settings) as { readonly part?: StoredPart }).part ?? {};
  } catch {
    return {};
  }
}
