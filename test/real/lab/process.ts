/** A child process, with the faults that apply to it and to its descendants. */
import { spawn } from 'node:child_process';
import { childrenOf, hasExited } from './procfs';
import { until } from './waiting';

export interface ProcessOptions {
  readonly env?: NodeJS.ProcessEnv;
  readonly user?: { readonly uid: number; readonly gid: number };
}

export interface Process {
  readonly pid: number;
  readonly command: readonly string[];
  /** The standard output and the standard error so far, in their order. */
  readonly output: string;
  readonly isRunning: boolean;
  /** Resolves to the exit status, or to null after a signal. */
  readonly exited: Promise<number | null>;
  write(input: string): void;
  endInput(): void;
  /** Waits until the output from offset `from` matches. Throws if the process exits first. */
  prints(pattern: RegExp, from?: number): Promise<RegExpExecArray>;
  pause(): void;
  resume(): void;
  /** Sends SIGKILL before it returns, so an exit handler can call it. */
  kill(): Promise<void>;
}

export function startProcess(command: readonly string[], cwd: string, { env, user }: ProcessOptions = {}): Process {
  // Variables such as PGHOST or ETCDCTL_ENDPOINTS could redirect a program to a server of the user.
  const { PATH, JAVA_HOME } = process.env;
  const child = spawn('/bin/sh', ['-c', 'exec "$@" 2>&1', 'sh', ...command], {
    cwd,
    env: { PATH, JAVA_HOME, HOME: cwd, LC_ALL: 'C', ...env },
    stdio: ['pipe', 'pipe', 'ignore'],
    // Ctrl+C reaches only the runner, which then kills its processes.
    detached: true,
    ...user,
  });
  const pid = child.pid!;
  let output = '';
  let isClosed = false;
  const isRunning = (): boolean => child.exitCode === null && child.signalCode === null;
  // The pid of a process that has exited may be reused.
  const signalAll = (name: NodeJS.Signals): number[] => (isRunning() ? signalTree(pid, name) : []);
  const exited = new Promise<number | null>((resolve) => child.on('close', resolve)).finally(() => (isClosed = true));
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  // A write to a killed process fails with EPIPE, and `prints` reports the exit.
  child.stdin.on('error', () => {});
  return {
    pid,
    command,
    exited,
    get output() {
      return output;
    },
    get isRunning() {
      return isRunning();
    },
    write: (input) => void child.stdin.write(input),
    endInput: () => void child.stdin.end(),
    prints: (pattern, from = 0) =>
      until(() => {
        const match = pattern.exec(output.slice(from));
        if (match === null && isClosed) throw new Error(`${command[0]} exited before it printed ${pattern}`);
        return match;
      }),
    pause: () => void signalAll('SIGSTOP'),
    resume: () => void signalAll('SIGCONT'),
    async kill() {
      // All are stopped first, so that none can fork or react to the exit of another.
      const pids = signalAll('SIGSTOP');
      for (const each of pids.toReversed()) signal(each, 'SIGKILL');
      await until(() => pids.every(hasExited) && !isRunning());
    },
  };
}

/** Signals each parent before its children, and returns their pids. PostgreSQL's children leave the process group. */
function signalTree(pid: number, name: NodeJS.Signals): number[] {
  signal(pid, name);
  return [pid, ...childrenOf(pid).flatMap((child) => signalTree(child, name))];
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
