/** The chapter note and the bundled scenario that explain each kind of finding. */
import type { Finding } from './explanation';

export interface Lesson {
  /** The link text of the note. */
  readonly title: string;
  /** `chapter/page` */
  readonly page: string;
  readonly anchor: string;
  /** The scenario, as a link relative to the page. */
  readonly scenario: string;
}

const NETWORKS = 'ch8/unreliable-networks';
const scenario = (id: string): string => `../../scenarios/${id}.scenario.yaml`;

export const LESSONS: { readonly [K in Finding['kind']]: Lesson } = {
  failure: { title: 'Partial failure', page: NETWORKS, anchor: 'partial-failure', scenario: scenario('ch8/shop-down') },
  late: {
    title: 'Timeouts: unknown outcome',
    page: NETWORKS,
    anchor: 'unknown-outcome',
    scenario: scenario('ch8/reply-late'),
  },
  retry: {
    title: 'Retries and idempotency keys',
    page: NETWORKS,
    anchor: 'idempotency-keys',
    scenario: scenario('ch8/reply-lost-with-key'),
  },
  repeated: {
    title: 'Sequential and parallel requests',
    page: 'ch1-4/response-time',
    anchor: 'fan-out',
    scenario: scenario('ch1-4/fan-out-slowest'),
  },
};
