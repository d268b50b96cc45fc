/** Keeps the quoted passages of a scenario's view current, and opens their lines. */
import { Range, Uri, ViewColumn } from 'vscode';
import type { QuotedPassages } from '../../../rpc/messages';
import { notesIndex } from '../../documents/notes-index';
import type { Host } from '../../host';
import { openSource } from '../../open';
import { onDidChangeEdition } from '../../settings';
import type { View } from '../../view/views';
import { originChanged } from './study-origins';

export interface PassageFollower {
  /** Call when a new page has started. It has no passages yet. */
  reset(): void;
  /** Call when the page has drawn a run. The search starts only then, so that the first picture does not wait. */
  shown(run: number): void;
  /** Call when a retained page is visible again. */
  resume(): void;
  open(index: number): Promise<void>;
  exclude(index: number): Promise<void>;
  dispose(): void;
}

/** The min interval between updates, because each keystroke changes a file. */
const THROTTLE_MS = 100;

const NO_PASSAGES: QuotedPassages = { passages: [], total: 0 };

export function followPassages(host: Host, view: View): PassageFollower {
  let sent = NO_PASSAGES;
  let shownRun: number | undefined;
  let hasDeferredUpdate = false;
  let latestUpdate = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const subscriptions = [
    notesIndex().onMarkdownChange(schedule),
    originChanged.on(schedule),
    onDidChangeEdition(schedule),
  ];

  return {
    reset() {
      [sent, shownRun] = [NO_PASSAGES, undefined];
    },
    shown(run) {
      if (run === shownRun) return;
      shownRun = run;
      update().catch(host.onError);
    },
    resume() {
      if (hasDeferredUpdate) schedule();
    },
    async open(index) {
      const passage = sent.passages[index];
      if (passage === undefined) return;
      // “Beside” would add a third column, although the reader's notes are usually in the first.
      const column = view.panel.viewColumn === ViewColumn.One ? ViewColumn.Beside : ViewColumn.One;
      const selection = new Range(passage.line, 0, passage.line, 0);
      await openSource(Uri.parse(passage.document), column, selection, view.panel.viewColumn);
    },
    async exclude(index) {
      const passage = sent.passages[index];
      if (passage !== undefined) (await import('./study-commands')).excludeStudyNotes(Uri.parse(passage.document));
    },
    dispose() {
      clearTimeout(timer);
      latestUpdate++;
      for (const each of subscriptions) each.dispose();
    },
  };

  function schedule(): void {
    timer ??= setTimeout(() => {
      timer = undefined;
      hasDeferredUpdate = !view.panel.visible;
      if (shownRun !== undefined && view.panel.visible) update().catch(host.onError);
    }, THROTTLE_MS);
  }

  async function update(): Promise<void> {
    const scenario = view.feed.run?.scenario;
    if (scenario === undefined) return;
    const number = ++latestUpdate;
    const { quotedPassages } = await import('./quoted-passages');
    const send = (quoted: QuotedPassages): void => {
      if (number !== latestUpdate || JSON.stringify(quoted) === JSON.stringify(sent)) return;
      sent = quoted;
      view.send({ type: 'passages', quoted });
    };
    // An interim result must not replace a complete one.
    const sendInterim = (quoted: QuotedPassages): void => (sent.total === 0 ? send(quoted) : undefined);
    send(await quotedPassages(await host.gallery(), view.uri, scenario, sendInterim));
  }
}
