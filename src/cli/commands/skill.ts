/** `faultline skill`: prints the instructions for AI assistants, or copies them into an assistant's folder of skills. */
import { basename, resolve } from 'node:path';
import { bundledPath } from '../inputs/bundled';
import { NO_FILES } from '../command';
import type { Command } from '../command';
import { EXIT, formatLines } from '../output/io';
import { joinPath } from '../files/paths';
import { readUtf8Sync } from '../files/read-files';
import { writeFiles } from '../files/write-files';

/** A skill's folder must have the skill's name. */
const NAME = 'faultline';

export const skill: Command = {
  name: 'skill',
  usage: 'skill [--out FOLDER]',
  options: [{ name: 'out', value: 'FOLDER', summary: `Write ${NAME}/SKILL.md into this folder of skills.` }],
  files: NO_FILES,
  async run(args, io) {
    const text = readUtf8Sync(bundledPath(`media/skills/${NAME}/SKILL.md`));
    const out = args.value('out');
    if (out === undefined) {
      await io.out(text);
      return EXIT.ok;
    }
    const folder = basename(resolve(out)) === NAME ? out : joinPath(out, NAME);
    const target = joinPath(folder, 'SKILL.md');
    await writeFiles(({ write, createFolder }) => {
      createFolder(folder);
      write(target, text);
    });
    await io.out(formatLines([`Written: ${target}`]));
    return EXIT.ok;
  },
};
