/** Lists the source files of the workspace. `findFiles` applies neither `search.exclude` nor `.gitignore`. */
import { RelativePattern, workspace } from 'vscode';
import type { CancellationToken, Uri, WorkspaceFolder } from 'vscode';
import { createIgnoreRules } from '../../../workspace/git/ignore-rules';
import { folderKeyOf, publishHost } from '../../documents/ignored-files';
import { addressOfUri } from '../../documents/workspace-disk';
import { findFiles, mapConcurrently } from '../../files';
import type { Host } from '../../host';

const EXTENSIONS =
  'js,mjs,cjs,jsx,ts,mts,cts,tsx,py,rb,php,go,rs,java,kt,scala,groovy,clj,cs,fs,vb,ex,exs,erl,swift,dart,' +
  'c,cc,cpp,h,hpp,lua,pl,hs,sql,xml';
const ALWAYS_EXCLUDED = ['**/.git', '**/node_modules', '**/site-packages'];
/** Ignored files count too, so this is higher than the limit of the search. */
const MAX_LISTED = 100_000;

export interface SourceFiles {
  readonly files: readonly Uri[];
  readonly isComplete: boolean;
}

export async function listSourceFiles(host: Host, token: CancellationToken): Promise<SourceFiles> {
  const folders = workspace.workspaceFolders ?? [];
  const rules = createIgnoreRules(publishHost(host));
  // One workspace folder can be inside another.
  const files = new Map<string, Uri>();
  let isComplete = true;
  for (const folder of folders) {
    const include = new RelativePattern(folder.uri, `**/*.{${EXTENSIONS}}`);
    const found = await findFiles(include, excludePatternOf(folder), MAX_LISTED, token);
    isComplete &&= found.length < MAX_LISTED;
    const top = folderKeyOf(folder.uri);
    await mapConcurrently(found, async (uri) => {
      const address = addressOfUri(uri);
      if (token.isCancellationRequested) return;
      const isIgnored = (await rules.ignoredPart(address, top)) !== undefined && !(await rules.isTracked(address));
      if (!isIgnored) files.set(address, uri);
    });
  }
  return { files: [...files.values()], isComplete };
}

function excludePatternOf({ uri }: WorkspaceFolder): string {
  const settingOf = (section: string): object => workspace.getConfiguration(section, uri).get('exclude', {});
  const excluded = Object.entries({ ...settingOf('files'), ...settingOf('search') })
    .filter(([, value]) => value === true)
    .flatMap(([pattern]) => expandBraces(pattern.replace(/^\.?\/|\/$/g, '')));
  return `{${[...ALWAYS_EXCLUDED, ...excluded].flatMap((pattern) => [pattern, `${pattern}/**`]).join(',')}}`;
}

/** The patterns are joined in braces, which cannot be nested. */
function expandBraces(pattern: string): string[] {
  const [, before, choices, after] = /^(.*)\{([^{}]*)\}(.*)$/.exec(pattern) ?? [];
  return choices?.split(',').flatMap((choice) => expandBraces(`${before}${choice}${after}`)) ?? [pattern];
}
