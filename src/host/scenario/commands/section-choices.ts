/** The rows of “Open Scenario…” for the sections of the chapter notes. */
import type { QuickPickItem } from 'vscode';
import { GLOSSARY_PAGE } from '../../../notes/markdown/anchors';
import { answersOf, mergeAnswers } from '../../../notes/search/answers';
import type { Answer } from '../../../notes/search/answers';
import { bundledUri } from '../../bundled-files';
import { uriOf } from '../../gallery';
import type { Host } from '../../host';
import type { ListedFile } from '../../listed-file';
import { loadBundledSearch } from '../../bundled-search';

type Row = QuickPickItem & { readonly file?: ListedFile };

/** Adds the sections that a query finds to the rows of its scenarios. */
export type SectionMerger = (query: string, rows: readonly Row[]) => Row[];

export async function loadSectionMerger(host: Host): Promise<SectionMerger> {
  const [gallery, search] = await Promise.all([host.gallery(), loadBundledSearch(host)]);
  return (query, rows) => {
    const hits = search(query).filter(({ section }) => !section.see.startsWith(GLOSSARY_PAGE));
    const namesOf = ({ label, description = '' }: Row): string => `${label} ${description}`;
    const merged = mergeAnswers(query, rows, answersOf(gallery, hits), namesOf);
    return merged.map((row) => ('section' in row ? sectionRow(row) : row));
  };
}

function sectionRow({ section: { see, title, of }, firstSentence, scenario }: Answer): Row {
  const page = bundledUri(`notes/${see.split('#')[0]!}.md`);
  return {
    label: `$(book) ${title}`,
    description: of === title ? 'chapter note' : `chapter note: ${of}`,
    detail: firstSentence,
    alwaysShow: true,
    file: { ...(scenario ? { uri: uriOf(scenario), kind: 'scenario' } : { uri: page, kind: 'note' }), see },
  };
}
