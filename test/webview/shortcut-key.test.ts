import { expect, onTestFinished, test, vi } from 'vitest';
import { shortcutKey, shortcutLabel } from '../../webview/ui/keyboard/shortcut-key';

test.each([
  ['Russian', 'ф', 'KeyA', false, 'a'],
  ['Russian with Shift', 'Т', 'KeyN', true, 'N'],
  ['Russian with Caps Lock', 'Ц', 'KeyW', false, 'w'],
  ['US with Shift', 'N', 'KeyN', true, 'N'],
  ['US with Caps Lock', 'N', 'KeyN', false, 'n'],
  ['US with Caps Lock and Shift', 'n', 'KeyN', true, 'N'],
  ['Russian with Caps Lock and Shift', 'т', 'KeyN', true, 'N'],
  ['AZERTY with Caps Lock', 'A', 'KeyQ', false, 'a'],
  ['AZERTY with Caps Lock', 'M', 'Semicolon', false, 'm'],
  ['Russian', '.', 'Slash', false, '/'],
  ['Russian with Shift', ',', 'Slash', true, '?'],
  ['Greek', 'λ', 'KeyL', false, 'l'],
  ['Hebrew', 'ש', 'KeyA', false, 'a'],
  ['AZERTY', 'a', 'KeyQ', false, 'a'],
  ['AZERTY', ',', 'KeyM', false, ','],
  ['any layout', 'ArrowDown', 'ArrowDown', false, 'ArrowDown'],
])('%s: “%s” on %s', (_layout, key, code, shiftKey, expected) => {
  expect(shortcutKey({ key, code, shiftKey })).toBe(expected);
});

test.each([
  ['Macintosh; Intel Mac OS X 10_15_7', ['⌘S', 'Option+Drag']],
  ['Windows NT 10.0; Win64; x64', ['Ctrl+S', 'Alt+Drag']],
])('a label names the modifier of %s', (platform, labels) => {
  vi.stubGlobal('navigator', { userAgent: `Mozilla/5.0 (${platform}) AppleWebKit/537.36` });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(['Ctrl+S', 'Alt+Drag'].map(shortcutLabel)).toEqual(labels);
});
