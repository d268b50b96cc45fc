/** `faultline skill`: prints the instructions for AI assistants, or copies them into an assistant's folder of skills. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { bundledPath } from '../bundled';
import { NO_FILES } from '../command';
import type { Command } from '../command';
import { EXIT } from '../io';
import { statusAfterWrite, tryWrite } from './explore-output';

/** A skill's folder must have the skill's name. */
const NAME = 'faultline';

export const skill: Command = {
  name: 'skill',
  usage: 'skill [--out FOLDER]',
  summary: 'Print the skill that teaches an AI assistant these commands, or copy it.',
  options: [{ name: 'out', value: 'FOLDER', summary: `Write ${NAME}/SKILL.md into this folder of skills.` }],
  files: NO_FILES,
  async run(args, io) {
    const text = readFileSync(bundledPath(`media/skills/${NAME}/SKILL.md`), 'utf8');
    const out = args.value('out');
    if (out === undefined) {
      await io.out(text);
      return EXIT.ok;
    }
    const folder = basename(resolve(out)) === NAME ? out : join(out, NAME);
    const target = join(folder, 'SKILL.md');
    const result = tryWrite(target, () => {
      mkdirSync(folder, { recursive: true });
      writeFileSync(target, text);
    });
    if (result.error === undefined) await io.out(`Written: ${target}\n`);
    return statusAfterWrite(io, result, EXIT.ok);
  },
};
