/** The diagram of several requests: an ordinary span trace with several roots, and what is known about their order. */
import { grouped, groupedCountText } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { identifierText } from '../identifier';
import type { Identifier } from '../identifier';
import type { Lead } from './lead';

export interface Together extends TogetherStatements {
  /** See `togetherReference`. */
  readonly reference: string;
  /** In the order of their start. The first has the number 1. */
  readonly requests: readonly DrawnRequest[];
  /** The number of each span's request, or 0 for a span that several requests share, such as a batch. */
  readonly requestOfSpan: Uint8Array;
  /** What all the requests are about. */
  readonly identifier: Identifier | undefined;
  /** Its requests that are not drawn. */
  readonly others: OtherRequests | undefined;
  /** The requests without the identifier that wrote a cache key of the drawn ones, and are not drawn. */
  readonly keyWriters?: readonly OfferedRequest[];
  /** The calls that relate the requests, in groups that are drawn whole. The most important group is first. */
  readonly keyCalls: readonly (readonly number[])[];
  /** The attempts of the retried calls. */
  readonly attempts: readonly { readonly spans: readonly number[]; readonly noun: 'attempt' | 'call' }[];
  /** Set unless all calls to stores have the times of one clock. */
  readonly hosts: 'different-hosts' | 'unknown-hosts' | undefined;
}

/** The finished sentences, which a shared copy words again with its own names. */
export interface TogetherStatements {
  /** The statement that the picture marks. Without one, the picture marks the first finding, if there is one. */
  readonly lead: Lead | undefined;
  /** All statements, beginning with that of the lead. They state times and no cause. */
  readonly facts: readonly string[];
}

export interface DrawnRequest {
  readonly trace: string;
  /** Its root. */
  readonly span: number;
  readonly service: string;
  readonly name: string;
  /** The HTTP status of its response. */
  readonly status: string | undefined;
  readonly us: number;
  readonly failed: boolean;
  /** True if it lacks the identifier, and wrote a cache key of a request that has it. */
  readonly isKeyWriter: boolean;
}

/** A request that the reader can add. `afterUs` is its start, relative to that of the first drawn request. */
export interface OfferedRequest {
  readonly trace: string;
  readonly text: string;
  readonly afterUs: number;
}

interface OtherRequests {
  readonly count: number;
  /** Counts them by route and status. A shared copy has only their number. */
  readonly text: string | undefined;
  /** Those that are nearest in time, in the order of their start. */
  readonly nearest: readonly OfferedRequest[];
}

/** Each request needs its own colour and number. */
export const MAX_DRAWN_REQUESTS = 8;
export const ORDER_UNKNOWN = 'order unknown';

export function requestName(number: number): string {
  return `request ${number}`;
}

/** A saved picture has only its title to say that the order is uncertain. */
export function togetherTitle({ requests, identifier, others, hosts }: Together): string {
  const writerCount = requests.filter(({ isKeyWriter }) => isKeyWriter).length;
  const ownCount = requests.length - writerCount;
  const own =
    others === undefined
      ? groupedCountText(ownCount, 'request')
      : `${ownCount} of ${grouped(ownCount + others.count)} requests`;
  const count = writerCount === 0 ? own : `${own}, and ${writerCount} that wrote the same key`;
  const names = [...new Set(requests.map(({ name }) => name))];
  const title = identifier === undefined ? `${count}: ${names.join(', ')}` : `${identifierText(identifier)} · ${count}`;
  return hosts === 'different-hosts' ? `${title} (different hosts: the order may be uncertain)` : title;
}

export function requestText({ service, name, status, us, failed }: DrawnRequest): string {
  return `${service} ${name}${status === undefined ? '' : ` → ${status}`}, ${formatDuration(us)}${failed ? ', failed' : ''}`.trim();
}

/** Returns the sentences on what the diagram cannot show. */
export function togetherLimits({ hosts }: Together): string[] {
  const ran = hosts === 'different-hosts' ? 'ran' : 'may have run';
  const clocks = `The calls ${ran} on different hosts, so the order of calls that are close in time is uncertain.`;
  return [
    ...(hosts === undefined ? [] : [clocks]),
    'Spans show when each call was sent and answered. They show neither rows, locks nor untraced clients.',
  ];
}
