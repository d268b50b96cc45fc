/** The commands by group. Each loads on demand, because loading all of them takes longer than a short run. */
import type { Command } from './command';
import { withOutFile } from './files/out-file';
import type { CommandGroup } from './output/help';

type LoadCommand = () => Promise<Command>;

const GROUPS: { readonly [title: string]: { readonly [name: string]: LoadCommand } } = {
  'Run a scenario': {
    run: async () => withOutFile((await import('./commands/run')).run, 'format'),
    explain: async () => (await import('./commands/explain')).explain,
    diff: async () => (await import('./commands/diff')).diff,
    export: async () => (await import('./commands/export')).exportPlayer,
  },
  'Test your own design': {
    new: async () => (await import('./commands/new')).newProtocol,
    explore: async () => (await import('./commands/explore')).explore,
    test: async () => (await import('./commands/test')).test,
  },
  'Solve a puzzle': {
    puzzle: async () => (await import('./commands/puzzle')).puzzle,
    judge: async () => (await import('./commands/judge')).judge,
  },
  'Read a recording': {
    convert: async () => withOutFile((await import('./commands/convert')).convert, 'to'),
    check: async () => (await import('./commands/check')).check,
  },
  'Look something up': {
    scenarios: async () => (await import('./commands/scenarios')).scenarios,
    models: async () => (await import('./commands/models')).models,
    notes: async () => (await import('./commands/notes')).notes,
    docs: async () => (await import('./commands/docs')).docs,
    skill: async () => (await import('./commands/skill')).skill,
  },
};

export const COMMANDS: ReadonlyMap<string, LoadCommand> = new Map(
  Object.values(GROUPS).flatMap((group) => Object.entries(group)),
);

export function loadGroups(): Promise<CommandGroup[]> {
  return Promise.all(
    Object.entries(GROUPS).map(async ([title, group]) => ({
      title,
      commands: await Promise.all(Object.values(group).map((load) => load())),
    })),
  );
}
