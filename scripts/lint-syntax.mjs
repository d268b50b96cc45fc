// Bans syntax for which oxlint has no rule. oxlint's JS plugins reserve more memory than a small machine has.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { root } from './shell.mjs';

/** Matches the layers whose output is hashed. Keep in sync with .oxlintrc.json. */
const HASHED_LAYERS = /^src\/(base|kernel|trace|models|scenario|formats)\//;
/** Cheap prefilter: only files that match are parsed. */
const PREFILTER = /\benum\b|export\s*(type\s*)?\*|[^/]\*\*|addEventListener|[hH]eader/;
/** Matches the code of a view. The listeners of the excluded files belong to the page, or are removed explicitly. */
const VIEW_CODE =
  /^webview\/(?!player\/|preview\/|shell\/page\/|store\/after-frame|ui\/motion|ui\/change-menu\/change-menu)/;
const GLOBAL_LISTENER = /^((window|document|document\.\w+)\.)?addEventListener$/;
/** The files that may read the fields in which a header states its origin. The second one only writes them to a file. */
const ORIGIN_READERS = /^(test\/|src\/trace\/(origin|lines)\.ts$)/;
const ORIGIN_FIELDS = new Set(['source', 'model', 'seed']);
const HEADER = /(\bheader|Header)!?$/;

/** Returns one `path:line: message` string per finding in the given folders. */
export function syntaxFindings(folders) {
  const paths = folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map(
      (name) => `${folder}/${String(name).replaceAll('\\', '/')}`,
    ),
  );
  return paths
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) => findingsIn(path, readFileSync(join(root, path), 'utf8')));
}

/** Returns the findings in the text of one file. */
export function findingsIn(path, text) {
  if (!PREFILTER.test(text)) return [];
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
  const findings = [];
  const visit = (node) => {
    const message = checkNode(node, path);
    if (message)
      findings.push(`${path}:${file.getLineAndCharacterOfPosition(node.getStart(file)).line + 1}: ${message}`);
    ts.forEachChild(node, visit);
  };
  visit(file);
  return findings;
}

function isUnscopedListener(node) {
  if (!ts.isCallExpression(node) || !GLOBAL_LISTENER.test(node.expression.getText())) return false;
  return !/\b(signal|once)\b/.test(node.arguments[2]?.getText() ?? '');
}

function readsOriginField(node) {
  if (ts.isPropertyAccessExpression(node))
    return ORIGIN_FIELDS.has(node.name.text) && HEADER.test(node.expression.getText());
  if (!ts.isBindingElement(node) || !ORIGIN_FIELDS.has((node.propertyName ?? node.name).getText())) return false;
  // The destructured value is a variable's initializer, a parameter of a declared type, or a field of another pattern.
  const { type, initializer, propertyName } = node.parent.parent;
  return [type, initializer, propertyName].some((each) => each !== undefined && HEADER.test(each.getText()));
}

function checkNode(node, path) {
  if (!ORIGIN_READERS.test(path) && readsOriginField(node))
    return 'Use a function of src/trace/origin.ts, so that all code agrees on where a trace comes from.';
  if (ts.isEnumDeclaration(node))
    return 'Use a union of string literals instead of an enum; it emits no code and is readable in logs.';
  if (ts.isExportDeclaration(node) && !(node.exportClause && ts.isNamedExports(node.exportClause)))
    return 'No barrel files: import from the module that defines the name.';
  if (VIEW_CODE.test(path) && isUnscopedListener(node))
    return 'This listener outlives its view. Use scope.onInput, or pass scope.signal.';
  const isPower =
    node.kind === ts.SyntaxKind.AsteriskAsteriskToken || node.kind === ts.SyntaxKind.AsteriskAsteriskEqualsToken;
  return isPower && HASHED_LAYERS.test(path)
    ? 'The result of ** may differ in the last bit between engines; multiply instead.'
    : undefined;
}
