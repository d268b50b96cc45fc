/** “New Protocol…” and the starters: creates a folder with code, its scenario and the API's type declarations. */
import { Uri, window } from 'vscode';
import { OWN_SERVICES, starterProject } from '../../scenario/starters';
import type { Starter } from '../../scenario/starters';
import { PROTOCOL_NAME_RULE, exampleProject, isProtocolName } from '../../user-code/example';
import { exists } from '../files';
import { freeName } from '../free-name';
import type { Host } from '../host';
import { chooseRoot, createProject, readBundledText } from './project-files';

/** At 1280 pixels, this fits the longest line of a starter and keeps the diagram's toolbar in one row. */
const STARTER_CODE_SHARE = 0.62;

interface NamePrompt {
  readonly title: string;
  readonly prompt: string;
  readonly defaultName: string;
}

/** Resolves to the URI of the scenario, or to undefined if cancelled. `argument` may be the name. */
export async function newProtocol(host: Host, argument: unknown): Promise<Uri | undefined> {
  const prompt = 'Name of the protocol and of its new folder';
  const folder = await chooseFolder(argument, { title: 'New Protocol', prompt, defaultName: 'my-protocol' });
  return folder && createProject(host, folder.root, folder.name, exampleProject(folder.name));
}

/** Like `newProtocol`, but copies a starter. */
export async function copyStarter(host: Host, starter: Starter, argument?: unknown): Promise<Uri | undefined> {
  const prompt = 'Name of the flow and of its new folder';
  const folder = await chooseFolder(argument, { title: OWN_SERVICES, prompt, defaultName: starter.id });
  if (folder === undefined) return undefined;
  const project = await starterProject(starter, folder.name, readBundledText);
  return createProject(host, folder.root, folder.name, { ...project, codeShare: STARTER_CODE_SHARE });
}

/** Resolves to an unused name in a workspace folder. It prompts for the name unless `argument` is a valid one. */
async function chooseFolder(
  argument: unknown,
  { title, prompt, defaultName }: NamePrompt,
): Promise<{ readonly root: Uri; readonly name: string } | undefined> {
  const root = await chooseRoot(defaultName);
  if (root === undefined) return undefined;
  const isTaken = (name: string): Promise<boolean> => exists(Uri.joinPath(root, name));
  const name =
    typeof argument === 'string' && isProtocolName(argument)
      ? await freeName(argument, isTaken)
      : await window.showInputBox({
          title,
          prompt,
          value: await freeName(defaultName, isTaken),
          async validateInput(typed) {
            if (!isProtocolName(typed)) return PROTOCOL_NAME_RULE;
            return (await isTaken(typed)) ? 'A file or folder with this name already exists.' : undefined;
          },
        });
  return name === undefined ? undefined : { root, name };
}
