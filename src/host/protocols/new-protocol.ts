/** “New Protocol…”: creates a folder with a working example, its scenario and the API's type declarations. */
import { Uri, window } from 'vscode';
import { exists } from '../files';
import { freeName } from '../free-name';
import type { Host } from '../host';
import { exampleFiles } from './example';
import { API_FILE } from '../code/project-names';
import { chooseRoot, createProject } from '../code/project-files';

const DEFAULT_NAME = 'my-protocol';
const NAME = /^[a-z\d][\w-]{0,59}$/i;

/** Resolves to the URI of the scenario, or to undefined if cancelled. `argument` may be the name. */
export async function newProtocol(host: Host, argument: unknown): Promise<Uri | undefined> {
  const root = await chooseRoot(DEFAULT_NAME);
  if (root === undefined) return undefined;
  const isTaken = (name: string): Promise<boolean> => exists(Uri.joinPath(root, name));
  const name =
    typeof argument === 'string' && isValid(argument)
      ? await freeName(argument, isTaken)
      : await window.showInputBox({
          title: 'New Protocol',
          prompt: 'Name of the protocol and of its new folder',
          value: await freeName(DEFAULT_NAME, isTaken),
          async validateInput(typed) {
            if (!isValid(typed)) return 'Use letters, digits, “-” and “_”. The name “faultline” is reserved.';
            return (await isTaken(typed)) ? 'A file or folder with this name already exists.' : undefined;
          },
        });
  if (name === undefined) return undefined;
  const [code, scenario] = [`${name}.ts`, `${name}.scenario.yaml`];
  const example = exampleFiles(code);
  return createProject(host, root, name, {
    files: { [code]: example.code, [scenario]: example.scenario },
    code,
    scenario,
  });
}

function isValid(name: string): boolean {
  return NAME.test(name) && `${name.toLowerCase()}.d.ts` !== API_FILE;
}
