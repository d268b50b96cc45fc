/** RPC types for exporting the diagram as an image. */

import type { SequenceDiagram } from '../diagram/content/sequence/rows';
import type { SequenceSigns } from '../diagram/content/sequence/signs';
import type { IncidentChoice } from '../diagram/content/sequence/spans/incident-part';
import type { Pair } from '../base/pair';
import type { ClockMode } from '../trace/clocks/labels';
import type { Fold } from '../diagram/structure/folds';
import type { LaneOwners } from '../diagram/structure/shared-lanes';
import type { Incident } from '../trace/incident/incident';
import type { SavedFolds } from '../trace/span-report/tree-folds';
import type { EventBits } from './event-bits';

export interface PictureFold extends Fold {
  readonly event: number;
}

/**
 * A linearization point, at the fraction `share` between event `after` and the next. `number` is its 1-based position
 * in the order.
 */
export interface PictureLinearizationPoint {
  readonly event: number;
  readonly number: number;
  readonly after: number;
  readonly share: number;
}

/** The parts of a trace that can be exported. */
export type PicturePart = 'whole' | 'window' | 'selection';

/** A snapshot of the view, so that the exported image matches it. All indices are event indices. */
export interface PictureScene {
  readonly run: number;
  readonly step: number;
  readonly spacing: 'even' | 'scale' | 'compressed';
  readonly timeDirection: 'down' | 'right';
  /** Whether the editor has a dark theme. */
  readonly dark: boolean;
  /** Names of nodes whose lanes come first, and of those whose lanes are hidden. */
  readonly laneOrder: readonly string[];
  readonly hiddenLanes: readonly string[];
  readonly laneOwners?: LaneOwners;
  /** The node whose perspective is shown, and the last of its own events that it knows (-1 for none). */
  readonly seenAs?: { readonly node: string; readonly event: number };
  /** The clock values shown next to the events. */
  readonly clocks: ClockMode;
  /** State fields that are drawn as strips along their lanes. */
  readonly pins: readonly { readonly node: string; readonly path: string }[];
  /** The linearization points, if a check was run, and the invoke event of the operation that failed it, or -1. */
  readonly places: readonly PictureLinearizationPoint[];
  readonly unplaced: number;
  /** Set if only the events of the story are shown. */
  readonly story?: true;
  /** Set if the scenario's main picture is shown instead of the messages. */
  readonly mainPicture?: true;
  /** Absent for the space-time diagram and for a main picture. */
  readonly view?: 'sequence';
  /** Set if the spans are shown as a tree. */
  readonly tree?: { readonly folds: SavedFolds | undefined };
  /** The span to which the view is narrowed. */
  readonly focusSpan?: number | undefined;
  /** The finding that the sequence diagram of a span trace marks, and its opened folds. */
  readonly incidentChoice?: IncidentChoice | undefined;
  /** Set if a comparison shows two stories. An image then has these scenes instead. */
  readonly stories?: Pair<PictureScene>;
  /** The folded ranges, each with the event that represents it. */
  readonly folds: readonly PictureFold[];
  /** `selection` is absent if no event is marked. */
  readonly parts: { readonly [P in PicturePart]?: PictureEvents };
}

/** The visible events of a part. */
export interface PictureEvents {
  readonly total: number;
  /** The events in order, up to the number that an image can draw individually. */
  readonly events: Int32Array;
  /** All visible events, if there are more than that. */
  readonly all?: EventBits;
}

/** The action to perform with the exported diagram. `report` responds to the command `reportScene`. */
export type PictureUse = 'save' | 'copyMermaid' | 'previewMermaid' | 'report';

/** A request to the webview to rasterize an SVG. */
export interface RasterRequest {
  readonly id: number;
  readonly svg: string;
}
export type RasterResponse = { readonly id: number } & ({ readonly png: ArrayBuffer } | { readonly problem: string });

export interface SequenceRequest extends Pick<
  PictureScene,
  'run' | 'step' | 'laneOrder' | 'hiddenLanes' | 'laneOwners' | 'folds'
> {
  readonly events: Int32Array;
  /** True if `events` belong to the story. */
  readonly story: boolean;
  /** What the diagram of a span trace shows. */
  readonly incident?: Incident | undefined;
  readonly viewPx: number;
  readonly clocks?: ClockMode;
  /** The first event that an open question hides. */
  readonly hiddenFrom?: number | undefined;
  /** With `hiddenFrom`: whether the reader has reached the result. */
  readonly showsResult?: boolean;
  /** With `hiddenFrom`: the visible events of the whole story, for which the lanes are laid out. */
  readonly wholeEvents?: Int32Array | undefined;
}

/** Has one of its fields. */
export interface SequenceResponse {
  readonly diagram?: SequenceDiagram;
  readonly authored?: AuthoredSequence;
}

/** An author's diagram, which Mermaid renders. */
interface AuthoredSequence {
  readonly source: string;
  readonly signs?: SequenceSigns | undefined;
  /** The events of each message and note, in source order. */
  readonly lines: readonly (readonly number[])[];
  /** Set if Mermaid's limit leaves only this range of the events. */
  readonly truncated?: { readonly from: number; readonly to: number };
}
