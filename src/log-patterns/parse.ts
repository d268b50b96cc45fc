/** Parses and validates a pattern file. */
import type { Problem } from '../base/problem';
import { nearest } from '../base/wording/suggest';
import { compileExpression } from '../formats/cluster/rules/expression';
import type { Expression } from '../formats/cluster/rules/expression';
import { INDEX_VARIABLE, PROCESS_GROUP } from '../formats/cluster/rules/patterns';
import type { LogPatterns } from '../formats/cluster/rules/patterns';
import { variablesIn } from '../formats/cluster/rules/template';
import { countLines } from '../formats/io/joined';
import { readShape } from '../scenario/parse/read-shape';
import { createReport } from '../scenario/parse/report';
import type { Report } from '../scenario/parse/report';
import { readYaml, stringOf, valueAt } from '../scenario/parse/yaml-tree';
import type { Tree } from '../scenario/parse/yaml-tree';
import { patternFile } from './shape';

export interface ParsedPatterns {
  /** Undefined if the file has an error. */
  readonly patterns: LogPatterns | undefined;
  readonly problems: readonly Problem[];
}

const START = { start: 0, end: 0 };
const REQUIRED_GROUPS = { time: 'time', process: PROCESS_GROUP };
const NOT_TEMPLATES: ReadonlySet<string> = new Set(['match', 'each', 'examples']);

export function parsePatterns(file: string, source: string): ParsedPatterns {
  const text = source.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
  const report = createReport(text);
  const { root, brokenAt } = readYaml(text, report);
  if (root === undefined && !report.hasErrors) report.error('missing-key', START, 'a pattern file needs "rules"');
  const value = root && readShape(patternFile, root, 'a pattern file', START, { scope: { models: [] }, report });
  const rules = itemsOf(valueAt(root, 'rules'));
  checkRules(rules, text, report);
  checkExpression(valueAt(root, 'detect'), text, report);
  for (const [key, group] of Object.entries(REQUIRED_GROUPS)) {
    const tree = valueAt(root, key);
    if (checkExpression(tree, text, report)?.names.includes(group) === false)
      report.error('expression', tree!.span, `the expression needs the group (?<${group}>…)`);
  }
  if (brokenAt !== undefined) report.discardSemanticProblems(brokenAt);
  const problems = report.problems();
  if (value === undefined || report.hasErrors) return { patterns: undefined, problems };
  const lineOf = (n: number): number => countLines(text.slice(0, rules[n]!.span.start)) + 1;
  return {
    patterns: {
      file,
      ...value,
      rules: value.rules.map(({ examples: _, ...rule }, n) => ({ line: lineOf(n), ...rule })),
    },
    problems,
  };
}

function checkRules(rules: readonly Tree[], text: string, report: Report): void {
  // A template may use a group of another rule: it then has the last value that this node logged.
  const known = new Set([INDEX_VARIABLE]);
  let areGroupsKnown = true;
  for (const rule of rules) {
    const [match, each] = ['match', 'each'].map((key) => checkExpression(valueAt(rule, key), text, report));
    for (const name of [...(match?.names ?? []), ...(each?.names ?? [])]) known.add(name);
    areGroupsKnown &&= match !== undefined;
    for (const example of itemsOf(valueAt(rule, 'examples'))) {
      const line = stringOf(example);
      if (match !== undefined && line !== undefined && match.first(line) === undefined)
        report.warn('example', example.span, 'the pattern does not match this example');
    }
  }
  for (const template of areGroupsKnown ? rules.flatMap(templatesIn) : []) {
    for (const name of variablesIn(stringOf(template) ?? '').filter((each) => !known.has(each))) {
      const similar = nearest(name, [...known]);
      const hint = similar === undefined ? '' : `; did you mean $${similar}?`;
      report.error('unknown-group', template.span, `no expression has the group (?<${name}>…)${hint}`);
    }
  }
}

function checkExpression(tree: Tree | undefined, text: string, report: Report): Expression | undefined {
  const source = stringOf(tree);
  if (source === undefined) return undefined;
  const expression = compileExpression(source);
  if (!('message' in expression)) return expression;
  // The offset applies to the file only if the expression is written there without escapes.
  const { start, end } = tree!.span;
  const at = text.slice(start, end).indexOf(source);
  const span = at < 0 ? { start, end } : { start: Math.min(end - 1, start + at + expression.offset), end };
  report.error('expression', span, expression.message);
  return undefined;
}

function templatesIn(tree: Tree): Tree[] {
  if (tree.kind !== 'map') return [tree];
  return tree.entries.filter(({ key }) => !NOT_TEMPLATES.has(key)).flatMap(({ value }) => templatesIn(value));
}

function itemsOf(tree: Tree | undefined): readonly Tree[] {
  return tree?.kind === 'list' ? tree.items : [];
}
