/** The text of an open scenario and its what-if, parsed again after each change of either. Independent of VS Code. */
import type { Files } from '../../../scenario/parse/extend';
import type { ParsedScenario } from '../../../scenario/scenario';
import type { WhatIfStep } from '../what-if/what-if';
import type { ScenarioSource } from './scenario-source';

interface ParsedVersion extends ParsedScenario {
  readonly text: string;
}

export interface Parse {
  readonly files: Files | undefined;
  /** The document's own text. */
  readonly written: ParsedVersion;
  readonly steps: readonly WhatIfStep[];
  /** The text after `steps`. Without steps, it is `written`. */
  readonly shown: ParsedVersion;
}

export interface ParsedText {
  /** Undefined before the first parse. */
  readonly latest: Parse | undefined;
  readonly whatIf: readonly WhatIfStep[];
  readonly undone: readonly WhatIfStep[];
  readonly isBusy: boolean;
  setWhatIf(steps: readonly WhatIfStep[], undone: readonly WhatIfStep[]): void;
  /** Parses the text after `delayMs` without another edit. */
  edited(delayMs: number): void;
  dispose(): void;
}

/** Starts the first parse. Calls `onParsed` for each new result, and `onEnded` after each attempt. */
export function parseText(
  source: ScenarioSource,
  onParsed: (parse: Parse, previous: Parse | undefined) => void,
  onEnded: () => void,
): ParsedText {
  let latest: Parse | undefined;
  let whatIf = source.whatIf?.stored ?? [];
  let undone: readonly WhatIfStep[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The parse in progress. If parses overlap, only the last one continues, because it sees the latest text. */
  let pending: object | undefined;

  startParse();
  return {
    get latest() {
      return latest;
    },
    get whatIf() {
      return whatIf;
    },
    get undone() {
      return undone;
    },
    get isBusy() {
      return timer !== undefined || pending !== undefined;
    },
    setWhatIf(steps, redoable) {
      store(steps);
      undone = redoable;
      startParse();
    },
    edited(delayMs) {
      if (source.text() !== latest?.written.text) undone = [];
      clearTimeout(timer);
      timer = setTimeout(() => {
        timer = undefined;
        startParse();
      }, delayMs);
    },
    dispose() {
      clearTimeout(timer);
      timer = pending = undefined;
    },
  };

  function startParse(): void {
    const attempt = (pending = {});
    parse(attempt)
      .catch(source.onError)
      .finally(() => {
        if (pending === attempt) pending = undefined;
        onEnded();
      });
  }

  async function parse(attempt: object): Promise<void> {
    const { readScenario } = await import('../run/scenario-run');
    const edits = whatIf.length === 0 ? undefined : await import('../what-if/what-if-edits');
    const files = await source.files?.(source.text());
    if (pending !== attempt) return;
    const [previous, text] = [latest, source.text()];
    const isSameDocument = previous !== undefined && previous.files === files && previous.written.text === text;
    // Saving a file reports a change of it, but the run stays the same.
    if (isSameDocument && whatIf === previous.steps) return;
    const versionOf = (each: string): ParsedVersion => ({ ...readScenario(each, files), text: each });
    const written = isSameDocument ? previous.written : versionOf(text);
    const last = whatIf.at(-1);
    // A document that has the text of its what-if has kept it.
    if (last && last.base !== text) store(last.text === text ? [] : (edits!.rebase(whatIf, text, files) ?? whatIf));
    latest = { files, written, steps: whatIf, shown: whatIf.length === 0 ? written : versionOf(whatIf.at(-1)!.text) };
    if (!isSameDocument) source.onProblems(written.problems);
    onParsed(latest, previous);
  }

  function store(steps: readonly WhatIfStep[]): void {
    whatIf = steps;
    source.whatIf?.save(steps);
  }
}
