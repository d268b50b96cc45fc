/**
 * Converts a parsed value to the scenario that the kernel runs: fills in defaults, tags variants with their kind, and
 * adds units to field names.
 */
import type { Plain, PlainObject } from '../../base/plain';
import type { Model, ParamSpecs } from '../../kernel/api/model';
import { DEFAULT_LIMITS } from '../../kernel/api/spec';
import type {
  Distribution,
  FaultSpec,
  LinkProperties,
  NetworkSpec,
  RepeatSpec,
  WorkloadItem,
  WorldSpec,
} from '../../kernel/api/spec';
import type { EventRule } from '../../trace/match';
import { oneLine } from '../../base/wording/text';
import { objectFor } from '../../check/specification';
import { FAULT_KINDS } from '../schema/faults';
import type { EventRuleValue } from '../schema/rules';
import type { FaultValue } from '../schema/faults';
import type { DistributionValue, LatencyValue, LinkValue, MixturePart, NetworkValue } from '../schema/network';
import { boundOf } from '../schema/scenario';
import type { ScenarioValue } from '../schema/scenario';
import type { PanelsValue } from '../schema/panels';
import type { VaryValue } from '../schema/vary';
import { drawOf } from '../schema/draws';
import { DEFAULT_TABLE_RUNS, DEFAULT_UNTIL_US } from '../schema/limits';
import type { Axis, Expectation, PanelsSpec, Scenario, ScenarioNote, Span, Vary } from '../scenario';
import { setupHash } from '../same-outcome';
import { nodesAt } from '../schema/scope';
import type { Scope } from '../schema/scope';
import { paramValue, valuesOf } from '../vary/choice';
import { valueAt } from './yaml-tree';
import type { Tree } from './yaml-tree';
import { highlightOf } from './highlight';

export const DEFAULT_LATENCY_US = 10_000;
const DEFAULT_SEED = 1;

/** Omits a verdict that was stored for another setup. */
function currentVerdict({ verdict }: ScenarioValue, world: WorldSpec): ScenarioValue['verdict'] {
  return verdict?.setup === undefined || verdict.setup === setupHash(world) ? verdict : undefined;
}

/** Resolves a scenario. `value` must have been parsed from `root` without errors. */
export function resolve(value: ScenarioValue, root: Tree, model: Model, nodes: ReadonlyMap<string, string>): Scenario {
  const maxRuns = value.limits?.runs ?? DEFAULT_TABLE_RUNS;
  const expect = (value.expect ?? []).map((item, i) =>
    expectationOf(item, value.sessions, model, spanOf(root, 'expect', i)),
  );
  const world = worldOf(value, model, nodes, expect);
  const verdict = currentVerdict(value, world);
  return {
    title: world.title,
    ...(value.about === undefined ? {} : { about: value.about }),
    ...layoutHintsOf(value),
    covers: value.covers ?? [],
    world,
    faultSpans: world.faults.map((_, i) => spanOf(root, 'faults', i)),
    workloadSpans: world.workload.map((_, i) => spanOf(root, 'workload', i)),
    untilSpan: valueAt(root, 'until')?.span,
    expect,
    ...(verdict && { verdict: verdictOf(verdict, valueAt(root, 'verdict') ?? root, world, expect) }),
    ...(verdict !== value.verdict && { staleVerdictSpan: (valueAt(valueAt(root, 'verdict'), 'setup') ?? root).span }),
    ...(value.clocks && { clockSpans: clockSpansOf(valueAt(root, 'clocks')) }),
    ...(value.labels && {
      labels: value.labels.filter((label) => label !== undefined),
      labelSpans: value.labels.flatMap((label, i) => (label === undefined ? [] : spanOf(root, 'labels', i))),
    }),
    ...(value.panels && { panels: panelsOf(value.panels, { nodes, regions: value.regions ?? {} }) }),
    ...(value.linearization === true && { showsLinearization: true }),
    ...(value.sessions === undefined ? {} : { sessions: value.sessions }),
    ...(value.vary === undefined ? {} : { vary: varyOf(value.vary, world, maxRuns) }),
    notes: (value.notes ?? []).map((item, i) => noteOf(item, itemOf(root, 'notes', i))),
    ...(value.explore === undefined ? {} : { explore: value.explore }),
    ...(value.compare === undefined ? {} : { compare: { node: value.compare.node, with: value.compare.with } }),
  };
}

