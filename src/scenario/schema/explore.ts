/** The schema of the `explore` key. */
import { EXPLORED_FAULT_KINDS } from '../explore-options';
import { anyTime } from './network';
import { choice, integer, list, name, optional, record } from './shape';

export const exploration = record('"explore"', {
  faults: optional(integer(1, 5), 'Maximum number of faults at a time. Default: 2.'),
  only: optional(
    list(choice('kind of fault', EXPLORED_FAULT_KINDS), 'a kind of fault', 1, EXPLORED_FAULT_KINDS.length),
    'The kinds of fault that may happen. Default: all; `power-cut` only for your own protocol with a disk, or a table of power cuts.',
  ),
  nodes: optional(
    list(name('node'), 'a node', 1, 256),
    'The nodes that may crash, pause or be partitioned. Default: all.',
  ),
  until: optional(anyTime, 'No fault starts after this time, so that later operations can show progress.'),
});
