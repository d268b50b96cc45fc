// @module-tag slow
/** Each address of the player reopens its stop. The real state of the player runs here without a page. */
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { CHAPTERS } from '../../src/notes/course/chapters';
import { buildDeck } from '../../src/player/build-deck';
import type { Deck } from '../../src/player/deck';
import type * as Layout from '../../src/player/run/fit-run';
import { followFragment, updateFragment } from '../../webview/player/address';
import { restoreProgress } from '../../webview/player/chapter/progress';
import { Player } from '../../webview/player/player';
import { memoryEnvironment } from './environment';

vi.mock('../../webview/player/screen', async (original) => ({
  ...(await original<object>()),
  measureScreen: () => ({ scale: 1, stagePx: 900, sidePx: 300, storyHeightPx: 600 }),
}));
vi.mock('../../webview/ui/motion', () => ({ finishMotion() {}, requestMotion() {} }));
vi.mock('../../webview/ui/lesson/burst', () => ({ createBurstDetector: () => () => false }));
// A layout is most of the cost of opening a page, and the screen stays the same.
vi.mock('../../src/player/run/fit-run', async (original) => {
  const { fitRun, ...others } = await original<typeof Layout>();
  const layouts = new WeakMap<object, unknown>();
  const cached = (...args: Parameters<typeof fitRun>): unknown =>
    layouts.get(args[0]) ?? layouts.set(args[0], fitRun(...args)).get(args[0]);
  return { ...others, fitRun: cached };
});

const location = { hash: '' };
const storages = { localStorage: new Map<string, string>(), sessionStorage: new Map<string, string>() };

beforeEach(() => {
  const setAddress = (_state: unknown, _title: string, hash: string): void => void (location.hash = hash);
  vi.stubGlobal('location', location);
  vi.stubGlobal('history', { pushState: setAddress, replaceState: setAddress });
  for (const [name, entries] of Object.entries(storages))
    vi.stubGlobal(name, {
      getItem: (key: string) => entries.get(key) ?? null,
      setItem: (key: string, value: string) => entries.set(key, value),
      removeItem: (key: string) => entries.delete(key),
    });
});
afterAll(() => void vi.unstubAllGlobals());

function clearStorage(): void {
  for (const entries of Object.values(storages)) entries.clear();
}

/** Starts the player as main.ts does. */
function load(deck: Deck, hash: string): Player {
  location.hash = hash;
  const player: Player = new Player(deck, () => {
    progress.save();
    updateFragment(player);
  });
  const progress = restoreProgress(player);
  followFragment(player, hash);
  return player;
}

function shownBy({ page, stop }: Player): object {
  return { page: page!.id, step: stop!.step, key: stop!.key };
}

/** The arrow key waits at an open question, so that reader skips it with *Next*. */
const READERS: Readonly<Record<string, (player: Player) => void>> = {
  'skips with Next': (player) => player.moveOneStop(1),
  'answers, and uses Next': (player) => (player.stop!.asked?.isOpen ? player.choose(0) : player.moveOneStop(1)),
  'steps with the arrow key': (player) => (player.stop!.asked?.isOpen ? player.moveOneStop(1) : player.moveOneStep(1)),
};

describe.each([...CHAPTERS.keys()])('in %s', (chapter) => {
  let built: ReturnType<typeof buildDeck> | undefined;

  test.each(Object.entries(READERS))('a reader who %s can reload or share each address', async (_, move) => {
    const { deck } = await (built ??= buildDeck({ chapter }, memoryEnvironment(), false));
    const lessons = deck.pages.filter(({ lesson }) => lesson !== undefined);
    expect(lessons.length).toBeGreaterThan(5);
    let finished = 0;
    for (const { id } of lessons) {
      clearStorage();
      const uninterrupted = load(deck, `#${id}/1`);
      while (!uninterrupted.isAtEnding) move(uninterrupted);
      finished += uninterrupted.finished.size;
      clearStorage();
      const shown = new Map<string, object>();
      let player = load(deck, `#${id}/1`);
      while (!player.isAtEnding) {
        move(player);
        const [address, before, answers] = [location.hash, shownBy(player), [...player.answers]];
        expect(shown.get(address) ?? before, `${address} names one stop`).toEqual(before);
        shown.set(address, before);
        player = load(deck, address);
        expect([location.hash, shownBy(player), [...player.answers]]).toEqual([address, before, answers]);
      }
      expect(player.finished).toEqual(uninterrupted.finished);
      for (const [address, stop] of shown) {
        clearStorage();
        expect([shownBy(load(deck, address)), location.hash]).toEqual([stop, address]);
      }
    }
    // A skip can jump to the last step, which does not count as stepping through.
    expect(finished).toBeGreaterThan(lessons.length / 2);
  });
});
