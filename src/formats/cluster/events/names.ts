/**
 * Joins the names of a node: its file, its ids and its addresses. A name can pass to another node, as the address of a
 * pod does, so each claim to a name has a time.
 */
import { firstWhere } from '../../../base/structures/binary-search';
import { addTo } from '../../../base/structures/collections';
import { createNodeNames } from '../../logs/node-names';
import type { NodeLog } from '../lines/node-logs';
import type { Hit } from '../lines/scan';
import type { System } from '../rules/select';
import { writerOf } from '../lines/shared-logs';
import { fill } from '../rules/template';

export interface Names {
  /**
   * Returns the node that has a name at a time. A node without a log keeps the name. Returns undefined if the name may
   * belong to one of several nodes.
   */
  resolve(name: string, t: number): string | undefined;
  /** Returns the logs that may own a name that no log claims. */
  possibleOwners(name: string): string[];
}

/** `node` logged the name as its own, or a line says that the name is an alias `of` another. */
type Claim = { readonly t: number; readonly node?: string; readonly of?: string };

const ADDRESS = /^(.*):(\d{2,5})$/;
const LOOPBACK = /^(?:localhost|127\.0\.0\.1|\[?::1\]?)(?=:\d+$)/;
const MAX_ALIAS_DEPTH = 4;

export function joinNames(logs: readonly NodeLog[], { rules }: System): Names {
  const usesIds = rules.some(({ self }) => self !== undefined);
  /** The logs that do not show the id of their node, as after a rotation. Any unknown name may be that id. */
  const unnamed = new Set<string>();
  let hasUnnamedNode = false;
  const claims = new Map<string, Claim[]>();
  /** The hosts that the lines mention with each port. */
  const hostsByPort = new Map<string, Set<string>>();
  for (const { name: node, lines } of logs) {
    const own = new Set<string>();
    const values = new Map<string, string>();
    const claim = (name: string | undefined, t: number, isRepeated = false): void => {
      if (name === undefined || (isRepeated && own.has(name))) return;
      own.add(name);
      addTo(claims, keyOf(name), { t, node });
    };
    for (const line of lines) {
      claim(writerOf(line), line.t, true);
      for (const hit of line.hits ?? []) {
        for (const name in hit.groups) values.set(name, hit.groups[name]!);
        const filled = (template: string | undefined): string | undefined => fill(template, (name) => values.get(name));
        const [alias, of] = [filled(hit.rule.alias?.name), filled(hit.rule.alias?.of)];
        claim(filled(hit.rule.self), line.t);
        if (alias !== undefined && of !== undefined) addTo(claims, keyOf(alias), { t: line.t, of });
        for (const template of usesIds ? addressTemplates(hit) : []) {
          const [, host, port] = ADDRESS.exec(keyOf(filled(template) ?? '')) ?? [];
          if (host) hostsByPort.set(port!, (hostsByPort.get(port!) ?? new Set()).add(host));
        }
      }
    }
    if (usesIds && own.size === 0) unnamed.add(node);
    hasUnnamedNode ||= usesIds && own.size === 0 && lines.some(({ hits }) => hits !== undefined);
  }
  for (const list of claims.values()) list.sort((a, b) => a.t - b.t);
  const spellings = createNodeNames();
  for (const { name } of logs) spellings.addWriter(name, undefined);
  const logged = new Set(logs.map(({ name }) => name));
  const withAddress = new Set(
    [...claims].flatMap(([key, list]) => (ADDRESS.exec(key)?.[1] ? list.flatMap(({ node }) => node ?? []) : [])),
  );
  const byFileName = new Map<string, string | undefined>();

  /** Matches `n2:7000`, `2` or `Node 2` with the file `n2`. */
  const fileOf = (name: string): string | undefined => {
    if (!byFileName.has(name)) {
      spellings.addPeer(name);
      const lane = spellings.isWriter(name) ? spellings.laneOf(name, undefined) : undefined;
      byFileName.set(name, logs.find((log) => lane !== undefined && spellings.isSame(log.name, lane))?.name);
    }
    return byFileName.get(name);
  };
  // A spelling is fixed by its first use, so the names of the files go first.
  for (const name of logged) spellings.addressOf(name);

  function resolve(name: string, t: number, depth: number): string | undefined {
    const list = claims.size === 0 ? undefined : claims.get(keyOf(name));
    if (list !== undefined && depth < MAX_ALIAS_DEPTH) {
      const { node, of } = list[Math.max(0, firstWhere(0, list.length, (i) => list[i]!.t > t) - 1)]!;
      const target = node ?? resolve(of!, t, depth + 1);
      return target !== undefined && logged.has(target) ? target : (list.findLast((each) => each.node)?.node ?? target);
    }
    return fileOf(name) ?? byPort(name);
  }

  /** A port identifies a node if the logs mention it with only one host. */
  function byPort(name: string): string | undefined {
    const [, host, port] = ADDRESS.exec(keyOf(name)) ?? [];
    const owners = new Set(claims.get(`:${port}`)?.flatMap(({ node }) => node ?? []));
    const hosts = new Set(hostsByPort.get(port!)).add(host!);
    if (owners.size === 1 && hosts.size === 1) return [...owners][0];
    return hasUnnamedNode || [...owners].some((node) => !withAddress.has(node)) ? undefined : name;
  }

  return {
    resolve: (name, t) => resolve(name, t, 0),
    possibleOwners: (name) =>
      logged.has(name) || !usesIds
        ? []
        : ADDRESS.test(name)
          ? [...logged].filter((node) => !withAddress.has(node))
          : [...unnamed],
  };
}

function keyOf(name: string): string {
  return name.toLowerCase().replace(LOOPBACK, 'localhost');
}

function addressTemplates({ rule }: Hit): (string | undefined)[] {
  return [rule.self, rule.alias?.of, rule.cluster?.node, rule.leader?.node, rule.send?.to, rule.receive?.from];
}