function worldOf(
  value: ScenarioValue,
  model: Model,
  nodes: ReadonlyMap<string, string>,
  expect: Scenario['expect'],
): WorldSpec {
  const { runs: _, ...limits } = value.limits ?? {};
  const params = withDefaults(model.params, value.params);
  const optIns = optInsOf(model, params, expect);
  return {
    title: value.title ?? '',
    model,
    params,
    seed: value.seed ?? DEFAULT_SEED,
    nodes: [...nodes].map(([id, role]) => ({ id, role })),
    network: {
      ...networkOf(value.network ?? {}),
      ...(value.regions === undefined ? {} : { regionOf: regionOf(value.regions) }),
    },
    ...(value.starts === undefined ? {} : { starts: value.starts }),
    clocks: clocksOf(value.clocks ?? {}),
    ...(value.disks === undefined ? {} : { disks: disksOf(value.disks) }),
    workload: (value.workload ?? []).map((item) => operationOf(item, model.operations[item.op]!.args)),
    faults: (value.faults ?? []).map((fault) => faultOf(fault, { nodes, regions: value.regions ?? {} })),
    untilUs: value.until ?? DEFAULT_UNTIL_US,
    limits: { ...DEFAULT_LIMITS, ...limits },
    ...(optIns.length === 0 ? {} : { optIns }),
  };
}

function layoutHintsOf({
  story,
  lanes,
  icons,
  groups,
}: ScenarioValue): Pick<Scenario, 'story' | 'lanes' | 'icons' | 'groups'> {
  return {
    ...(story && { story }),
    ...(lanes && { lanes: lanes.filter((name) => name !== undefined) }),
    ...(icons && { icons }),
    ...(groups && { groups }),
  };
}

function clockSpansOf(clocks: Tree | undefined): NonNullable<Scenario['clockSpans']> {
  return clocks?.kind === 'map' ? clocks.entries.map(({ key, keySpan }) => ({ node: key, span: keySpan })) : [];
}

function verdictOf(
  { at, text, result, background, highlight, remedy, neutral, setup: hash }: NonNullable<ScenarioValue['verdict']>,
  tree: Tree,
  { model: _model, ...setup }: WorldSpec,
  expect: readonly Expectation[],
): NonNullable<Scenario['verdict']> {
  return {
    at: at && ({ ...at } as EventRule),
    text: oneLine(text),
    ...(result !== undefined && { result: oneLine(result) }),
    ...(background && { background: background.map((rule) => ({ ...rule }) as EventRule) }),
    ...(highlight && { highlight: highlightOf(highlight, tree) }),
    hasSetupHash: hash !== undefined,
    span: (valueAt(tree, 'text') ?? tree).span,
    isFailure: remedy === false || at === undefined,
    ...(neutral === true && { isNeutral: true }),
    setup,
    expect,
  };
}

function optInsOf({ invariants }: Model, params: PlainObject, expect: readonly Expectation[]): string[] {
  const named = expect.map(invariantOf);
  return invariants.filter(({ id, isOptIn }) => isOptIn?.(params) === true && named.includes(id)).map(({ id }) => id);
}

function invariantOf(expectation: Expectation): string | undefined {
  if ('invariant' in expectation) return expectation.invariant;
  return expectation.kind === 'event' && expectation.rule.kind === 'violation' ? expectation.rule.name : undefined;
}

function operationOf(
  { at, after, wait, client, op, args = {}, repeat, ifRead }: NonNullable<ScenarioValue['workload']>[number],
  specs: ParamSpecs,
): WorkloadItem {
  // An argument that is a map is a distribution if the operation repeats, and otherwise a value from a read.
  const maps = Object.entries(args).filter(([, value]) => typeof value === 'object');
  const drawn = repeat === undefined ? [] : maps;
  const computed = repeat === undefined ? maps[0] : undefined;
  return {
    atUs: at ?? wait ?? 0,
    ...(after === undefined ? {} : { after: { ...after } as EventRule }),
    client,
    op,
    args: withDefaults(
      specs,
      Object.fromEntries(Object.entries(args).filter(([, value]) => typeof value !== 'object')),
    ),
    ...(ifRead === undefined ? {} : { ifRead }),
    ...(computed === undefined ? {} : { readPlus: readPlusOf(...computed) }),
    ...(repeat === undefined ? {} : { repeat: repeatOf(repeat) }),
    ...(drawn.length === 0
      ? {}
      : {
          draws: Object.fromEntries(drawn.map(([name, value]) => [name, drawOf(specs[name]!, value as PlainObject)])),
        }),
  };
}

function readPlusOf(argument: string, value: Plain): NonNullable<WorkloadItem['readPlus']> {
  return { argument, amount: (value as { readonly readPlus: number }).readPlus };
}

