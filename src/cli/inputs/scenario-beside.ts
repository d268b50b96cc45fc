/** Finds the scenario that the user means by a file of code, or by its folder. */
import { existsSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { SCENARIO_EXTENSION, isScenarioFile, scenarioFileNames } from '../../base/files/scenario-file';
import { isCodePath } from '../../scenario/parse/extend';
import { listText } from '../../trace/labels/wording';
import type { Args } from '../args';
import { isFileError } from '../files/file-error';
import { LOCAL_FILES, findInput, isFolder } from './input';
import type { InputLookup } from './input';
import { namesIn } from '../files/list-folder';
import { joinPath } from '../files/paths';

const MAX_NAMED_SCENARIOS = 5;
/** Ends the error about an input that may be a recording. */
export const CONVERT_HINT = '; to draw a recording, use `faultline convert`';

/** Like `findInput`, but `orders` and `orders/orders.ts` also resolve to `orders/orders.scenario.yaml`. */
export function findScenario(name: string): InputLookup {
  if (isFolder(name)) return scenarioInFolder(name);
  if (!isCodePath(name) || !existsSync(name)) return findInput(name);
  const names = scenarioNamesOf(name);
  const scenario = names.find((each) => existsSync(each));
  if (scenario !== undefined) return findInput(scenario);
  return {
    message: `${name} is code, and has no ${basename(names[0]!)} beside it${choiceText(scenariosIn(dirname(name)))}`,
  };
}

/** Returns whether the input is a folder with scenarios. A folder that also has logs is a recording. */
export async function namesScenarioFolder({ files }: Args): Promise<boolean> {
  if (files.length !== 1 || !isFolder(files[0]!)) return false;
  const { FolderError, logsIn } = await import('../../formats/files/folder');
  try {
    await logsIn(files, LOCAL_FILES);
    return false;
  } catch (error) {
    if (error instanceof FolderError) return scenariosIn(files[0]!).length > 0;
    // Reading the folder reports the cause.
    if (isFileError(error)) return false;
    throw error;
  }
}

/** Counterexamples and saved tests share the folder, but only the main scenario has the name of its code. */
function scenarioInFolder(folder: string): InputLookup {
  const all = scenariosIn(folder);
  const namesOfCode = namesIn(folder).filter(isCodePath).flatMap(scenarioNamesOf);
  const main = all.filter((path) => namesOfCode.includes(basename(path)));
  const candidates = main.length > 0 ? main : all;
  if (candidates.length === 1) return findInput(candidates[0]!);
  if (all.length === 0) return { message: `${folder} is a folder without a *${SCENARIO_EXTENSION}${CONVERT_HINT}` };
  return { message: `${folder} is a folder${choiceText(candidates)}` };
}

function scenarioNamesOf(code: string): readonly string[] {
  return scenarioFileNames(code.replace(/\.\w+$/, ''));
}

function scenariosIn(folder: string): string[] {
  const names = namesIn(folder).filter((name) => isScenarioFile(name));
  return names.sort().map((name) => joinPath(folder, name));
}

function choiceText(scenarios: readonly string[]): string {
  return scenarios.length === 0 ? '' : `; name one of these scenarios: ${listText(scenarios, MAX_NAMED_SCENARIOS)}`;
}
