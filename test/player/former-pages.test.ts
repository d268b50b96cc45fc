// @module-tag slow
/** A link to any page of a chapter in 0.8.0 still opens that run. */
import { expect, test } from 'vitest';
import { pathOf } from '../../src/notes/course/paths';
import { formerPagesOf } from '../../src/player/former-pages';
import { bundledGallery } from '../bundled';
import releasedPaths from '../fixtures/released-paths.json';
import { memoryEnvironment } from './environment';

async function pagesOf(chapter: string) {
  const pages = pathOf(bundledGallery(), chapter).map(({ id, title }) => ({ id, title, html: '', omissions: [] }));
  return { pages, former: await formerPagesOf(chapter, pages, memoryEnvironment(), false) };
}

test.each(Object.entries(releasedPaths))('%s has each released page', async (chapter, released) => {
  const { pages, former } = await pagesOf(chapter);
  const titles = new Map([...pages, ...former.map(({ page }) => page)].map(({ id, title }) => [id, title]));
  for (const id of released)
    expect(titles.get(id), id).toBe(bundledGallery().scenarios.find((each) => each.id === id)!.title);
});

test('a former page leads to the lesson that followed it, or to the end of the chapter', async () => {
  const chapters = await Promise.all(['ch5', 'ch6'].map(pagesOf));
  const next = chapters.flatMap(({ former }) => former.map(({ page, before }) => [page.id, before]));
  expect(next).toContainEqual(['quorum-too-small', 'quorum-majority']);
  expect(next).toContainEqual(['quorum-overlaps', 'read-repair']);
  expect(next).toContainEqual(['stale-map', undefined]);
});
