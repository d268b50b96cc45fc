/** Regions: the lanes of each region share a background with a line at each edge. */
import { nodeAt } from '../structure/lane-list';
import type { Frame } from '../frame/frame';
import { regionOf } from '../content/heads/head-facts';

export function drawRegions({ scene, lanes, laneFrom, laneTo, top, bottom, base, layers }: Frame): void {
  const { header } = scene.info;
  if (header.regions === undefined) return;
  const names = Object.keys(header.regions);
  const regionAt = (index: number): string => regionOf(header, scene.columns.nodes[nodeAt(lanes, index)]?.id ?? '');
  const height = Math.round(bottom - top);
  for (let from = laneFrom, to = from; from < laneTo; from = to) {
    const region = regionAt(from);
    while (to < laneTo && regionAt(to) === region) to++;
    if (region === '') continue;
    const className = names.indexOf(region) % 2 === 0 ? 'region' : 'region other';
    // Negative keys cannot collide with event keys.
    layers.bands.path(
      -1 - from,
      className,
      `M2 0H${(to - from) * lanes.lanePx - 2}V${height}H2z`,
      lanes.gutterPx + from * lanes.lanePx,
      top - base,
    );
  }
}
