/** “New Scenario…” and “Edit a Copy”: copy a starter, open a Mermaid diagram, or start from the setup of a bundled scenario. */
import { WorkspaceEdit, window, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { MODELS } from '../../../models/registry';
import type { GalleryScenario } from '../../../notes/course/gallery';
import { findTemplateSource, sourceOfModel, sourceOfScenario } from '../../../notes/course/template-source';
import type { TemplateSource } from '../../../notes/course/template-source';
import type { SearchEntry } from '../../../notes/search/search-index';
import { openDraft } from '../../../scenario/edit/draft';
import { newScenarioText } from '../../../scenario/language/template';
import { STORY_STARTER, findStarter } from '../../../scenario/starters';
import type { Starter } from '../../../scenario/starters';
import { copyStarter } from '../../code/new-project';
import { loadScenarioFiles } from '../../code/protocol-files';
import { createScenario } from '../../documents/create-scenario';
import { currentText } from '../../documents/extended-files';
import { readText } from '../../files';
import { uriOf } from '../../gallery';
import type { Host } from '../../host';
import { closeSource, openSource } from '../../open';
import { showSearchPick } from '../../search-pick';
import type { SearchChoices } from '../../search-pick';
import { isBlankScenario } from '../open/open-scenario';
import { drawStory, openMermaid } from './open-mermaid';
import { modelChoices } from './pick-model';
import type { ModelChoice } from './pick-model';
import { STARTER_ENTRIES } from './starter-choices';
import { encodingObstacle } from '../../documents/encoding-guard';

type Choice = ModelChoice & {
  readonly starter?: Starter;
  readonly scenario?: GalleryScenario;
  /** The search text that found this choice. */
  readonly query?: string;
};

const MERMAID: Choice = {
  label: 'Step through my Mermaid diagram',
  detail: 'Opens a sequence diagram from a file, or one that you paste.',
  alwaysShow: true,
};
const MERMAID_ENTRY: SearchEntry<Choice> = {
  item: MERMAID,
  title: MERMAID.label,
  names: ['Mermaid', 'sequence diagram', 'диаграмма последовательности'].map((name) => ({ name, weight: 1.1 })),
  text: '',
};
const STORY: Choice = {
  label: STORY_STARTER.title,
  description: 'starter in Mermaid',
  detail: STORY_STARTER.summary,
  alwaysShow: true,
};
const STORY_ENTRY: SearchEntry<Choice> = {
  item: STORY,
  title: STORY.label,
  names: STORY_STARTER.terms.map((name) => ({ name, weight: 1.1 })),
  text: '',
};
const DIAGRAMS: readonly Choice[] = [STORY, MERMAID];

/**
 * Resolves to the URI of the opened file, or to undefined if cancelled. `argument` may be the id of a starter, a model
 * or a bundled scenario.
 */
export async function newScenario(host: Host, argument: unknown): Promise<Uri | undefined> {
  if (argument === STORY_STARTER.id) return drawStory(host);
  const starter = findStarter(argument);
  if (starter) return copyStarter(host, starter, starter.id);
  const named = typeof argument === 'string' ? findTemplateSource(await host.gallery(), argument) : undefined;
  if (named) return createFrom(host, named);
  const placeholder = 'Select a starter or a protocol, or search for a subject such as “write skew”';
  const chosen = await pickStart(host, placeholder, [...STARTER_ENTRIES, STORY_ENTRY, MERMAID_ENTRY]);
  if (chosen?.starter) return copyStarter(host, chosen.starter);
  if (chosen === STORY) return drawStory(host);
  if (chosen === MERMAID) return openMermaid(host);
  const source = await sourceOf(host, chosen);
  return source && createFrom(host, source, chosen?.query);
}

function pickStart(host: Host, placeholder: string, leading: SearchEntry<Choice>[]): Promise<Choice | undefined> {
  return showSearchPick<Choice, Choice>(
    placeholder,
    host.gallery().then((gallery) => withQueries(modelChoices(gallery, leading, scenarioChoice))),
    (choice) => (choice.model || choice.scenario || choice.starter || DIAGRAMS.includes(choice) ? choice : undefined),
  );
}

function withQueries({ all, search }: SearchChoices<Choice>): SearchChoices<Choice> {
  return {
    all,
    search: (query) => search(query).map((choice) => (DIAGRAMS.includes(choice) ? choice : { ...choice, query })),
  };
}

function scenarioChoice(scenario: GalleryScenario): Choice {
  return { label: scenario.title, description: scenario.model, detail: scenario.about, alwaysShow: true, scenario };
}

async function sourceOf(host: Host, choice: Choice | undefined): Promise<TemplateSource | undefined> {
  if (choice?.scenario) return sourceOfScenario(choice.scenario);
  return choice?.model && sourceOfModel(await host.gallery(), choice.model.id);
}

async function createFrom(host: Host, source: TemplateSource, query?: string): Promise<Uri | undefined> {
  const text = await templateOf(source, query);
  return createScenario(host, { name: `${source.name}.scenario.yaml`, text: () => text, showsText: true });
}

/** “Edit a Copy”: writes the setup of a bundled scenario as one file. Resolves to its URI, or to undefined if cancelled. */
export async function copySetup(host: Host, scenario: GalleryScenario): Promise<Uri | undefined> {
  const copy = await createFrom(host, sourceOfScenario(scenario));
  // The copy replaces the read-only text. The original's diagram stays, because it may have a what-if.
  if (copy !== undefined) await closeSource(uriOf(scenario));
  return copy;
}

async function templateOf(source: TemplateSource, query?: string): Promise<string> {
  const { scenario } = source;
  const uri = uriOf(scenario);
  const text = await readText(uri);
  const loaded = await loadScenarioFiles(uri, text, currentText);
  const opened = openDraft(text, MODELS, loaded?.files);
  if (!opened.ok) throw new Error(`${scenario.path} cannot be read: ${opened.message}`);
  return newScenarioText(opened.draft, source, query);
}

/** Fills an empty scenario with the template of a chosen protocol or bundled scenario, and shows its source. */
export async function insertTemplate(host: Host, uri: Uri): Promise<void> {
  const chosen = await pickStart(host, 'Select the protocol of this scenario', [STORY_ENTRY]);
  if (chosen === STORY) return void (await drawStory(host));
  const source = await sourceOf(host, chosen);
  if (source === undefined) return;
  const template = await templateOf(source, chosen?.query);
  const document = await workspace.openTextDocument(uri);
  if (!isBlankScenario(document.getText())) return;
  const obstacle = await encodingObstacle(document, template);
  if (obstacle !== undefined) return void window.showWarningMessage(`The scenario was not changed: ${obstacle}.`);
  const edit = new WorkspaceEdit();
  const separator = document.lineAt(document.lineCount - 1).text === '' ? '' : '\n';
  edit.insert(uri, document.positionAt(Infinity), separator + template);
  await workspace.applyEdit(edit);
  await openSource(uri);
}
