/** Keeps each place of a live error on its line while its file is edited. Independent of VS Code. */
import type { Uri } from 'vscode';
import { haveCommonKey } from '../../../span-analysis/lists/problem-keys';
import type { ProblemKeys } from '../../../span-analysis/lists/problem-keys';
import type { LiveProblem } from '../live-problems';
import { movedLine, nearestLine, statementsOf } from './moved-line';
import type { Warning } from './warning-texts';

export interface WarnedLine extends Warning {
  /** From 0, in the current text. */
  readonly line: number;
  readonly lineText: string;
}

export interface WarnedLines {
  /** Resolves when the files of the new places have been read. */
  setProblems(problems: readonly LiveProblem[]): Promise<void>;
  /** True if any file has a place, even one whose text is gone. */
  readonly isWatching: boolean;
  has(uri: Uri): boolean;
  /** Reads a file again after it has changed. */
  refresh(uri: Uri): Promise<void>;
  of(uri: Uri): readonly WarnedLine[];
  /** Returns the current number of a place's recorded line, even if the place has passed. Both count from 1. */
  follow(problem: ProblemKeys, uri: Uri, recorded: number): number | undefined;
}

interface WarnedFiles {
  /** The text on disk, which is the one that a program runs. Undefined if the file cannot be read. */
  savedText(uri: Uri): Promise<string | undefined>;
  /** The text with its unsaved edits. */
  latestText(uri: Uri): Promise<string | undefined>;
  show(uri: Uri, lines: readonly WarnedLine[]): void;
}

/** A warning with the text that its file had when the error occurred. */
interface Anchor extends Warning {
  readonly statements: readonly string[];
}

interface WarnedFile {
  readonly uri: Uri;
  warnings: readonly Warning[];
  anchors: readonly Anchor[];
  /** The latest text. */
  statements: readonly string[];
  lines: readonly WarnedLine[];
  /** The updates of one file run in order. */
  queue: Promise<void>;
}

const MAX_WARNINGS = 100;

export function createWarnedLines(access: WarnedFiles): WarnedLines {
  const files = new Map<string, WarnedFile>();

  function enqueue(file: WarnedFile, update: (file: WarnedFile) => Promise<void>): Promise<void> {
    const done = file.queue.then(() => update(file));
    file.queue = done.catch(() => {});
    return done;
  }

  async function anchor(file: WarnedFile): Promise<void> {
    const { uri, warnings, anchors } = file;
    const saved = warnings.length === 0 ? [] : statementsOf((await access.savedText(uri)) ?? '');
    file.anchors = warnings.map((warning) => ({ ...warning, statements: statementsFor(warning, anchors, saved) }));
    await place(file);
    if (file.warnings.length === 0 && file.anchors.length === 0) files.delete(uri.toString());
  }

  async function place(file: WarnedFile): Promise<void> {
    const text = file.anchors.length === 0 ? '' : ((await access.latestText(file.uri)) ?? '');
    const [lines, current] = [text.split(/\r\n|[\r\n]/), statementsOf(text)];
    file.statements = current;
    file.lines = file.anchors.filter(isShown).flatMap(({ statements, ...warning }) => {
      const line = movedLine(statements, warning.place.line - 1, current);
      return line === undefined ? [] : [{ ...warning, line, lineText: lines[line]! }];
    });
    access.show(file.uri, file.lines);
  }

  return {
    async setProblems(problems) {
      const byFile = new Map<string, Warning[]>([...files.keys()].map((key) => [key, []]));
      for (const warning of warningsOf(problems)) {
        const uri = warning.place.uri!;
        const key = uri.toString();
        if (!files.has(key))
          files.set(key, { uri, warnings: [], anchors: [], statements: [], lines: [], queue: Promise.resolve() });
        byFile.set(key, [...(byFile.get(key) ?? []), warning]);
      }
      const updates = [...byFile].map(async ([key, warnings]) => {
        const file = files.get(key)!;
        if (isUnchanged(file.warnings, warnings)) return;
        file.warnings = warnings;
        await enqueue(file, anchor);
      });
      await Promise.all(updates);
    },
    get isWatching() {
      return files.size > 0;
    },
    has: (uri) => files.has(uri.toString()),
    async refresh(uri) {
      const file = files.get(uri.toString());
      if (file !== undefined) await enqueue(file, place);
    },
    of: (uri) => files.get(uri.toString())?.lines ?? [],
    follow(problem, uri, recorded) {
      const file = files.get(uri.toString());
      const known = file?.anchors.find(
        ({ place }) => place.line === recorded && haveCommonKey(problem, place.last.problem!),
      );
      return known && nearestLine(known.statements, recorded - 1, file!.statements) + 1;
    },
  };
}

/** `problems` are newest first, so the oldest lose their warnings. A place that has passed is only followed. */
function warningsOf(problems: readonly LiveProblem[]): Warning[] {
  const all = problems.flatMap(({ problem, places }) =>
    places.flatMap((place) => (place.uri ? [{ problem, place }] : [])),
  );
  return [all.filter(isShown), all.filter((each) => !isShown(each))].flatMap((part) => part.slice(0, MAX_WARNINGS));
}

function isShown({ place }: Warning): boolean {
  return place.verdict.kind !== 'passed' || place.isHint;
}

/**
 * A program that has not been restarted still reports the line that it had before an edit. So an error that recurs at
 * the same number keeps its earlier text, unless that text is gone.
 */
function statementsFor(warning: Warning, earlier: readonly Anchor[], saved: readonly string[]): readonly string[] {
  const known = earlier.find((each) => isSamePlace(each, warning));
  if (known === undefined) return saved;
  const hasRecurred = known.place.last.trace !== warning.place.last.trace;
  const isGone = hasRecurred && movedLine(known.statements, known.place.line - 1, saved) === undefined;
  return isGone ? saved : known.statements;
}

function isSamePlace(a: Warning, b: Warning): boolean {
  return a.problem.key === b.problem.key && a.place.line === b.place.line;
}

function isUnchanged(before: readonly Warning[], after: readonly Warning[]): boolean {
  const isEqual = (a: Warning, b: Warning): boolean =>
    isSamePlace(a, b) &&
    a.place.last.trace === b.place.last.trace &&
    a.place.count === b.place.count &&
    isShown(a) === isShown(b) &&
    a.place.isHint === b.place.isHint;
  return before.length === after.length && before.every((warning, n) => isEqual(warning, after[n]!));
}
