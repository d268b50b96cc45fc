/**
 * Canary release: a new version runs alongside the old one, first on one server and then on more. Both versions write
 * the same records.
 *
 * Follows Sato, "CanaryRelease", martinfowler.com, 2014. Kleppmann, "Designing Data-Intensive Applications", chapter 4,
 * "Dataflow Through Databases", describes how old code drops the fields of new code. Protocol Buffers preserve unknown
 * fields since version 3.5.
 */
import type { Invariant, Model, Monitor } from '../../../kernel/api/model';
import { KIND } from '../../../kernel/event';
import type { EventDetails } from '../../../kernel/event';
import type { EventLog } from '../../../kernel/log';
import { delivered, hasEvent, labelAt } from '../../parts/evidence';
import { manager, stepsOf } from './manager';
import { client, router, server, store } from './processes';
import { show } from './show';
import { params } from './state';
import type { Messages, Operations, Params, ServerState, StoreState } from './state';

/** The last acknowledged save of each field, with the index of its return event. */
const savedFields: Monitor<Map<string, { readonly user: string; readonly field: string; readonly event: number }>> = {
  init: () => new Map(),
  onReturn(saved, { operation: { name, args, status }, event }) {
    if (name !== 'save' || status !== 'ok') return;
    const { user, field } = args as Operations['save'];
    saved.set(`${user} ${field}`, { user, field, event });
  },
};

const noFieldLost: Invariant = {
  id: 'no-field-lost',
  isDurability: true,
  summary: 'A field that was saved stays in its record.',
  held: 'no saved field is lost',
  failure: 'a saved field is lost',
  see: 'ch1-4/old-and-new-code#forward-compatibility',
  when: 'always',
  check(view) {
    const [db] = view.byRole('store');
    const { records } = db!.state as StoreState;
    for (const { user, field, event } of view.observe(savedFields).values()) {
      if (records[user]?.[field] === undefined)
        return {
          detail: `the ${field} of ${user} is gone`,
          text: `the ${field} of ${user} is lost`,
          events: [event, ...view.changes(db!.id, 'records').slice(-1)],
        };
    }
    return undefined;
  },
};

const fewSeeErrors: Invariant = {
  id: 'few-see-errors',
  condition: 'A canary judges a random sample of the requests, so it can miss a bug or detect it late.',
  summary: 'At most 5% of the requests fail during a release.',
  held: 'at most 5% of the requests fail',
  failure: 'more than 5% of the requests fail',
  see: 'ch1-4/old-and-new-code#canary-releases',
  when: 'end',
  check({ operations }) {
    const requests = operations.filter(({ name }) => name === 'save' || name === 'visit');
    const failed = requests.filter(({ status }) => status === 'fail');
    return failed.length * 20 <= requests.length
      ? undefined
      : { detail: `${failed.length} of ${requests.length} requests failed`, events: [failed.at(-1)!.invoke] };
  },
  missingWork: ({ log }) => (isRolledBack(log) ? undefined : 'the release is not rolled back'),
};

/** Whether the manager has told the router to stop using the new version. */
function isRolledBack(log: EventLog): boolean {
  const shareAt = (send: number): number =>
    ((log.detail(send) as EventDetails['send']).body as Messages['Route']).share;
  return hasEvent(log, 'send', (event) => labelAt(log, event) === 'Route' && shareAt(event) === 0);
}

/** Whether a canary has reported more errors than are tolerated, before the last step of the release. */
function hasDetectedBug(log: EventLog, values: Params): boolean {
  const lastShare = stepsOf(values).at(-1);
  for (let i = 0; i < log.length; i++) {
    if (log.kind[i] !== KIND.send) continue;
    const { type, body } = log.detail(i) as EventDetails['send'];
    if (type === 'Route' && (body as Messages['Route']).share === lastShare) return false;
    if (type === 'Report' && (body as Messages['Report']).errors > values.tolerate) return true;
  }
  return false;
}

const textArg = (value: string, summary: string) => ({ type: 'text', default: value, maxChars: 80, summary }) as const;

