/** Adds the responses for the first picture to the first run that a page receives. Independent of VS Code. */
import type { HostMessage, Request } from '../../rpc/messages';
import { MAX_PREFETCHED_EVENTS, firstRequests } from '../../rpc/prefetch';
import type { Channel } from './channel';
import type { Feed } from './feed';

type Complete = Extract<HostMessage, { readonly type: 'complete' }>;

export interface PrefetchingChannel extends Pick<Channel, 'post'> {
  /** Called when the page has started or restarted. */
  ready(): void;
}

export function withPrefetch(channel: Channel, feed: Feed): PrefetchingChannel {
  let page = 0;
  let isFirstRun = false;

  return {
    ready() {
      page += 1;
      isFirstRun = true;
    },
    post(message) {
      if (message.type !== 'complete' || !isFirstRun) return channel.post(message);
      isFirstRun = false;
      return postWithResponses(message);
    },
  };

  async function postWithResponses(message: Complete): Promise<boolean> {
    const { run } = feed;
    if (run?.info.kind !== 'scenario' || run.compared !== undefined || message.total > MAX_PREFETCHED_EVENTS)
      return channel.post(message);
    const [startedFor, notes] = [page, run.notes];
    const responses = await Promise.all(firstRequests(run.number, message.total, notes).map(responseTo));
    if (page !== startedFor) return false;
    // The story includes the events that have notes, so new notes make it stale.
    return channel.post(run.notes === notes ? { ...message, prefetched: responses.flat() } : message);
  }

  async function responseTo(request: Request): Promise<NonNullable<Complete['prefetched']>> {
    const response = await channel.respond(request);
    return response.type === 'response' ? [{ request, result: response.result }] : [];
  }
}
