/** The sections of the chapter notes among the results of “Open Scenario…”. */
import { expect, test } from 'vitest';
import { answersOf, mergeAnswers } from '../../src/notes/search/answers';
import { searchableSections } from '../../src/notes/search/note-sections';
import { createNoteSearch } from '../../src/notes/search/notes';
import { createScenarioSearch } from '../../src/notes/search/scenarios';
import { bundledFiles, bundledGallery } from '../bundled';
import { sampleOf } from '../sampling';

const gallery = bundledGallery();
const texts = new Map(bundledFiles('.md').map(({ path, text }) => [path, text]));
const sections = gallery.notes.flatMap(({ page, path }) => searchableSections(page, texts.get(path)!));
const [searchSections, searchScenarios] = [createNoteSearch(sections, gallery), createScenarioSearch(gallery)];

function rowsOf(query: string): string[] {
  const answers = answersOf(gallery, searchSections(query));
  const rows = mergeAnswers(query, searchScenarios(query), answers, ({ title, topics }) =>
    [title, ...topics].join(' '),
  );
  return rows.map((row) => ('section' in row ? `§ ${row.section.title}` : row.id));
}

test.for([
  ['difference between linearizability and serializability', '§ Linearizability versus serializability'],
  ['What does linearizability cost?', '§ The cost of linearizability'],
  ['2PC vs Raft: what is the difference?', '§ Atomic commit versus consensus'],
  ['How is a lease different from a lock?', '§ Leases'],
  ['чем lease отличается от lock?', '§ Leases'],
  ['How much does synchronous replication cost?', '§ Synchronous and asynchronous replication'],
  ['What do I pay for a sloppy quorum?', '§ Sloppy quorums and hinted handoff'],
])('the section on a difference or a cost is first: %s', ([query, first]) => {
  expect(rowsOf(query!)[0]).toBe(first);
});

test.for(['What are the downsides of LSM trees compared to B-trees?', 'LSM trees', 'GraphQL versus REST'])(
  'a subject that the notes lack has no section: %s',
  (query) => expect(rowsOf(query).filter((row) => row.startsWith('§'))).toEqual([]),
);

test('the term of a scenario still finds its scenario first, and a section in view', { tags: 'slow' }, () => {
  for (const { term } of sampleOf(gallery.topics)) expect(rowsOf(term)[0], term).toBe(searchScenarios(term)[0]?.id);
  expect(rowsOf('write skew').slice(0, 6)).toContain('§ Write skew');
});

test('each section has a whole first sentence, and the run of its own link or of its page', () => {
  for (const { section, firstSentence, scenario } of sections.flatMap((each) =>
    answersOf(gallery, [{ section: each, hasSubject: true }]),
  )) {
    const { scenarios, sections: ofPage } = gallery.notes.find(({ page }) => page === section.see.split('#')[0])!;
    expect(section.text.startsWith(firstSentence), section.see).toBe(true);
    if (scenarios.length > 0)
      expect([...scenarios, ...ofPage.flatMap((each) => each.scenarios)]).toContain(scenario!.id);
  }
});
