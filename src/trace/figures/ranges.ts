/** Reads a `ranges` figure: the owner of each part of the key space, according to each node that has a map. */
import { firstWhere } from '../../base/structures/binary-search';
import { deepEqual, isRecord } from '../../base/plain';
import { valueAtPath } from '../labels/phrases';
import { statesOf } from '../state/state-index';
import { KIND } from '../trace';
import type { Plain, RangesFigure, Trace } from '../trace';
import { colourCode } from './data';
import type { RangesData, Segment } from './data';
import { hasRole, headOf, headingOf, nodesOf, setsAny, stateValues, visibleNodes } from './reader';
import type { Emit, FigureReader, Viewer } from './reader';
import { isList, member, textOf } from './values';

/** Maximum number of segments in a row. More are sampled. */
const MAX_SEGMENTS = 480;
/** Number of earlier writes that are searched for the previous map. */
const MAX_SEARCHED = 16;

/** A part of the key space, which ends at the fraction `to`. */
type Part = Pick<Segment, 'to' | 'owner' | 'label'>;

export function createRangesReader(trace: Trace, figure: RangesFigure, emit: Emit): FigureReader {
  const path = figure.bounds?.list ?? figure.owners ?? figure.members ?? '';
  const isShown = hasRole(trace, figure.role);
  const mayChange = setsAny(trace, [path]);
  const ring = figure.ring && [...figure.ring].sort((a, b) => a.at - b.at);
  const mapAt = (node: number, step: number): Plain | undefined => valueAtPath(path, stateValues(trace, node, step));

  return {
    kinds: [KIND.state],
    read(event) {
      const node = trace.node[event]!;
      if (isShown(node) && mayChange(event) && !deepEqual(mapAt(node, event - 1), mapAt(node, event)))
        emit({ event, part: 0, boxes: [], isNew: true });
    },
    at,
  };

  function at(step: number, viewer: Viewer): RangesData | undefined {
    const withMap = nodesOf(trace, figure.role).filter((node) => !isEmpty(mapAt(node, step)));
    const { nodes, omitted } = visibleNodes(withMap, viewer);
    if (nodes.length === 0) return undefined;
    const maps = nodes.map((node) => mapAt(node, step)!);
    const before = nodes.length === 1 ? previousMap(nodes[0]!, step, maps[0]!) : undefined;
    const parts = partsOf(before === undefined ? maps : [...maps, before]);
    const owners = [...new Set(parts.flat().map(({ owner }) => owner))].sort((a, b) => rankOf(a) - rankOf(b));
    const colours = new Map(owners.map((owner) => [owner, colourCode('owner', rankOf(owner))]));
    const ids = nodes.map((node) => trace.header.nodes[node]!.id);
    const rows = parts.map((row, k) => ({
      ...(before === undefined ? headingOf(trace, nodes[k]!, step, viewer) : { name: k === 0 ? 'now' : 'before' }),
      segments: sampled(row).map((part): Segment => {
        const ownersView = viewer.isObserver ? parts[ids.indexOf(part.owner)] : undefined;
        return {
          ...part,
          colour: colours.get(part.owner)!,
          stale: before === undefined && ownersView !== undefined && ownerAt(ownersView, part.to) !== part.owner,
          moved: before !== undefined && k === 0 && ownerAt(parts[1]!, part.to) !== part.owner,
        };
      }),
    }));
    return {
      is: 'ranges',
      ...headOf(figure),
      colours: owners.map((owner) => ({ colour: colours.get(owner)!, label: owner })),
      omitted,
      ring: ring !== undefined && nodes.length === 1,
      rows,
      moved: before === undefined ? undefined : movedBetween(parts[1]!, parts[0]!),
    };
  }

  /** Returns the position of a node among those of its role, which selects its colour. */
  function rankOf(id: string): number {
    const { nodes } = trace.header;
    const role = nodes.find((node) => node.id === id)?.role;
    return nodes.filter((node) => node.role === role).findIndex((node) => node.id === id);
  }

  function previousMap(node: number, step: number, now: Plain): Plain | undefined {
    const writes = statesOf(trace).writesOf(node, path.split('.')[0]!)!;
    const count = writes.before(step + 1);
    for (let k = count - 2; k >= Math.max(0, count - MAX_SEARCHED); k--) {
      const map = mapAt(node, writes.at(k));
      if (!deepEqual(map, now)) return isEmpty(map) ? undefined : map;
    }
    return undefined;
  }

  /** Divides the key space for each map. Sorted ranges are divided at the bounds of all maps, so that rows align. */
  function partsOf(maps: readonly Plain[]): readonly (readonly Part[])[] {
    const { bounds, owners, keys = [] } = figure;
    if (bounds !== undefined) {
      const lists = maps.map((map) =>
        itemsOf(map).map((range) => ({
          from: member(range, bounds.from) === '' ? '' : nameOf(member(range, bounds.from)),
          owner: nameOf(member(range, bounds.owner)),
        })),
      );
      const starts = [...new Set(lists.flat().map(({ from }) => from))].sort();
      return lists.map((list) =>
        evenParts(starts.map((start) => [start, list.filter(({ from }) => from <= start).at(-1)?.owner ?? ''])),
      );
    }
    return maps.map((map) => {
      if (owners !== undefined)
        return evenParts(Object.entries(map as object).map(([slot, owner]) => [slot, nameOf(owner as Plain)]));
      const members = itemsOf(map).map(nameOf);
      if (ring === undefined)
        return evenParts(keys.map(({ name, hash }) => [name, members[hash % members.length] ?? '']));
      const present = new Set(members);
      const arcs = ring
        .filter(({ node }) => present.has(node))
        .map(({ at: to, node }) => ({ to, owner: node, label: '' }));
      return arcs.length === 0 ? [] : [...arcs, { ...arcs[0]!, to: 1 }];
    });
  }
}

function isEmpty(map: Plain | undefined): boolean {
  return isList(map) ? map.length === 0 : !isRecord(map) || Object.keys(map).length === 0;
}

function itemsOf(map: Plain): readonly Plain[] {
  return isList(map) ? map : [];
}

function nameOf(value: Plain | undefined): string {
  return textOf(undefined, value ?? null);
}

function evenParts(entries: readonly (readonly [label: string, owner: string])[]): readonly Part[] {
  return entries.map(([label, owner], k) => ({ to: (k + 1) / entries.length, owner, label }));
}

/** Returns the owner of the keys just before a position. */
function ownerAt(parts: readonly Part[], position: number): string {
  const index = firstWhere(0, parts.length - 1, (i) => parts[i]!.to >= position);
  return parts[index]?.owner ?? '';
}

function sampled(parts: readonly Part[]): readonly Part[] {
  if (parts.length <= MAX_SEGMENTS) return parts;
  return evenParts(Array.from({ length: MAX_SEGMENTS }, (_, k) => ['', ownerAt(parts, (k + 1) / MAX_SEGMENTS)]));
}

function movedBetween(before: readonly Part[], now: readonly Part[]): NonNullable<RangesData['moved']> {
  const from = new Set<string>();
  let [share, start] = [0, 0];
  for (const end of [...before, ...now].map(({ to }) => to).sort((a, b) => a - b)) {
    if (end > start && ownerAt(before, end) !== ownerAt(now, end)) {
      share += end - start;
      from.add(ownerAt(before, end));
    }
    start = end;
  }
  return { share, from: [...from] };
}
