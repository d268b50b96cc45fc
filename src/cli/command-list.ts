/** The commands by group. Each loads on demand, because loading all of them takes longer than a short run. */
import type { Command, CommandGroups, ListedCommand } from './command';

export const COMMAND_GROUPS: CommandGroups = {
  'Run a scenario': {
    run: {
      summary: 'Run scenarios. Print what happened, or how often each expectation was met.',
      load: async () => withOutFile((await import('./commands/run')).run, 'format'),
    },
    explain: {
      summary: 'Explain why a scenario fails and what prevents it, or what failed in a recorded trace.',
      load: async () => (await import('./commands/explain')).explain,
    },
    diff: {
      summary: 'Compare two runs: where they start to differ, and what only one of them has.',
      load: async () => (await import('./commands/diff')).diff,
    },
    export: {
      summary: 'Write an offline HTML file that steps through runs, to present or to hand out.',
      load: async () => (await import('./commands/export')).exportPlayer,
    },
  },
  'Test your own design': {
    new: {
      summary: 'Model your own services or protocol in TypeScript: an example, its scenario and the API’s types.',
      load: async () => (await import('./commands/new')).newProtocol,
    },
    explore: {
      summary: 'Search for faults that violate an invariant or an expectation, and write them as a scenario.',
      load: async () => (await import('./commands/explore')).explore,
    },
    test: {
      summary: 'Run scenarios as tests. Each expectation is a test case.',
      load: async () => (await import('./commands/test')).test,
    },
  },
  'Solve a puzzle': {
    puzzle: {
      summary: 'List the puzzles, or copy one into a folder to solve it.',
      load: async () => (await import('./commands/puzzle')).puzzle,
    },
    judge: {
      summary: 'Check an answer to a puzzle, and print the smallest failure.',
      load: async () => (await import('./commands/judge')).judge,
    },
  },
  'Read a recording': {
    convert: {
      summary: 'Convert a recorded trace to another format.',
      load: async () => withOutFile((await import('./commands/convert')).convert, 'to'),
    },
    check: {
      summary: 'Check whether a history is linearizable, or keeps a session guarantee.',
      load: async () => (await import('./commands/check')).check,
    },
  },
  'Look something up': {
    scenarios: {
      summary: 'List or search the bundled scenarios and their topics, or print one as YAML.',
      load: async () => (await import('./commands/scenarios')).scenarios,
    },
    models: {
      summary: 'List the protocols, or print one with its parameters, roles, messages and invariants.',
      load: async () => (await import('./commands/models')).models,
    },
    notes: {
      summary: 'List the chapter notes, or print a page, a section or the questions of a chapter.',
      load: async () => (await import('./commands/notes')).notes,
    },
    docs: {
      summary:
        'List the pages of the manual, or print one: the scenario format, the API for your own protocol, and more.',
      load: async () => (await import('./commands/docs')).docs,
    },
    skill: {
      summary: 'Print the skill that teaches an AI assistant these commands, or copy it.',
      load: async () => (await import('./commands/skill')).skill,
    },
  },
};

export const COMMANDS: ReadonlyMap<string, ListedCommand> = new Map(
  Object.values(COMMAND_GROUPS).flatMap((group) => Object.entries(group)),
);

async function withOutFile(command: Command, formatOption: string): Promise<Command> {
  return (await import('./files/out-file')).withOutFile(command, formatOption);
}
