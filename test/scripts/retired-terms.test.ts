// @module-tag slow
/** Some names of the code are not the terms of the UI. This keeps them out of the texts that a user reads. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scripts/shell.mjs';

const NOUN = '(?:stor(?:y|ies)|remarks?|quotations?|lanes?|safeguards?|time tables?)';
/** A word that precedes a noun in a sentence, but precedes no identifier in code. */
const DETERMINER = '(?:the|an?|this|each|one|another|all|its|their|own|\\w+’s|\\d+)';
const RETIRED = new RegExp(
  [
    `(?<![\\w.$-])${DETERMINER} ${NOUN}(?![\\w-])`,
    `[cC]ountText\\([^()]*'(?:\\w+ )?${NOUN}'`,
    '\\bView > Everything\\b|\\*Everything\\*',
  ].join('|'),
  'gi',
);
const RETIRED_LABEL = /['">](?:Story|Everything|Quotations?|Lanes?|The rules)['"<]/g;
const COMMENT = /\/\*[^]*?\*\/|(?<=^|\s)\/\/ .*/g;

const CODE = ['{src,webview}/**/*.ts'];
const TEXTS = ['package.json', 'media/**/*.md', 'media/{api,chapters,scenarios,starters}/**/*.{ts,yaml,mmd}'];

function offenders(patterns: string[], textOf: (source: string) => string): string[] {
  const paths = globSync(patterns, { cwd: root });
  expect(paths).not.toEqual([]);
  return paths.flatMap((path) => {
    const text = textOf(readFileSync(join(root, path), 'utf8'));
    return [...(text.match(RETIRED) ?? []), ...(text.match(RETIRED_LABEL) ?? [])].map((term) => `${path}: ${term}`);
  });
}

test('labels, messages and bundled texts use the terms of the UI', () => {
  expect(
    [...offenders(CODE, (source) => source.replace(COMMENT, '')), ...offenders(TEXTS, (source) => source)],
    'Write key events, inserted note, recorded text, lifeline, remedy in use or time breakdown',
  ).toEqual([]);
});
