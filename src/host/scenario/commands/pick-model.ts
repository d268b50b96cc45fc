/** A quick pick of protocols, grouped by chapter. A search finds them by name, and by the topics of their scenarios. */
import { QuickPickItemKind } from 'vscode';
import type { QuickPickItem } from 'vscode';
import type { Model } from '../../../kernel/api/model';
import { MODELS, findModel } from '../../../models/registry';
import { chaptersOf } from '../../../notes/chapters';
import { createScenarioSearch, noScenarioText } from '../../../notes/search/scenarios';
import type { Host } from '../../host';
import { showSearchPick } from '../../search-pick';

type Choice = QuickPickItem & { readonly model?: Model };

/** Returns the model whose id is `argument`, or else prompts for one. */
export async function pickModel(host: Host, argument: unknown, placeHolder: string): Promise<Model | undefined> {
  const named = typeof argument === 'string' ? findModel(argument) : undefined;
  if (named) return named;
  const gallery = await host.gallery();
  const chapters = chaptersOf(gallery);
  const ids = [...new Set([...chapters.map(({ id }) => id), ...MODELS.map(({ chapter }) => chapter)])];
  const choices = ids.flatMap((id): Choice[] => {
    const models = MODELS.filter(({ chapter }) => chapter === id);
    if (models.length === 0) return [];
    const chapter = chapters.find((each) => each.id === id);
    const label = !chapter ? id : chapter.topic === '' ? chapter.title : `${chapter.title} · ${chapter.topic}`;
    return [{ label, kind: QuickPickItemKind.Separator }, ...models.map(choiceOf)];
  });
  const entries = MODELS.map((model) => ({
    item: { model: model.id },
    title: model.title,
    names: [model.id, model.title].map((name) => ({ name, weight: 1.1 })),
    text: model.summary,
  }));
  const searchScenarios = createScenarioSearch(gallery, entries);
  const search = (query: string): Choice[] => {
    const found = [...new Set(searchScenarios(query).flatMap(({ model }) => findModel(model) ?? []))];
    return found.length > 0 ? found.map(choiceOf) : [{ label: noScenarioText(query), alwaysShow: true }];
  };
  return showSearchPick(placeHolder, Promise.resolve({ all: choices, search }), ({ model }) => model);
}

function choiceOf(model: Model): Choice {
  return { label: model.title, description: model.id, detail: model.summary, alwaysShow: true, model };
}
