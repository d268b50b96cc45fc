/** Counts the distinctive words that a text shares with a scenario: those that few other scenarios use. */
import { memoize } from '../../base/structures/memoize';
import type { Gallery, GalleryScenario } from '../course/gallery';
import { isStopWord } from '../search/words';
import { foldedText } from './name-filter';
import type { StudyBlock } from './study-blocks';

type SharedWordCounter = (blocks: readonly StudyBlock[]) => number;

const WORD = /[a-zа-я]{4,}/g;
/** A prefix replaces the stemmer, which is too slow for whole sections. */
const PREFIX_CHARS = 5;
const ENDING = /(?<=...)(?:ing|e[sd]?|s)$/;
const MAX_SHARE_OF_SCENARIOS = 0.1;
/** Only the start of a text is compared, so that length alone does not win. */
const COMPARED_CHARS = 800;

const frequenciesOf = memoize(({ scenarios }: Gallery): ReadonlyMap<string, number> => {
  const frequencies = new Map<string, number>();
  for (const { title, about } of scenarios)
    for (const prefix of prefixesOf(`${title} ${about}`)) frequencies.set(prefix, (frequencies.get(prefix) ?? 0) + 1);
  return frequencies;
}, 1);

export function sharedWordCounter(gallery: Gallery, scenario: GalleryScenario): SharedWordCounter {
  let distinctive: readonly string[] | undefined;
  return (blocks) => {
    distinctive ??= distinctivePrefixesOf(gallery, scenario);
    const text = blocks.map((block) => block.text).join(' ');
    const prefixes = prefixesOf(text.slice(0, COMPARED_CHARS));
    return distinctive.filter((prefix) => prefixes.has(prefix)).length;
  };
}

/** The words of a scenario are in its title, its `about` and the names of its topics, which include Russian names. */
function distinctivePrefixesOf(gallery: Gallery, { title, about, topics }: GalleryScenario): string[] {
  const aliases = gallery.topics.filter(({ term }) => topics.includes(term)).flatMap((topic) => topic.aliases);
  const maxFrequency = gallery.scenarios.length * MAX_SHARE_OF_SCENARIOS;
  return [...prefixesOf([title, about, ...topics, ...aliases].join(' '))].filter(
    (prefix) => (frequenciesOf(gallery).get(prefix) ?? 0) <= maxFrequency,
  );
}

function prefixesOf(text: string): Set<string> {
  const words = (foldedText(text).match(WORD) ?? []).filter((word) => !isStopWord(word));
  return new Set(words.map((word) => word.replace(ENDING, '').slice(0, PREFIX_CHARS)));
}
