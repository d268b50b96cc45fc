/** Each bundled model and each checker names its failures and its sections. */
import { expect, test } from 'vitest';
import { FAILURE_WORDS } from '../../src/scenario/run/failure-words';
import { MODELS } from '../../src/models/registry';
import { inlineText } from '../../src/notes/markdown/inline';
import { readPage } from '../../src/notes/markdown/pages';
import { leadOf } from '../../src/rpc/note-section';
import { faultKeys } from '../../src/scenario/fault-keys';
import { MAX_RESULT_CHARS, resultOf } from '../../src/trace/sentence';
import { FAULT_SECTIONS } from '../../src/why/run-sections';
import { bundledFiles, bundledGallery } from '../bundled';
import { sharedParse } from '../bundled-runs';

const LESSON_DETAIL = /\bscenarios?\b|\b(?:alice|bob|anna|ben|shop|ledger)\b/;

/** Returns the first paragraph of a section, or '' if the link is broken. */
function leadText(see = ''): string {
  const [page = '', anchor] = see.split('#');
  const file = bundledFiles('.md').find(({ path }) => path === `media/notes/${page}.md`);
  const { blocks } = readPage(page, file?.text ?? '');
  const at = blocks.findIndex((block) => block.kind === 'heading' && block.anchor === (anchor ?? block.anchor));
  const [lead] = at < 0 ? [] : leadOf(blocks.slice(at));
  return lead?.kind === 'paragraph' ? inlineText(lead.inline) : '';
}

test('each failure has a short name that is no identifier', () => {
  for (const each of [...MODELS.flatMap(({ invariants }) => invariants), ...Object.values(FAILURE_WORDS)]) {
    expect(each.failure, JSON.stringify(each)).toMatch(/^[a-z][^“_]+[^.]$/);
    expect(each.failure!.length, each.failure).toBeLessThanOrEqual(MAX_RESULT_CHARS);
  }
});

test('each section that a run can select exists, and begins without the details of a lesson', { tags: 'slow' }, () => {
  const sources = [
    ...MODELS.flatMap((model) => [model, ...model.invariants, ...(model.designChoices ?? [])]),
    ...Object.values(FAILURE_WORDS),
  ];
  expect(sources.filter(({ see }) => see === undefined)).toEqual([]);
  const sees = [...new Set([...sources.map(({ see }) => see), ...Object.values(FAULT_SECTIONS)])];
  const leads = sees.map((see) => ({ see, lead: leadText(see) }));
  expect(leads.filter(({ lead }) => lead === '' || LESSON_DETAIL.test(lead))).toEqual([]);
});

test('each bundled verdict has a label, and the gallery knows each bundled fault', { tags: 'slow' }, () => {
  for (const { path, text, files } of bundledFiles('.scenario.yaml')) {
    const { world, verdict, expect: expected } = sharedParse(text, files).scenario!;
    expect(bundledGallery().scenarios.find((each) => each.path === path)!.faults, path).toEqual(
      faultKeys(world.faults),
    );
    const isAtViolation = verdict?.at
      ? verdict.at.kind === 'violation'
      : expected.some(({ kind }) => kind === 'violated');
    expect(verdict === undefined || isAtViolation || resultOf(verdict) !== '', `${path} needs a result`).toBe(true);
  }
});
