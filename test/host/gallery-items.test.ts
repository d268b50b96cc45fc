/** The row that the *Chapters* view selects for an open scenario. */
import { expect, test, vi } from 'vitest';
import { rootItems, rowOf } from '../../src/host/gallery-items';
import { bundledGallery } from '../bundled';

vi.mock('../../src/host/bundled-files', () => ({ bundledUri: () => ({ with: () => ({}) }) }));
vi.mock('../../src/host/gallery', () => ({ GLOSSARY_PATH: '', uriOf: () => ({}) }));

test.each([
  ['commit-all-yes', undefined, 'ch9'],
  ['commit-all-yes', 'ch5', 'ch9'],
  ['commit-all-yes', 'ch7', 'ch7'],
  ['commit-heuristic', undefined, 'ch7'],
  ['cap-refuse', undefined, 'ch1-4'],
])('%s, for a reader of %s, is selected in %s', (id, followed, listedIn) => {
  expect(rowOf(rootItems(bundledGallery(), []), id, followed)).toMatchObject({ listedIn });
});