function repeatOf({
  count,
  every,
  whenDone,
}: {
  readonly count: number;
  readonly every?: LatencyValue;
  readonly whenDone?: number;
}): RepeatSpec {
  return { count, every: latencyOf(every ?? 0), ...(whenDone === undefined ? {} : { whenDone }) };
}

/** Returns all parameters in spec order, with the default for each one that is not given. */
function withDefaults(specs: ParamSpecs, given: PlainObject = {}): PlainObject {
  return Object.fromEntries(
    Object.entries(specs).map(([key, spec]) => [key, Object.hasOwn(given, key) ? given[key]! : spec.default]),
  );
}

function networkOf(value: NetworkValue): NetworkSpec {
  return {
    latency: { kind: 'constant', us: DEFAULT_LATENCY_US },
    loss: 0,
    duplicate: 0,
    ...linkOf(value),
    links: (value.links ?? []).map(({ from, to, between, ...link }) => ({
      from: from ?? between![0]!,
      to: to ?? between![1]!,
      ...(between === undefined ? {} : { both: true as const }),
      ...linkOf(link),
    })),
  };
}

function regionOf(regions: NonNullable<ScenarioValue['regions']>): { readonly [node: string]: string } {
  return Object.fromEntries(Object.entries(regions).flatMap(([region, ids]) => ids.map((id) => [id, region])));
}

function linkOf({ latency, loss, duplicate, queue, ordered, retransmit }: LinkValue): Partial<LinkProperties> {
  return {
    ...(latency === undefined ? {} : { latency: latencyOf(latency) }),
    ...(loss === undefined ? {} : { loss }),
    ...(duplicate === undefined ? {} : { duplicate }),
    ...(queue === undefined ? {} : { queue: { capacity: queue.capacity, serviceUs: queue.service } }),
    ...(ordered === undefined ? {} : { ordered }),
    ...(retransmit === undefined ? {} : { retransmitUs: retransmit }),
  };
}

function latencyOf(value: LatencyValue): Distribution {
  return typeof value === 'number' ? { kind: 'constant', us: value } : distributionOf(value);
}

function distributionOf(value: DistributionValue | MixturePart): Distribution {
  const { constant, uniform, normal, exponential, pareto } = value;
  if (constant !== undefined) return { kind: 'constant', us: constant };
  if (uniform !== undefined) return { kind: 'uniform', minUs: uniform[0]!, maxUs: uniform[1]! };
  if (normal !== undefined) return { kind: 'normal', meanUs: normal.mean, sdUs: normal.sd };
  if (exponential !== undefined) return { kind: 'exponential', meanUs: exponential.mean };
  if (pareto !== undefined) return { kind: 'pareto', scaleUs: pareto.scale, shape: pareto.shape };
  const { mixture, plus, of } = value as DistributionValue;
  if (plus !== undefined)
    return of === undefined ? { kind: 'constant', us: plus } : { kind: 'plus', plusUs: plus, of: distributionOf(of) };
  return { kind: 'mixture', parts: mixture!.map((part) => ({ weight: part.weight, of: distributionOf(part) })) };
}

function clocksOf(value: NonNullable<ScenarioValue['clocks']>): WorldSpec['clocks'] {
  return Object.fromEntries(
    Object.entries(value).map(([node, { offset = 0, drift = 0, uncertainty = 0 }]) => [
      node,
      { offsetUs: offset, driftPpm: drift, uncertaintyUs: uncertainty },
    ]),
  );
}

function disksOf(value: NonNullable<ScenarioValue['disks']>): WorldSpec['disks'] & object {
  return Object.fromEntries(Object.entries(value).map(([node, { sync }]) => [node, { syncUs: latencyOf(sync) }]));
}

