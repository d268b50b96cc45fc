/** A header's `model` or `seed` does not turn the events of a program into a simulation. */
import { expect, onTestFinished, test } from 'vitest';
import { loadExtension } from './walk/fake/extension';
import { Uri } from './walk/fake/values';
import { FOLDER, FakeWindow, RECORDING } from './walk/fake/window';

const FILE = Uri.file(`${FOLDER}/login.trace.jsonl`);
const EVENTS = [
  { i: 0, t: 0, node: 'auth', kind: 'send', msg: 1, to: 'web', type: 'Denied user@example.com', body: {} },
  { i: 1, t: 9, node: 'web', kind: 'deliver', msg: 1, from: 'auth', type: 'Denied user@example.com' },
];

test.for([{}, { seed: 42 }, { model: 'login', seed: 42 }])(
  'a note stores its line, and no recorded text, with the header %j',
  async (fields) => {
    const window = new FakeWindow(await loadExtension(), { hasFolder: true, hasAutoSave: false });
    onTestFinished(() => window.close());
    const settled = (action: unknown) => Promise.all([action, window.clock.settle()]);
    window.settings.set('notes.author', 'Reader');
    const header = {
      faultline: 1,
      title: 'Login of user@example.com',
      unit: 'us',
      nodes: [{ id: 'web' }, { id: 'auth' }],
      ...fields,
    };
    await settled(window.disk.write(FILE, [header, ...EVENTS].map((line) => `${JSON.stringify(line)}\n`).join('')));
    await settled(window.execute('vscode.openWith', FILE, RECORDING));
    await settled(window.execute('faultline.addNote', { event: 0, text: 'Why?' }));
    const notes = [...window.disk.files].find(([path]) => path.endsWith('.notes.md'))![1];
    expect(notes).not.toContain('user@example.com');
    expect(notes).toContain('line-');
  },
);
