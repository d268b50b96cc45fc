/**
 * Resolves the names in a log to lanes. A *writer* is a node that wrote a line, and a *peer* is a node that a line
 * names as the other end of a message. One process can have several names: the container `shop-n1-1`, the peer
 * `n1:7000` and the writer `N1`. Several processes can have one name.
 *
 * Add all peers first, then all writers, and then resolve the names.
 */
import { memoize } from '../../base/structures/memoize';
import { nodeName } from '../../trace/names';
import type { LogSource } from './log-lines';

export interface NodeNames {
  /** `isSender` is true if the line receives from the peer. */
  addPeer(name: string, isSender?: boolean): void;
  /** True if some line sends to or receives from a node with this name. */
  isPeer(name: string): boolean;
  isSame(name: string, other: string): boolean;
  /** Returns the part of a container or file name that is the name of a peer. */
  peerIn(source: LogSource): string | undefined;
  /** Returns `peerIn`, or else the name of the file, pod or container, without the number of a first replica. */
  nameOf(source: LogSource): string;
  /** `instance` distinguishes processes with the same name: a container, a host or a process id. */
  addWriter(name: string, instance: string | undefined): void;
  /** True if the name refers to a writer. */
  isWriter(name: string): boolean;
  /** Returns the one spelling of a writer or a peer. It is the first that this function sees. */
  addressOf(name: string): string;
  /** Returns the address, or a name with the instance if several processes have the address. */
  laneOf(name: string, instance: string | undefined): string;
}

const NUMBERED = /^(\p{L}*)(\d+)$/u;
const LOOPBACK = /^(?:localhost|127\.|0\.0\.0\.0|::1$)/;
const MIN_EPHEMERAL_PORT = 32_768;
const MAX_SEGMENTS = 12;

export function createNodeNames(): NodeNames {
  /** `Node #2`, `node-2` and `node2` have one key. */
  const keyOf = memoize((name: string) =>
    nodeName(name)
      .toLowerCase()
      .replace(/(?<=\p{L})[ #_-]+(?=\d)/gu, ''),
  );
  const peers = new Set<string>();
  /** The peers, their hosts and the first labels of these. */
  const peerNames = new Set<string>();
  const peersByNumber = new Map<string, string[]>();
  const writers = new Map<string, { readonly name: string; readonly instances: Set<string> }>();
  const writersByNumber = new Map<string, string[]>();
  const writersByHost = new Map<string, string[]>();
  /** The peers that first appear as a sender with an ephemeral port. The port is not part of their lane's name. */
  const clients = new Set<string>();
  const spellings = new Map<string, string>();

  const peerIn = memoize(({ name }: LogSource) => {
    const segments = [...name.matchAll(/[^-_./]+/g)].slice(0, MAX_SEGMENTS);
    if (peerNames.has(keyOf(name))) return name;
    for (let length = segments.length; length > 0; length--) {
      for (let from = segments.length - length; from >= 0; from--) {
        const last = segments[from + length - 1]!;
        const part = name.slice(segments[from]!.index, last.index + last[0].length);
        if (/\p{L}/u.test(part) && peerNames.has(keyOf(part))) return part;
      }
    }
    return undefined;
  });

  /** Returns the key of the writer that a name refers to. */
  const writerOf = (name: string): string | undefined => {
    const key = keyOf(name);
    if (writers.has(key)) return key;
    const { host, label, port } = partsOf(key);
    if (!LOOPBACK.test(host)) {
      const named = [host, label].find((each) => writers.has(each));
      const onHost = port === undefined || port >= MIN_EPHEMERAL_PORT ? only(writersByHost.get(host)) : undefined;
      if ((named ?? onHost) !== undefined) return named ?? onHost;
    }
    // `2` and `S2` abbreviate `Server 2`, unless there is also a `Shard 2`.
    const [, letters = '', number = ''] = NUMBERED.exec(key) ?? [];
    return only(
      writersByNumber.get(number)?.filter((writer) => {
        const other = writer.slice(0, -number.length);
        if (other !== '') return other.startsWith(letters) || (other.length === 1 && letters.startsWith(other));
        return peersByNumber.get(number)?.every((peer) => peer === key || peer === number);
      }),
    );
  };

  const addressOf = memoize((name: string) => {
    const writer = writerOf(name);
    const key = writer ?? keyOf(name);
    if (writer === undefined && clients.has(key)) return name.replace(/:\d+$/, '');
    if (!spellings.has(key)) spellings.set(key, key === keyOf(name) ? nodeName(name) : writers.get(key)!.name);
    return spellings.get(key)!;
  });

  return {
    addPeer(name, isSender = false) {
      const key = keyOf(name);
      if (peers.has(key)) return;
      peers.add(key);
      const { host, label, port = 0 } = partsOf(key);
      if (isSender && port >= MIN_EPHEMERAL_PORT) clients.add(key);
      for (const each of LOOPBACK.test(host) ? [key] : [key, host, label]) peerNames.add(each);
      addTo(peersByNumber, NUMBERED.exec(key)?.[2], key);
    },
    isPeer: memoize((name: string) => {
      const key = keyOf(name);
      // `Node 2` is the peer `2`, and the reverse.
      const [, letters, number = ''] = NUMBERED.exec(key) ?? [];
      return (
        peerNames.has(key) || (letters === '' ? peersByNumber.has(number) : name.includes(' ') && peers.has(number))
      );
    }),
    isSame: (name, other) => keyOf(name) === keyOf(other),
    peerIn,
    nameOf: (source) =>
      peerIn(source) ?? (source.isContainer ? source.name.replace(/(?<=\d)[-_]1$|\/.*/, '') : source.name),
    addWriter(name, instance) {
      const key = keyOf(name);
      if (!writers.has(key)) {
        writers.set(key, { name: nodeName(name), instances: new Set() });
        addTo(writersByNumber, NUMBERED.exec(key)?.[2], key);
        addTo(writersByHost, partsOf(key).host, key);
      }
      if (instance !== undefined) writers.get(key)!.instances.add(instance);
    },
    isWriter: (name) => writerOf(name) !== undefined,
    addressOf,
    laneOf(name, instance) {
      const address = addressOf(name);
      if (instance === undefined || (writers.get(keyOf(name))?.instances.size ?? 0) < 2) return address;
      return keyOf(instance).includes(keyOf(name)) ? instance : `${address} (${instance})`;
    },
  };
}

/** Splits `n1.raft.local:7000` into its host, the host's first label and the port. */
function partsOf(name: string): { readonly host: string; readonly label: string; readonly port: number | undefined } {
  const [, host = name, port] = /^(.+):(\d{2,5})$/.exec(name) ?? [];
  return { host, label: /^\p{L}[^.]*/u.exec(host)?.[0] ?? host, port: port === undefined ? undefined : Number(port) };
}

/** Lists longer than this are ambiguous anyway, so they stop growing. */
const MAX_ALTERNATIVES = 16;

function addTo(lists: Map<string, string[]>, name: string | undefined, item: string): void {
  if (name === undefined) return;
  const list = lists.get(name) ?? [];
  if (list.length < MAX_ALTERNATIVES) lists.set(name, [...list, item]);
}

function only(list: readonly string[] | undefined): string | undefined {
  return list?.length === 1 ? list[0] : undefined;
}