function faultOf(value: FaultValue, scope: Pick<Scope, 'nodes' | 'regions'>): FaultSpec {
  const expanded = (names: readonly string[]): readonly string[] => names.flatMap((name) => nodesAt(name, scope));
  const kind = FAULT_KINDS.find((each) => value[each] !== undefined)!;
  switch (kind) {
    case 'lose': {
      const { resend, ...rule } = value.lose!;
      return { kind, ...rule, ...(resend === true && { resend }) };
    }
    case 'delay': {
      const { by, ...rule } = value.delay!;
      return { kind, byUs: by, ...rule };
    }
    case 'duplicate': {
      const { after, ...rule } = value.duplicate!;
      return { kind, ...(after === undefined ? {} : { afterUs: after }), ...rule };
    }
    case 'crash': {
      const { node, at, after, before, for: length, loseSent } = value.crash!;
      const restart = length === undefined ? value.crash!.restart : (at ?? 0) + length;
      const lost = loseSent === undefined ? {} : { loseSentUs: loseSent === 'all' ? Infinity : loseSent };
      if (at !== undefined)
        return { kind, node, atUs: at, ...(restart === undefined ? {} : { restartUs: restart }), ...lost };
      const on = after === undefined ? 'before' : 'after';
      return {
        kind,
        node,
        on,
        event: { ...(after ?? before) } as EventRule,
        ...(restart === undefined ? {} : { restartAfterUs: restart }),
        ...lost,
      };
    }
    case 'pause': {
      const { node, at = 0, after, until, for: length, every } = value.pause!;
      if (after !== undefined) return { kind, node, ...triggerOf(after), forUs: length as number };
      if (every === undefined) return { kind, node, atUs: at, forUs: length as number };
      return {
        kind,
        node,
        atUs: at,
        forUs: 0,
        ...(until === undefined ? {} : { untilUs: until }),
        again: { every: latencyOf(every), lasts: latencyOf(length) },
      };
    }
    case 'partition': {
      const { groups, from, to, resend } = value.partition!;
      return {
        kind,
        ...periodOf(value.partition!),
        cut: groups === undefined ? { from: expanded(from!), to: expanded(to!) } : { groups: groups.map(expanded) },
        ...(resend === true && { resend }),
      };
    }
    case 'clock': {
      const { node, at, jump, drift } = value.clock!;
      return {
        kind,
        node,
        atUs: at,
        ...(jump === undefined ? {} : { jumpUs: jump }),
        ...(drift === undefined ? {} : { driftPpm: drift }),
      };
    }
    case 'slow': {
      const { node, factor, every, for: length, ...times } = value.slow!;
      if (every === undefined)
        return { kind, node, ...periodOf({ ...times, for: length as number | undefined }), factor };
      return { kind, node, ...timeRange(times), factor, again: { every: latencyOf(every), lasts: latencyOf(length!) } };
    }
    case 'lie': {
      const { node, behaviour, args } = value.lie!;
      return { kind, node, behaviour, ...timeRange(value.lie!), args: args ?? {} };
    }
    case 'disk': {
      const { node, at, loseUnsynced, torn, keep } = value.disk!;
      const kept =
        keep === undefined ? {} : { keep: keep === 'none' ? [] : keep === 'all' ? { first: Infinity } : keep };
      return {
        kind,
        node,
        atUs: at ?? 0,
        loseUnsynced: loseUnsynced ?? keep !== undefined,
        torn: torn ?? false,
        ...kept,
      };
    }
  }
}

function triggerOf(after: EventRuleValue): { on: 'after'; event: EventRule } {
  return { on: 'after', event: { ...after } as EventRule };
}

/** A fault with a start time has an end time, whether the file states that as `until` or as `for`. */
function periodOf(value: {
  readonly at?: number;
  readonly after?: EventRuleValue;
  readonly until?: number;
  readonly for?: number | undefined;
}): ReturnType<typeof timeRange> | (ReturnType<typeof triggerOf> & { forUs?: number }) {
  const { at = 0, after, for: forUs } = value;
  if (after !== undefined) return { ...triggerOf(after), ...(forUs === undefined ? {} : { forUs }) };
  return timeRange(forUs === undefined ? value : { at, until: at + forUs });
}

function timeRange({ at, until }: { readonly at?: number; readonly until?: number }): {
  atUs: number;
  untilUs?: number;
} {
  return { atUs: at ?? 0, ...(until === undefined ? {} : { untilUs: until }) };
}

