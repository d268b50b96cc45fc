import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scripts/shell.mjs';

test('journeys and scripts press the modifier key of the platform', () => {
  const files = ['test/vscode', 'scripts'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => /\.(ts|mjs)$/.test(path))
      .map((path) => join(folder, path)),
  );
  const offenders = files.filter((path) => /['`+](Control|Meta)['+]/.test(readFileSync(join(root, path), 'utf8')));
  expect(offenders, 'Use ControlOrMeta, because VS Code expects Command on macOS.').toEqual([]);
});
