/** Stores each file's what-if in the workspace state, so that it survives a reload of the window. */
import { Uri } from 'vscode';
import type { Memento } from 'vscode';
import type { WhatIfStep } from './what-if';

export interface WhatIfMemory {
  of(uri: Uri): readonly WhatIfStep[];
  set(uri: Uri, steps: readonly WhatIfStep[]): void;
  /** Returns the files that have a what-if. */
  files(): readonly Uri[];
}

const PREFIX = 'faultline.whatIfSteps ';

export function openWhatIfMemory(state: Memento): WhatIfMemory {
  return {
    of: (uri) => state.get(PREFIX + uri.toString()) ?? [],
    set: (uri, steps) => void state.update(PREFIX + uri.toString(), steps.length === 0 ? undefined : steps),
    files: () => state.keys().flatMap((key) => (key.startsWith(PREFIX) ? [Uri.parse(key.slice(PREFIX.length))] : [])),
  };
}
