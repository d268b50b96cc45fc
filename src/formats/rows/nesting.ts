/** Tests a reading of the durations against the nesting of the spans. It can refute a unit, but proves none. */
import { isSameProcess } from '../../spans/span';
import type { Span } from '../../spans/span';

/** A child can end after its parent by this share of the parent's duration, because some tracers round their starts. */
const TOLERATED_OVERHANG = 0.1;

/**
 * Whether most children start after their parent has ended. The durations are then too short by a unit. A consumer is
 * no evidence, because it usually starts later.
 */
export function areMostChildrenLate(spans: readonly Span[], endOf: (span: Span) => number | undefined): boolean {
  return areLate(nestingsOf(spans, endOf));
}

/**
 * Like `areMostChildrenLate`, but also true if half of the children in their parent's process end after it, although
 * they are shorter. A larger unit would put those inside their parent. Between processes, clock skew has that effect too.
 */
export function breaksNesting(spans: readonly Span[], endOf: (span: Span) => number | undefined): boolean {
  const nestings = nestingsOf(spans, endOf);
  const local = nestings.filter(
    ({ child, parent }) => child.kind !== 'server' && isSameProcess(child.process, parent.process),
  );
  const overhanging = local.filter(({ child, parent, parentEnd }) => {
    const [end = -Infinity, parentLength] = [endOf(child), parentEnd - parent.start!];
    return end - parentEnd > parentLength * TOLERATED_OVERHANG && end - child.start! < parentLength;
  });
  return areLate(nestings) || (overhanging.length > 0 && overhanging.length * 2 >= local.length);
}

interface Nesting {
  readonly child: Span;
  readonly parent: Span;
  readonly parentEnd: number;
}

function nestingsOf(spans: readonly Span[], endOf: (span: Span) => number | undefined): Nesting[] {
  const byTrace = new Map<string, Map<string, Span>>();
  for (const span of spans)
    byTrace.set(span.trace, (byTrace.get(span.trace) ?? new Map<string, Span>()).set(span.id, span));
  const nestings: Nesting[] = [];
  for (const child of spans) {
    const parent = child.parent === undefined ? undefined : byTrace.get(child.trace)!.get(child.parent);
    const parentEnd = parent && endOf(parent);
    if (parentEnd !== undefined && child.start !== undefined && child.kind !== 'consumer')
      nestings.push({ child, parent: parent!, parentEnd });
  }
  return nestings;
}

function areLate(nestings: readonly Nesting[]): boolean {
  return nestings.filter(({ child, parentEnd }) => child.start! > parentEnd).length * 2 > nestings.length;
}
