/** A session in a database's own command-line client, such as psql or sqlite3. */
import type { Process } from './process';

export interface Shell {
  readonly process: Process;
  /** Returns the output of the statements, or undefined if the client exits first. Requests are queued in order. */
  send(statements: string): Promise<string | undefined>;
}

/** `print` is the client's command that prints its argument. */
export function createShell(process: Process, print: string): Shell {
  let requests = 0;
  return {
    process,
    async send(statements) {
      const [start, end] = [`<${++requests}>`, `</${requests}>`];
      const from = process.output.length;
      process.write(`${print} ${start}\n${statements}\n${print} ${end}\n`);
      try {
        return (await process.prints(new RegExp(`${start}([^]*)${end}`), from))[1]!.trim();
      } catch (error) {
        if (process.isRunning) throw error;
        return undefined;
      }
    },
  };
}
