/** `faultline new`: starts a protocol of the user's own, or a scenario of a bundled protocol. */
import { STARTERS, STORY_STARTER, findStarter, starterProject } from '../../scenario/starters';
import { PROTOCOL_NAME_RULE, exampleProject, isProtocolName } from '../../user-code/example';
import { bundledPath } from '../inputs/bundled';
import type { Command } from '../command';
import { inputError } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { writeMissingFiles, writeProject } from '../files/project-folder';
import { joinPath } from '../files/paths';
import { readUtf8Sync } from '../files/read-files';
import { newScenario } from './new-scenario';

export const newProtocol: Command = {
  name: 'new',
  usage: 'new NAME [--from STARTER] [--out FOLDER]',
  details: [
    ...[...STARTERS, STORY_STARTER].map(({ id, summary }) => `${id}: ${summary}`),
    'With the id of a bundled scenario or protocol, it writes one scenario file with that setup, and no code.',
    'Existing files are kept. `faultline docs own-protocols` has the tutorial, and `docs reference-api` the API.',
  ],
  options: [
    {
      name: 'from',
      value: 'STARTER',
      summary: 'A starter, a bundled scenario or a protocol. Default: an example of replication.',
    },
    { name: 'out', value: 'FOLDER', summary: 'The folder for the files. Default: NAME.' },
  ],
  files: { min: 1, max: 1, what: 'NAME' },
  async run(args, io) {
    const name = args.files[0]!;
    if (!isProtocolName(name)) return inputError(io, `the name cannot be "${name}". ${PROTOCOL_NAME_RULE}`);
    const folder = args.value('out') ?? name;
    const from = args.value('from');
    if (from === STORY_STARTER.id) return newStory(name, folder, io);
    const starter = findStarter(from);
    if (from !== undefined && starter === undefined) return newScenario(name, from, folder, io);
    const { files, code, scenario } = starter
      ? await starterProject(starter, name, (path) => readUtf8Sync(bundledPath(path)))
      : exampleProject(name);
    const next = `Edit ${joinPath(folder, code)}, and search for a failure with: faultline explore ${joinPath(folder, scenario)} --as-test`;
    return writeProject(folder, new Map(Object.entries(files)), { last: next }, io);
  },
};

function newStory(name: string, folder: string, io: Io): Promise<ExitStatus> {
  const file = `${name}.mmd`;
  const last = `Edit it, and step through it with: faultline export ${joinPath(folder, file)} --out ${name}.html`;
  return writeMissingFiles(folder, new Map([[file, readUtf8Sync(bundledPath(STORY_STARTER.path))]]), { last }, io);
}
