/** A quick pick of protocols, grouped by chapter. A search finds them by name, and by the topics of their scenarios. */
import { QuickPickItemKind } from 'vscode';
import type { QuickPickItem } from 'vscode';
import type { Model } from '../../../kernel/api/model';
import { MODELS, findModel } from '../../../models/registry';
import { chapterLabel, chaptersOf } from '../../../notes/course/chapters';
import type { Gallery, GalleryScenario } from '../../../notes/course/gallery';
import { createScenarioSearch, noScenarioText } from '../../../notes/search/scenarios';
import type { SearchEntry } from '../../../notes/search/search-index';
import type { Host } from '../../host';
import { showSearchPick } from '../../search-pick';
import type { SearchChoices } from '../../search-pick';
import { bookEdition } from '../../settings';

export type ModelChoice = QuickPickItem & { readonly model?: Model };

/** Returns the model whose id is `argument`, or else prompts for one. */
export async function pickModel(host: Host, argument: unknown, placeHolder: string): Promise<Model | undefined> {
  const named = typeof argument === 'string' ? findModel(argument) : undefined;
  return named ?? showSearchPick(placeHolder, host.gallery().then(modelChoices), ({ model }) => model);
}

/**
 * Lists and searches the protocols. The items of `leading` precede them. Without `scenarioChoice`, a matching scenario
 * is listed as its protocol.
 */
export function modelChoices<T extends QuickPickItem = never>(
  gallery: Gallery,
  leading: readonly SearchEntry<T>[] = [],
  scenarioChoice?: (scenario: GalleryScenario) => T,
): SearchChoices<T | ModelChoice> {
  const choiceById = new Map(MODELS.map((model) => [model.id, choiceOf(model)]));
  const entries = MODELS.map((model) => ({
    item: choiceById.get(model.id)!,
    title: model.title,
    names: [model.id, model.title].map((name) => ({ name, weight: 1.1 })),
    text: model.summary,
  }));
  const searchScenarios = createScenarioSearch<T | ModelChoice>(gallery, [...leading, ...entries], bookEdition());
  return {
    all: [...leading.map(({ item }) => item), ...byChapter(gallery)],
    search(query) {
      const matches = searchScenarios(query).flatMap((each) =>
        'label' in each ? [each] : (scenarioChoice?.(each) ?? choiceById.get(each.model) ?? []),
      );
      const found = [...withLabelPrefix<T | ModelChoice>([...leading, ...entries], query), ...matches];
      return found.length > 0 ? [...new Set(found)] : [{ label: noScenarioText(query), alwaysShow: true }];
    },
  };
}

/** The search ignores common words such as “my”, so it misses the start of a label. One word is a topic instead. */
function withLabelPrefix<T extends QuickPickItem>(entries: readonly SearchEntry<T>[], query: string): T[] {
  const prefix = query.trimStart().toLowerCase();
  if (!prefix.includes(' ')) return [];
  return entries.map(({ item }) => item).filter(({ label }) => label.toLowerCase().startsWith(prefix));
}

function byChapter(gallery: Gallery): ModelChoice[] {
  const chapters = chaptersOf(gallery);
  const ids = [...new Set([...chapters.map(({ id }) => id), ...MODELS.map(({ chapter }) => chapter)])];
  return ids.flatMap((id): ModelChoice[] => {
    const models = MODELS.filter(({ chapter }) => chapter === id);
    if (models.length === 0) return [];
    const label = chapterLabel(id, bookEdition());
    return [{ label, kind: QuickPickItemKind.Separator }, ...models.map(choiceOf)];
  });
}

function choiceOf(model: Model): ModelChoice {
  return { label: model.title, description: model.id, detail: model.summary, alwaysShow: true, model };
}
