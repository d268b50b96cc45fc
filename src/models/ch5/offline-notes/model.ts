/**
 * Offline editing: several devices edit the same notes without a network, and sync through a server.
 *
 * Follows Kleppmann, "Designing Data-Intensive Applications", chapter 5, "Clients with offline operation". The
 * definition of a conflict is from the CouchDB documentation, "Replication and conflict model": a change to a version
 * that is no longer the latest. CouchDB detects conflicts per document, which is `keep-both` here.
 */
import type { Model } from '../../../kernel/api/model';
import { changed, delivered } from '../../parts/evidence';
import { device } from './device';
import { invariants } from './invariants';
import { server } from './server';
import { show } from './show';
import { params } from './state';
import type { ServerState } from './state';

const textArg = (summary: string, value: string) => ({ type: 'text', default: value, maxChars: 80, summary }) as const;
const note = textArg('The name of the note.', 'trip');
const field = textArg('The field of the note.', 'plan');

export const model: Model = {
  id: 'offline-notes',
  title: 'Offline editing',
  chapter: 'ch5',
  source:
    'Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5, Clients with offline operation; Apache ' +
    'CouchDB documentation, Replication and conflict model',
  see: 'ch5/offline-clients',
  summary:
    'Devices edit the same notes offline. When they sync again, the server must detect and resolve their ' +
    'conflicting edits.',
  simplifications: [
    'All devices sync through one server, which orders the changes. CouchDB replicates between any two nodes.',
    'The three-way merge compares whole fields, not lines or characters. Two concurrent edits conflict even if their texts are equal.',
    'Devices poll for changes at a fixed interval, and retry without backoff.',
    'The change log and the tombstones are never compacted.',
  ],
  params,
  roles: {
    device: {
      summary: 'Stores a copy of all notes, and applies edits to it immediately.',
      icon: 'phone',
      names: ['phone', 'laptop'],
      min: 1,
      max: 6,
      process: device,
    },
    server: {
      summary: 'Orders and merges the changes of all devices.',
      icon: 'server',
      names: ['server'],
      min: 1,
      max: 1,
      process: server,
    },
  },
  messages: {
    Push: {
      noun: 'upload',
      summary: 'Unacknowledged local changes, and the device’s position in the server’s log.',
      from: ['device'],
      to: ['server'],
    },
    Pushed: {
      noun: 'acknowledgement',
      summary: 'Acknowledges changes, and returns the notes that have changed.',
      from: ['server'],
      to: ['device'],
    },
    Pull: {
      noun: 'request for changes',
      summary: 'Requests the changes after the device’s position in the server’s log.',
      from: ['device'],
      to: ['server'],
    },
    Changes: {
      noun: 'list of changes',
      summary: 'The notes that have changed since that position.',
      from: ['server'],
      to: ['device'],
    },
  },
  operations: {
    edit: {
      summary: 'Write a field of a note.',
      role: 'device',
      args: { note, field, value: textArg('The new text.', 'by train to Rome') },
    },
    resolve: {
      summary: 'Resolve a conflict with a text that replaces all versions.',
      role: 'device',
      args: { note, field, value: textArg('The new text.', 'by train to Rome') },
    },
    delete: { summary: 'Delete a note.', role: 'device', args: { note } },
    read: { summary: 'Read a note.', role: 'device', args: { note } },
  },
  objects: [],
  show,
  designChoices: [
    {
      name: 'keeping both versions',
      params: { merge: 'keep-both' },
      opposite: { name: 'last write wins', params: { merge: 'last-write' } },
      protects: ['no-edit-lost'],
      hasActed: changed('conflicts'),
      effect: 'The server detects the conflict from the base version of each edit, and keeps both.',
      cost: 'The user must resolve every conflict.',
      see: 'ch5/offline-clients#conflict-detection-and-three-way-merge',
      scenario: 'ch5/offline-keep-both',
    },
    {
      name: 'a three-way merge',
      params: { merge: 'three-way' },
      opposite: { name: 'last write wins', params: { merge: 'last-write' } },
      protects: ['no-edit-lost'],
      hasActed: delivered('Push'),
      effect: 'The server compares both edits with their base, and applies changes to different fields.',
      cost: 'The user must choose if both edits change the same field.',
      see: 'ch5/offline-clients#conflict-detection-and-three-way-merge',
      scenario: 'ch5/offline-three-way',
    },
  ],
  invariants,
  stats: (view) => ({
    conflicts: (view.byRole('server')[0]!.state as ServerState).conflicts.length,
    discarded: (view.byRole('server')[0]!.state as ServerState).discarded.length,
  }),
};
