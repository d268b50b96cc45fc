/** The sample protocols that “Copy and Change” offers. Their files are in samples/own. */
import type { Uri } from 'vscode';
import type { Host } from '../host';
import { chooseRoot, createProject, readBundledText } from './project-files';

export interface Sample {
  /** The name of its files, and of the folder for the copy. */
  readonly id: string;
  readonly title: string;
  readonly summary: string;
}

export const SAMPLES: readonly Sample[] = [
  { id: 'raft', title: 'Raft', summary: 'Leader election and log replication, with three invariants.' },
];

/** Opens the user's copy of a sample, and creates it if necessary. Resolves to its scenario, unless cancelled. */
export async function copySample(host: Host, { id }: Sample): Promise<Uri | undefined> {
  const root = await chooseRoot(id);
  if (root === undefined) return undefined;
  const [code, scenario] = [`${id}.ts`, `${id}.scenario.yaml`];
  const files: Record<string, string> = {};
  for (const name of [code, scenario]) files[name] = await readBundledText(`samples/own/${name}`);
  return createProject(host, root, id, { files, code, scenario });
}
