/** “New Scenario…”: creates a commented and runnable scenario for a chosen protocol. */
import { WorkspaceEdit, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { MODELS } from '../../../models/registry';
import { newScenarioText } from '../../../scenario/language/template';
import { createScenario } from '../../documents/create-scenario';
import type { Host } from '../../host';
import { openSource } from '../../open';
import { isBlankScenario } from '../open/open-scenario';
import { pickModel } from './pick-model';

/** Resolves to the URI of the new file, or to undefined if cancelled. `argument` may be a model id. */
export async function newScenario(host: Host, argument: unknown): Promise<Uri | undefined> {
  const model = await pickModel(host, argument, 'Select the protocol of the new scenario');
  if (!model) return undefined;
  const text = newScenarioText(model, MODELS);
  return createScenario(host, { name: `${model.id}.scenario.yaml`, text: () => text, showsText: true });
}

/** Fills an empty scenario with the template of a chosen protocol, and shows its source. */
export async function insertTemplate(host: Host, uri: Uri): Promise<void> {
  const model = await pickModel(host, undefined, 'Select the protocol of this scenario');
  const document = await workspace.openTextDocument(uri);
  if (!model || !isBlankScenario(document.getText())) return;
  const edit = new WorkspaceEdit();
  const separator = document.lineAt(document.lineCount - 1).text === '' ? '' : '\n';
  edit.insert(uri, document.positionAt(Infinity), separator + newScenarioText(model, MODELS));
  await workspace.applyEdit(edit);
  await openSource(uri);
}
