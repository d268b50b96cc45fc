/** The entries by which the search for scenarios finds the starters. */
import { OWN_SERVICES, STARTERS } from '../../scenario/starters';
import type { Starter } from '../../scenario/starters';
import type { SearchEntry } from './search-index';

/** Terms for all starters. */
const COMMON_TERMS = [OWN_SERVICES, 'starter', 'свои сервисы', 'мои сервисы'];
const COMMON_RELATED = ['microservices', 'TypeScript', 'duplicates', 'микросервисы', 'дубликаты'];

export function starterEntries<T>(itemOf: (starter: Starter) => T): SearchEntry<T>[] {
  return STARTERS.map((starter) => ({
    item: itemOf(starter),
    title: starter.id,
    names: [...starter.terms, ...COMMON_TERMS].map((name) => ({ name, weight: 1.1 })),
    text: [starter.summary, ...starter.related, ...COMMON_RELATED].join('\n'),
  }));
}
