/** Which scenarios are variants of which original. */
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { linkNoteText } from '../../../src/base/wording/link-note';
import { linkPath } from '../../../src/notes/markdown/markdown-text';
import { findVariants, originalReferenceOf } from '../../../src/notes/user/variants';

const BUNDLED = 'faultline:/scenarios/ch8/reply-lost.scenario.yaml';
const addressOf = (name: string) => `file:///club/${name}.scenario.yaml`;
const noteOn = (href: string) => `  - text: ${JSON.stringify(linkNoteText(`[original](${href})`))}\n`;
const keptFrom = (name: string) => `faultline: 1\nnotes:\n${noteOn(linkPath(`${name}.scenario.yaml`))}`;

function variantsIn(texts: Record<string, string>) {
  const files = Object.entries(texts).map(([name, text]) => ({
    address: addressOf(name),
    reference: originalReferenceOf(text),
  }));
  return findVariants(files, [BUNDLED]);
}

test.each([
  ['a link', keptFrom('../own')],
  ['a link in another case', keptFrom('../OWN')],
  ['a link that a move has broken', keptFrom('own')],
  ['a wrapped link', stringify({ notes: [{ text: linkNoteText('[own](../own.scenario.yaml)') }] }, { lineWidth: 30 })],
  ['the last of two links', `notes:\n${noteOn(BUNDLED)}${noteOn('../own.scenario.yaml')}`],
  ['extend', 'faultline: 1\r\nextend: "../own.scenario.yaml" # the homework\r\n'],
  ['extend in flow style', '{ "faultline": 1, "extend": "../own.scenario.yaml" }'],
  ['extend above a merge conflict', 'extend: ../own.scenario.yaml\n<<<<<<< HEAD\nseed: 1\n=======\n>>>>>>> b\n'],
  ['extend, if the link has an old name', `extend: ../own.scenario.yaml\n${keptFrom('old')}`],
])('a variant names its original with %s', (_, text) => {
  const variants = variantsIn({ own: 'faultline: 1', 'anna/variant': text });
  expect(variants.originalOf(addressOf('anna/variant'))).toBe(addressOf('own'));
});

test('a path in Cyrillic with spaces matches a decomposed file name', () => {
  const name = 'мой запуск'.normalize('NFD');
  expect(variantsIn({ [name]: '', a: keptFrom('мой запуск') }).variantsOf(addressOf(name))).toEqual([addressOf('a')]);
});

test('a comment or a text that mentions an original makes no variant', () => {
  const text = `about: |\n  extend: own\n# extend: own\n#${noteOn('own.scenario.yaml')}`;
  expect(originalReferenceOf(text)).toEqual({});
});

test('extend prefers an adjacent file to the bundled scenario, and a link does not', () => {
  const variants = variantsIn({
    'reply-lost': 'extend: reply-lost',
    extending: 'extend: reply-lost',
    kept: `notes:\n${noteOn(BUNDLED)}`,
  });
  expect(variants.variantsOf(BUNDLED)).toEqual(['kept', 'reply-lost', 'extending'].map(addressOf));
  expect(variants.rootOf(addressOf('extending'))).toBe(BUNDLED);
});

test('each variant follows its own original', () => {
  const variants = variantsIn({ z: keptFrom('a'), b: keptFrom('own'), a: keptFrom('own'), own: '' });
  expect(variants.variantsOf(addressOf('own'))).toEqual(['a', 'z', 'b'].map(addressOf));
  expect(variants.problemOf(addressOf('own'))).toBeUndefined();
});

test('a variant whose original is ambiguous has the reason, and keeps its own variants', () => {
  const variants = variantsIn({ a: keptFrom('own'), b: keptFrom('a'), 'x/own': '', 'y/own': '' });
  expect(variants.problemOf(addressOf('a'))).toBe(
    'its original own is ambiguous: it can be x/own.scenario.yaml or y/own.scenario.yaml',
  );
  expect(variants.rootOf(addressOf('b'))).toBe(addressOf('a'));
});

test('a cycle ends at one of its files', () => {
  const variants = variantsIn({ a: keptFrom('b'), b: keptFrom('a') });
  expect(variants.variantsOf(addressOf('b'))).toEqual([addressOf('a')]);
  expect(variants.problemOf(addressOf('b'))).toBe('its original a is also its variant');
});
