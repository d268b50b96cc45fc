/** Builds the sequence diagram of a short scenario in the page, because a round trip to the host takes several frames. */
import { sequenceDiagramOf } from '../../../src/diagram/content/sequence/diagram';
import type { SequenceDiagram } from '../../../src/diagram/content/sequence/rows';
import type { Requests } from '../../../src/rpc/messages';
import type { Run } from '../../store/store';

/** A run below this length is shown only once all its details and tracks have loaded. */
const MAX_EVENTS = 2_000;

/** Returns undefined if the diagram needs the trace, which only the host has. */
export function diagramInPage(run: Run, request: Requests['sequence']['args']): SequenceDiagram | undefined {
  const { hiddenFrom, clocks = 'recorded', ...part } = request;
  const { info, columns, details, tracks, sentence, ownPlacings } = run;
  const isSingleScenario = info.kind === 'scenario' && info.comparison === undefined && info.isPaired !== true;
  const isLoaded = run.complete && columns.length < MAX_EVENTS && details.get(columns.length - 1) !== undefined;
  const needsTrace = hiddenFrom !== undefined || clocks !== 'recorded';
  if (!isSingleScenario || !isLoaded || needsTrace || part.story !== true) return undefined;
  const pins = { fields: [], segments: () => [] };
  return sequenceDiagramOf({ info, columns, details, tracks, sentence, pins, placings: ownPlacings }, part);
}
