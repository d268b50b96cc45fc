/** Opens the log line of an event, or a rule of a pattern file. */
import { Range, ViewColumn, commands, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { joinedPart } from '../../formats/io/joined';
import { decodeUtf8 } from '../../base/files/utf8';
import type { LogPosition } from '../../trace/cluster/report';
import type { SourceLocation } from '../../trace/source-location';
import { isFolder } from '../files';
import { fileIn } from './joined-logs';
import { folderOf } from './pattern-files';

const COMPRESSED = /\.(?:gz|zst)$/i;
/** The scheme of the decompressed text of a log. The query has the scheme of the file. */
const DECOMPRESSED = 'faultline-decompressed';
let isProviderRegistered = false;

export async function showLogLine(document: Uri, { file, line, joinedLine }: LogPosition): Promise<void> {
  const isJoined = file !== undefined && (await isFolder(document));
  const uri = isJoined ? fileIn(document, file) : document;
  await showLine(COMPRESSED.test(uri.path) ? decompressed(uri) : uri, isJoined ? line : joinedLine);
}

export async function showRule(document: Uri, { path, line }: SourceLocation): Promise<void> {
  await showLine(fileIn(await folderOf(document), path), line);
}

async function showLine(uri: Uri, line: number): Promise<void> {
  const selection = new Range(line - 1, 0, line - 1, 0);
  // Unlike `showTextDocument`, this also opens files that are too large for extensions.
  await commands.executeCommand('vscode.openWith', uri, 'default', { viewColumn: ViewColumn.Beside, selection });
}

function decompressed(uri: Uri): Uri {
  if (!isProviderRegistered) {
    isProviderRegistered = true;
    workspace.registerTextDocumentContentProvider(DECOMPRESSED, {
      async provideTextDocumentContent(virtual) {
        const part = joinedPart('', await workspace.fs.readFile(virtual.with({ scheme: virtual.query, query: '' })));
        return typeof part === 'string' ? part : part.slice(1, -1).map(decodeUtf8).join('');
      },
    });
  }
  return uri.with({ scheme: DECOMPRESSED, query: uri.scheme });
}
