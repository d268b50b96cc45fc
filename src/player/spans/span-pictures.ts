/** The input and the result of drawing the steps of a span trace, as a timeline, a tree or a sequence diagram. */
import type { SpanSelection } from '../../trace/span-report/selection';
import type { TimelineStep, TimelineSteps } from '../deck';

export type Topic = Pick<TimelineStep, 'heading' | 'caption'> & { readonly selection?: SpanSelection };

export interface SpanPictures {
  readonly timeline: TimelineSteps;
  /** The events whose texts a sequence diagram shows. */
  readonly events?: readonly number[] | undefined;
  /** A sentence for each part that the pictures omit. */
  readonly omissions: readonly string[];
}

/** Groups the shapes of a highlight. The first step has none. */
export function currentStepSvg(shapes: string): string {
  return shapes === '' ? '' : `<g aria-current="step">${shapes}</g>`;
}
