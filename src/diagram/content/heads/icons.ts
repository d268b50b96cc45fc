/** The icons of the nodes. Each is one filled and stroked path in a square of `ICON_PX`. */
import type { NodeIcon } from '../../../base/node-icon';
import type { TraceHeader } from '../../../trace/trace';

export const ICON_PX = 16;

/** A `host` is a peer of a recording that has recorded nothing itself. */
export type HeadIcon = NodeIcon | 'host';

export const ICON_PATHS: { readonly [Icon in HeadIcon]: string } = {
  person: 'M4.8 4a3.2 3.2 0 1 1 6.4 0a3.2 3.2 0 1 1-6.4 0zM1.5 15.4a6.5 6 0 0 1 13 0z',
  application: 'M.5 2.5h15v12h-15zM.5 5.5h15',
  phone: 'M5 .5h6q1.5 0 1.5 1.5v12q0 1.5-1.5 1.5h-6q-1.5 0-1.5-1.5v-12q0-1.5 1.5-1.5zM6.5 12.5h3',
  server: 'M1.5 1.5h13v5h-13zM1.5 9.5h13v5h-13zM3.5 4h2M3.5 12h2',
  database: 'M1.5 3a6.5 2.4 0 0 1 13 0v10a6.5 2.4 0 0 1-13 0zM14.5 3a6.5 2.4 0 0 1-13 0M14.5 8a6.5 2.4 0 0 1-13 0',
  router: 'M5.5 .5h5v5h-5zM.5 10.5h5v5h-5zM10.5 10.5h5v5h-5zM7 5.5l-4 5M9 5.5l4 5',
  queue: 'M.5 4.5h15v8h-15zM6.5 4.5v8M9.5 4.5v8M12.5 4.5v8',
  lock: 'M2.5 7.5h11v8h-11zM4.5 7.5v-3a3.5 3.5 0 0 1 7 0v3M8 10v3',
  host: 'M1 8a7 7 0 1 1 14 0a7 7 0 1 1-14 0zM1 8h14M8 1c4 4 4 10 0 14c-4-4-4-10 0-14',
  node: 'M8 1.5l6 3.3v6.4l-6 3.3l-6-3.3v-6.4z',
};

export function iconOf({ show }: TraceHeader, name: string): NodeIcon {
  const icons = show?.icons ?? {};
  return Object.hasOwn(icons, name) ? icons[name]! : 'node';
}
