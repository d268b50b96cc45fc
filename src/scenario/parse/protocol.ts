/** Resolves `model: ./protocol.ts` and `answer: ./answer.ts`, which name user-written code. */
import type { Model } from '../../kernel/api/model';
import type { CodeProblem } from '../../kernel/api/user-code';
import { resolvePath, unresolvedText } from '../../base/files/relative-path';
import type { Span } from '../scenario';
import { isCodePath } from './extend';
import type { Files } from './extend';
import { lineStarts } from './lines';
import { includedAt } from './locations';
import type { Report } from './report';
import { abbreviate, valueAt } from './yaml-tree';
import type { Tree } from './yaml-tree';

interface CodeReference {
  readonly written: string;
  readonly span: Span;
}

function referenceAt(root: Tree | undefined, key: string): CodeReference | undefined {
  const tree = valueAt(root, key);
  return tree?.kind === 'scalar' && isCodePath(tree.value) ? { written: tree.value, span: tree.span } : undefined;
}

function pathOf(at: string, { written }: CodeReference): string | undefined {
  return /^\/|[\\:]/.test(written) ? undefined : resolvePath(at, written);
}

/** Returns the paths of the protocol and of the answer that the scenario at `at` names, if they are readable. */
export function codeEntries(root: Tree | undefined, at: string): string[] {
  return ['model', 'answer'].flatMap((key) => {
    const reference = referenceAt(root, key);
    return (reference && pathOf(at, reference)) ?? [];
  });
}

/**
 * Returns the models that a scenario can name: the given ones, and its own protocol if it has one. If that cannot be
 * loaded, reports the reason and returns undefined. `root` is the tree after `extend` is merged.
 */
export function withOwnProtocol(
  root: Tree | undefined,
  models: readonly Model[],
  files: Files | undefined,
  report: Report,
): readonly Model[] | undefined {
  const [model, answer] = [referenceAt(root, 'model'), referenceAt(root, 'answer')];
  const fail = (code: string, { span }: CodeReference, message: string): undefined =>
    void report.error(code, span, message);
  if (model === undefined) {
    if (answer !== undefined && valueAt(root, 'model') !== undefined)
      report.error('no-puzzle', answer.span, '"answer" needs a model that is a file, such as ./list.puzzle.ts');
    return models;
  }
  if (files?.loadProtocol === undefined)
    return fail('not-trusted', model, `${abbreviate(model.written)} is code. It runs only in a folder that you trust`);
  const entries: string[] = [];
  for (const each of answer === undefined ? [model] : [model, answer]) {
    const path = pathOf(files.at, each);
    if (path === undefined) return fail('outside', each, `"${each.written}" ${unresolvedText(each.written)}`);
    if (files.read(path) === undefined) return fail('missing-file', each, `there is no file "${each.written}"`);
    entries.push(path);
  }
  const loaded = files.loadProtocol(model.written, entries, (path) => files.read(path));
  if ('id' in loaded) return [...models, loaded];
  const { file } = loaded.location;
  reportInCode(loaded, files.read(file) ?? '', (file === entries[0] ? model : (answer ?? model)).span, report);
  return undefined;
}

/** Reports a problem at its location in the code. `reference` is the key of the scenario that leads to that file. */
function reportInCode({ message, location }: CodeProblem, text: string, reference: Span, report: Report): void {
  // A key in an extended file has no position in the main text, so the problem goes to `extend`.
  const span = includedAt(report.included, reference.start)?.span ?? reference;
  const lineStart = report.include(location.file, text, span) + (lineStarts(text)[location.line - 1] ?? 0);
  report.error(
    'protocol',
    { start: lineStart + location.column - 1, end: lineStart + location.endColumn - 1 },
    message,
  );
}
