/**
 * Tracks the scenarios that have a diagram, and starts a session for each whose protocol is user code. The session is
 * loaded on first use.
 */
import type { Disposable, Uri } from 'vscode';
import type { ProtocolAction, ProtocolStatus } from '../../rpc/protocol-status';
import type { Host } from '../host';
import type { OpenScenario } from '../scenario/open/open-scenario';
import type { ScenarioStore, ScenarioText } from '../scenario/open/scenario-store';
import type { Feed } from '../view/feed';
import type { View } from '../view/views';
import { isNotTrusted } from '../documents/code-problems';
import { displayedFeed } from '../scenario/run/displayed-feed';
import type { DisplayedFeed } from '../scenario/run/displayed-feed';
import type { ProtocolSession } from './session';

export interface ProtocolSessions {
  /** Registers a view of a scenario, and returns the feed that it must show. */
  join(document: ScenarioText): Disposable & { readonly feed: Feed };
  handle(view: View, action: ProtocolAction): Promise<void>;
  /** Sends the status to a newly opened view. */
  sendState(view: View): void;
  /** Resolves to the status of a scenario's diagram once its check has ended. */
  finalStatus(uri: Uri): Promise<ProtocolStatus | undefined>;
}

interface Entry {
  readonly feed: DisplayedFeed;
  readonly subscription: Disposable;
  views: number;
  session?: Promise<ProtocolSession>;
}

export function createProtocolSessions(host: Host, store: ScenarioStore): ProtocolSessions {
  const entries = new WeakMap<OpenScenario, Entry>();
  const sessionOf = (uri: Uri): Promise<ProtocolSession> | undefined => {
    const open = store.find(uri);
    return open && entries.get(open)?.session;
  };

  return {
    join(document) {
      const open = store.of(document);
      const entry = entries.get(open) ?? createEntry(document.uri, open);
      entry.views += 1;
      const dispose = (): void => {
        if (--entry.views > 0) return;
        entries.delete(open);
        entry.subscription.dispose();
        entry.feed.dispose();
        entry.session?.then((session) => session.dispose(), host.onError);
      };
      return { feed: entry.feed, dispose };
    },
    handle: async (view, action) => (await sessionOf(view.uri))?.handle(view, action),
    sendState: (view) => void sessionOf(view.uri)?.then((session) => session.sendState(view), host.onError),
    async finalStatus(uri) {
      await store.find(uri)?.settled();
      return (await sessionOf(uri))?.finalStatus();
    },
  };

  function createEntry(uri: Uri, open: OpenScenario): Entry {
    const startIfNeeded = (): void => {
      if (entry.session || (open.files?.loadProtocol === undefined && !open.problems.some(isNotTrusted))) return;
      entry.session = import('./session').then(({ startSession }) =>
        startSession(host, uri, open, entry.feed, store.codeDiagnostics),
      );
      entry.session.catch(host.onError);
    };
    const entry: Entry = { feed: displayedFeed(open), subscription: open.changed(startIfNeeded), views: 0 };
    entries.set(open, entry);
    startIfNeeded();
    return entry;
  }
}