function expectationOf(
  value: NonNullable<ScenarioValue['expect']>[number],
  sessions: ScenarioValue['sessions'],
  model: Model,
  span: Span,
): Expectation {
  if (value.violated !== undefined) return { kind: 'violated', invariant: value.violated, span };
  if (value.holds !== undefined) return { kind: 'holds', invariant: value.holds, span };
  if (value.linearizable !== undefined)
    return {
      kind: 'linearizable',
      specification: value.linearizable,
      object: objectFor(model, value.linearizable) ?? null,
      span,
    };
  if (value.notLinearizable !== undefined)
    return {
      kind: 'notLinearizable',
      specification: value.notLinearizable,
      object: objectFor(model, value.notLinearizable) ?? null,
      span,
    };
  if (value.session !== undefined) return { kind: 'session', guarantee: value.session, sessions: sessions ?? {}, span };
  if (value.notSession !== undefined)
    return { kind: 'notSession', guarantee: value.notSession, sessions: sessions ?? {}, span };
  if (value.isolation !== undefined) return { kind: 'isolation', level: value.isolation, span };
  if (value.notIsolation !== undefined) return { kind: 'notIsolation', level: value.notIsolation, span };
  if (value.atEnd !== undefined) return { kind: 'atEnd', ...value.atEnd, span };
  if (value.rate !== undefined) {
    const { holds, violated, ...bounds } = value.rate;
    return {
      kind: 'rate',
      when: holds === undefined ? 'violated' : 'holds',
      invariant: (holds ?? violated)!,
      ...bounds,
      span,
    };
  }
  if (value.stat !== undefined) {
    const { name, of = 'mean', runs } = value.stat;
    const [from, to] = [boundOf(name, value.stat.from), boundOf(name, value.stat.to)];
    return {
      kind: 'stat',
      name,
      of,
      runs,
      ...(from === undefined ? {} : { from }),
      ...(to === undefined ? {} : { to }),
      span,
    };
  }
  for (const kind of ['everywhere', 'somewhere'] as const) {
    const condition = value[kind];
    if (condition === undefined) continue;
    const { holds, violated } = typeof condition === 'string' ? { holds: condition } : condition;
    return { kind, when: holds === undefined ? 'violated' : 'holds', invariant: (holds ?? violated)!, span };
  }
  const { count, ...rule } = value.event!;
  return { kind: 'event', rule: { ...rule } as EventRule, ...(count === undefined ? {} : { count }), span };
}

function varyOf({ rows, columns }: VaryValue, world: WorldSpec, maxRuns: number): Vary {
  const crashed = rows.crash ?? world.faults.flatMap((fault) => (fault.kind === 'crash' ? [fault.node] : []))[0];
  const axisOf = ({ param, values, crash, after = 'disk', restart }: VaryValue['rows']): Axis => {
    if (crash !== undefined)
      return {
        kind: 'crash',
        node: crash,
        event: after,
        ...(restart === undefined ? {} : { restartAfterUs: restart }),
      };
    if (param === undefined) return { kind: 'keep', node: crashed! };
    const spec = world.model.params[param]!;
    return {
      kind: 'param',
      name: param,
      values: values?.map((value) => paramValue(spec, value)!) ?? valuesOf(spec) ?? [spec.default],
    };
  };
  return { rows: axisOf(rows), ...(columns === undefined ? {} : { columns: axisOf(columns) }), maxRuns };
}

function panelsOf(
  { main: isMain = false, frames, runs, chart }: PanelsValue,
  scope: Pick<Scope, 'nodes' | 'regions'>,
): PanelsSpec {
  if (frames !== undefined)
    return {
      is: 'frames',
      isMain,
      frames: frames.map(({ at, figure, highlight, text }) => ({
        at: at && ({ ...at } as EventRule),
        figure,
        highlight: highlight && [...highlight],
        text: text && oneLine(text),
      })),
    };
  if (runs !== undefined) {
    const others = runs.others.map(({ title, faults }) => ({
      title,
      faults: faults.map((each) => faultOf(each, scope)),
    }));
    return { is: 'runs', isMain, node: runs.node, title: runs.title, others };
  }
  const { node, lines, max, maxTime, marks = [] } = chart!;
  return {
    is: 'chart',
    isMain,
    node,
    lines,
    max,
    maxTime,
    marks: marks.map(({ label, at }) => ({ label, at: { ...at } as EventRule })),
  };
}

function noteOf(
  { at, until, lane, see, text, highlight, author, date }: NonNullable<ScenarioValue['notes']>[number],
  tree: Tree,
): ScenarioNote {
  return {
    ...(at === undefined ? {} : { at: { ...at } as EventRule }),
    ...(until === undefined ? {} : { until: { ...until } as EventRule }),
    ...(lane === undefined ? {} : { lane }),
    ...(see === undefined ? {} : { see }),
    ...(text === undefined ? {} : { text }),
    ...(author === undefined ? {} : { author }),
    ...(date === undefined ? {} : { date }),
    ...(highlight && { highlight: highlightOf(highlight, tree) }),
    span: tree.span,
  };
}

function spanOf(root: Tree, key: string, item: number): Span {
  return itemOf(root, key, item).span;
}

/** Returns the tree of a list item. Without parse errors no item is dropped, so the indices match the tree. */
function itemOf(root: Tree, key: string, item: number): Tree {
  const tree = valueAt(root, key);
  return (tree?.kind === 'list' ? tree.items[item] : undefined) ?? root;
}