export const model: Model = {
  id: 'canary',
  title: 'Rolling upgrade and canary release',
  chapter: 'ch1-4',
  source:
    'Sato, CanaryRelease, martinfowler.com/bliki/CanaryRelease.html; Kleppmann, Designing Data-Intensive Applications, 2017, chapter 4, Dataflow Through Databases',
  see: 'ch1-4/old-and-new-code',
  summary:
    'Two versions of a program run concurrently. The old version can drop fields that the new version has written, and a canary tests the new version on a share of the users.',
  simplifications: [
    'A server switches versions instantly, without a restart or draining its requests. `Install` and `Route` have no sequence numbers, so a delayed one can undo a later one.',
    'The release manager compares one error count with a fixed limit, and any good report starts the next step. Real canary analysis compares several metrics with those of the old version.',
    'Errors of the new version are independent and equally likely for all requests.',
    'A client does not retry. After a lost request or response, the operation times out with an unknown outcome.',
  ],
  params,
  roles: {
    client: {
      summary: 'Saves fields of records, and requests pages.',
      icon: 'person',
      names: ['anna'],
      min: 1,
      max: 16,
      process: client,
    },
    router: {
      summary: 'Routes a share of the requests to the servers with the new version.',
      icon: 'router',
      names: ['edge'],
      min: 1,
      max: 1,
      process: router,
    },
    server: {
      summary: 'Runs the old or the new version.',
      icon: 'server',
      names: ['server-1', 'server-2'],
      min: 1,
      max: 32,
      process: server,
    },
    store: {
      summary: 'The database, which reads and writes whole records.',
      icon: 'database',
      names: ['db'],
      min: 1,
      max: 1,
      process: store,
    },
    release: {
      summary: 'Rolls out the new version in steps, and rolls it back after too many errors.',
      icon: 'server',
      names: ['manager'],
      min: 0,
      max: 1,
      process: manager,
    },
  },
  messages: {
    Save: {
      noun: 'save request',
      summary: 'A request to set one field of a record.',
      from: ['client', 'router'],
      to: ['router', 'server'],
    },
    Visit: {
      noun: 'page request',
      summary: 'A request for a page.',
      from: ['client', 'router'],
      to: ['router', 'server'],
    },
    Served: { noun: 'page', summary: 'The page.', from: ['server'], to: ['client'] },
    Saved: { noun: 'acknowledgement', summary: 'Acknowledges a `Save`.', from: ['server'], to: ['client'] },
    Failed: { noun: 'error response', summary: 'An error response.', from: ['server'], to: ['client'] },
    Load: { noun: 'read request', summary: 'A request to read a record.', from: ['server'], to: ['store'] },
    Record: {
      noun: 'record',
      summary: 'The current record. It also rejects a `Store` that is based on a stale version.',
      from: ['store'],
      to: ['server'],
    },
    Store: {
      noun: 'write request',
      summary: 'A request to replace the whole record.',
      from: ['server'],
      to: ['store'],
    },
    Stored: { noun: 'acknowledgement', summary: 'Acknowledges a `Store`.', from: ['store'], to: ['server'] },
    Install: {
      noun: 'installation request',
      summary: 'Switches a server to this version.',
      from: ['release'],
      to: ['server'],
      reliable: true,
    },
    Installed: { noun: 'confirmation', summary: 'Acknowledges an `Install`.', from: ['server'], to: ['release'] },
    Route: {
      noun: 'routing change',
      summary: 'The upgraded servers, and their share of the requests.',
      from: ['release'],
      to: ['router'],
      reliable: true,
    },
    Report: {
      noun: 'error report',
      summary: 'The numbers of requests and errors since the last report.',
      from: ['server'],
      to: ['release'],
    },
  },
  ifLost: 'A real deployment tool would retry until each server and the router confirm the change.',
  operations: {
    save: {
      summary: 'Set a field of a record.',
      role: 'client',
      args: {
        user: textArg('anna', 'The user whose record is changed.'),
        field: {
          type: 'choice',
          default: 'name',
          choices: ['name', 'email', 'photo'],
          summary: 'The field to set. Only the new version knows `photo`.',
        },
        value: textArg('Anna', 'The value to write.'),
      },
    },
    visit: {
      summary: 'Request a page. This is background traffic: the key events include only the requests that fail.',
      role: 'client',
      args: { user: textArg('anna', 'The user who requests the page.') },
    },
    release: { summary: 'Start the release of the new version.', role: 'release', args: {} },
    rollBack: { summary: 'Install the old version on all servers.', role: 'release', args: {} },
  },
  objects: [],
  show: (values) => show(values as Params),
  designChoices: [
    {
      name: 'preserving unknown fields',
      params: { keepUnknown: true },
      protects: ['no-field-lost'],
      hasActed: delivered('Store'),
      effect: 'Old code writes back the fields that it doesn’t know.',
      condition: 'Every version that rewrites a record must do this.',
      see: 'ch1-4/old-and-new-code#forward-compatibility',
      scenario: 'ch1-4/rolling-upgrade-keeps-field',
    },
    {
      name: 'a longer canary phase',
      isMitigation: true,
      // Rule of three: 3 / p requests include an error with a probability of 95%.
      params: ({ params: { tolerate, bugPer10000 } }) => ({
        window: Math.ceil((30_000 * (Number(tolerate) + 1)) / Number(bugPer10000)),
      }),
      protects: ['few-see-errors'],
      applies: ({ params: { bugPer10000 } }) => bugPer10000 !== 0,
      isRuledOut: (log, values) => hasDetectedBug(log, values as Params),
      hasActed: delivered('Served'),
      effect: 'The canary serves enough requests to show the bug with a probability of 95%.',
      condition: 'A rarer bug needs more requests.',
      cost: 'The release takes longer.',
      see: 'ch1-4/old-and-new-code#canary-releases',
      scenario: 'ch1-4/canary-long',
    },
  ],
  invariants: [noFieldLost, fewSeeErrors],
  stats: (view) => ({
    failed: view.operations.filter(({ status }) => status === 'fail').length,
    upgraded: view.byRole('server').filter(({ state }) => (state as ServerState).version === 'new').length,
  }),
};
