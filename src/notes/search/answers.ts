/** The sections of the chapter notes that “Open Scenario…” lists among its scenarios. */
import type { Gallery, GalleryScenario } from '../course/gallery';
import type { NoteSection } from './note-sections';
import type { NoteHit } from './notes';
import { asksToWeigh, contentStems } from './vocabulary';

export interface Answer {
  readonly section: NoteSection;
  readonly firstSentence: string;
  /** The run beside which the section opens. Undefined if its page has none. */
  readonly scenario: GalleryScenario | undefined;
}

/** A picker shows about twelve rows, and a section takes two. */
const LEADING = { scenarios: 3, answers: 3 } as const;
const MAX_ANSWERS = 8;

/** Returns the answers among the ranked hits. A page's title section is omitted if a section has its heading. */
export function answersOf(gallery: Gallery, hits: readonly Omit<NoteHit, 'excerpt'>[]): Answer[] {
  const sections = hits.flatMap(({ section, hasSubject }) => (hasSubject ? section : []));
  const isRepeated = ({ see, title }: NoteSection): boolean =>
    sections.some((other) => other.title === title && other.see.startsWith(`${see}#`));
  return sections
    .filter((section) => section.text !== '' && !isRepeated(section))
    .slice(0, MAX_ANSWERS)
    .map((section) => ({
      section,
      firstSentence: /^.*?[.?!](?= [\p{Lu}“]|$)/u.exec(section.text)?.[0] ?? section.text,
      scenario: scenarioOfSection(gallery, section.see),
    }));
}

/**
 * Merges two rankings, so that the best rows of both are in view. A section is first if the query asks for a difference or
 * a cost, which no single run shows, or if its heading has more words of the query than the names of the best scenario.
 */
export function mergeAnswers<T>(
  query: string,
  scenarios: readonly T[],
  answers: readonly Answer[],
  namesOf: (scenario: T) => string,
): (T | Answer)[] {
  const words = new Set(contentStems(query));
  const sharedWords = (text: string): number => new Set(contentStems(text).filter((stem) => words.has(stem))).size;
  const names = scenarios[0] === undefined ? '' : namesOf(scenarios[0]);
  const isTerm = names.toLowerCase().includes(query.trim().toLowerCase());
  const toBeat = asksToWeigh(query) && !isTerm ? -1 : sharedWords(names);
  const first = answers
    .slice(0, LEADING.answers)
    .filter(({ section }) => sharedWords(section.title) > toBeat)
    .sort((one, other) => sharedWords(other.section.title) - sharedWords(one.section.title));
  const others = answers.filter((answer) => answer !== first[0]);
  const inView = LEADING.answers - Math.min(first.length, 1);
  return [
    ...first.slice(0, 1),
    ...scenarios.slice(0, LEADING.scenarios),
    ...others.slice(0, inView),
    ...scenarios.slice(LEADING.scenarios),
    ...others.slice(inView),
  ];
}

/** A section without a scenario takes the first one of its page. */
function scenarioOfSection({ notes, scenarios }: Gallery, see: string): GalleryScenario | undefined {
  const [page, anchor] = see.split('#');
  const note = notes.find((each) => each.page === page);
  const id = note?.sections.find((section) => section.anchor === anchor)?.scenarios[0] ?? note?.scenarios[0];
  return scenarios.find((scenario) => scenario.id === id);
}
