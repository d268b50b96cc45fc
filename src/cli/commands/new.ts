/** `faultline new`: starts a protocol of the user's own, as “New Protocol…” does. */
import { join } from 'node:path';
import { PROTOCOL_NAME_RULE, exampleProject, isProtocolName } from '../../own/example';
import type { Command } from '../command';
import { EXIT, reportError } from '../io';
import { writeProject } from '../project-folder';

export const newProtocol: Command = {
  name: 'new',
  usage: 'new NAME [--out FOLDER]',
  summary: 'Start a protocol of your own in TypeScript: a working example, its scenario and the API’s types.',
  details: ['Existing files are kept. `faultline docs own-protocols` has the tutorial and the API.'],
  options: [{ name: 'out', value: 'FOLDER', summary: 'The folder for the files. Default: NAME.' }],
  files: { min: 1, max: 1, what: 'NAME' },
  run(args, io) {
    const name = args.files[0]!;
    if (!isProtocolName(name)) {
      reportError(io, `the name cannot be "${name}". ${PROTOCOL_NAME_RULE}`);
      return Promise.resolve(EXIT.wrongInput);
    }
    const folder = args.value('out') ?? name;
    const { files, code, scenario } = exampleProject(name);
    const next = `Edit ${join(folder, code)}, and search for a failure with: faultline explore ${join(folder, scenario)}`;
    return writeProject(folder, new Map(Object.entries(files)), { last: next }, io);
  },
};
