/**
 * Presents a scenario's settings as controls, and converts their input into gestures. Ranges, descriptions and defaults
 * come from the model and the schema.
 */
import type { Plain } from '../../base/plain';
import type { Distribution } from '../../kernel/api/spec';
import type { Control, Setting, SettingsPage, SettingsSection, TextOnlySetting } from '../../rpc/settings';
import { scenario as language } from '../../scenario/schema/scenario';
import { network as networkLanguage } from '../../scenario/schema/network';
import type { DistributionValue } from '../../scenario/schema/network';
import type { Draft } from '../../scenario/edit/draft';
import type { SettingGesture } from '../../scenario/edit/gesture';
import { lineStarts, positionAt } from '../../scenario/parse/lines';
import { resolve } from '../../scenario/parse/resolve';
import { specsShape } from '../../scenario/schema/shape';
import type { NumberData, RecordData, ShapeData, UnitData } from '../../scenario/schema/shape';
import { durationLiteral, parseDuration } from '../../scenario/schema/units';
import { valueAt } from '../../scenario/parse/yaml-tree';
import { latencyParts, describeLatency, withKind, withPart, LATENCY_KINDS } from '../../scenario/edit/latency-settings';

const PARAM = 'param.';
const LATENCY = 'latency.';
/** A longer run can have the same story. */
const ROUTINE_MESSAGES = 'The key events omit repeated messages, such as heartbeats. View > All events shows them.';

/** Returns all settings with their current values. */
export function settingsOf(draft: Draft): SettingsPage {
  const sections = [paramsOf(draft), runOf(draft), networkOf(draft)];
  return { sections: sections.filter(({ settings, others }) => settings.length + others.length > 0) };
}

/** Converts a control's input into a gesture or a validation problem. An undefined `text` restores the default. */
export function settingGesture(
  draft: Draft,
  id: string,
  text: string | undefined,
): SettingGesture | { readonly problem: string } {
  const { model, network } = draft.scenario.world;
  if (id.startsWith(PARAM)) {
    const name = id.slice(PARAM.length);
    const fields = specsShape('the parameters', model.params).fields;
    if (!Object.hasOwn(fields, name)) return { problem: `${model.id} has no parameter ${name}` };
    const value = text === undefined ? undefined : readValue(fields[name]!.shape, text);
    return isProblem(value) ? value : { do: 'set-param', name, value: value as Plain | undefined };
  }
  const shape = shapeOf(id);
  const parsed = text === undefined || shape === undefined ? undefined : readValue(shape, text);
  if (isProblem(parsed)) return parsed;
  switch (id) {
    case 'seed':
      return { do: 'set-seed', value: parsed as number | undefined };
    case 'until':
      return { do: 'set-until', atUs: parsed as number | undefined };
    case 'loss':
    case 'duplicate':
      return { do: 'set-network', field: id, value: parsed as number | undefined };
    case 'latency':
      return latency(text === undefined ? undefined : withKind(network.latency, text));
  }
  const part = id.startsWith(LATENCY)
    ? latencyParts(network.latency).find((each) => each.id === id.slice(LATENCY.length))
    : undefined;
  if (part === undefined || text === undefined) return { problem: 'there is no such setting' };
  const value = readValue(part.shape, text);
  return isProblem(value) ? value : latency(withPart(network.latency, part.id, value as number));
}

function latency(
  value: number | DistributionValue | undefined | { readonly problem: string },
): SettingGesture | { readonly problem: string } {
  return isProblem(value) ? value : { do: 'set-network', field: 'latency', value };
}

function paramsOf({ scenario, value }: Draft): SettingsSection {
  const { model, params } = scenario.world;
  const settings = Object.entries(specsShape('the parameters', model.params).fields).map(
    ([name, { shape, summary }]): Setting => ({
      id: PARAM + name,
      label: name,
      summary,
      control: controlOf(shape),
      value: formatValue(shape, params[name]!),
      default: formatValue(shape, model.params[name]!.default),
      written: value.params !== undefined && Object.hasOwn(value.params, name),
    }),
  );
  return { id: 'params', title: `Parameters of ${model.id}`, settings, others: [] };
}

function runOf(draft: Draft): SettingsSection {
  const { seed, untilUs } = draft.scenario.world;
  const defaults = defaultsOf(draft);
  const settings = [
    setting('seed', 'seed', String(seed), String(defaults.seed), draft.value.seed !== undefined),
    setting(
      'until',
      'until',
      durationLiteral(untilUs),
      durationLiteral(defaults.untilUs),
      draft.value.until !== undefined,
    ),
  ];
  return { id: 'run', title: 'Run', settings, others: [] };
}

function networkOf(draft: Draft): SettingsSection {
  const { network } = draft.scenario.world;
  const written = draft.value.network;
  const defaults = defaultsOf(draft).network;
  const kind = network.latency.kind;
  const kinds: Setting = {
    id: 'latency',
    label: 'latency',
    summary: summaryOf('latency'),
    control: {
      kind: 'choice',
      choices: LATENCY_KINDS.filter(
        (each) => (each.value !== 'mixture' && each.value !== 'plus') || kind === each.value,
      ),
    },
    value: kind,
    default: describeLatency(defaults.latency),
    written: written?.latency !== undefined,
  };
  const parts = latencyParts(network.latency).map(({ id, label, summary, shape, value }): Setting => ({
    id: LATENCY + id,
    label,
    summary,
    control: controlOf(shape),
    value: formatValue(shape, value),
    written: true,
    part: true,
  }));
  const settings = [
    kinds,
    ...parts,
    setting('loss', 'loss', String(network.loss), String(defaults.loss), written?.loss !== undefined),
    setting(
      'duplicate',
      'duplicate',
      String(network.duplicate),
      String(defaults.duplicate),
      written?.duplicate !== undefined,
    ),
  ];
  return { id: 'network', title: 'Network', settings, others: othersOf(draft) };
}

/** Returns the network settings that have no controls: composite latencies, queues, ordering and per-link overrides. */
function othersOf({ text, scenario, doc: page }: Draft): readonly TextOnlySetting[] {
  const { network } = scenario.world;
  const starts = lineStarts(text);
  const tree = valueAt(page.root, 'network');
  const line = (node: { readonly span: { readonly start: number } } | undefined): number =>
    positionAt(starts, node?.span.start ?? 0).line;
  const links = valueAt(tree, 'links');
  return [
    ...(network.latency.kind === 'mixture' || network.latency.kind === 'plus'
      ? [{ words: `latency: ${describeLatency(network.latency)}`, line: line(valueAt(tree, 'latency')) }]
      : []),
    ...(network.queue === undefined
      ? []
      : [{ words: describeQueue(network.queue), line: line(valueAt(tree, 'queue')) }]),
    ...(network.ordered === true ? [{ words: 'messages keep their order', line: line(valueAt(tree, 'ordered')) }] : []),
    ...network.links.map(({ from, to, both, latency: linkLatency, loss, duplicate, queue, ordered }, i) => {
      const parts = [
        linkLatency === undefined ? [] : `latency ${describeLatency(linkLatency)}`,
        loss === undefined ? [] : `loss ${loss}`,
        duplicate === undefined ? [] : `duplicate ${duplicate}`,
        queue === undefined ? [] : describeQueue(queue),
        ordered === undefined ? [] : ordered ? 'in order' : 'in any order',
      ].flat();
      return {
        words: `${from} ${both === true ? '↔' : '→'} ${to}: ${parts.length === 0 ? 'as the others' : parts.join(', ')}`,
        line: line(links?.kind === 'list' ? links.items[i] : undefined),
      };
    }),
  ];
}

function describeQueue({ capacity, serviceUs }: { readonly capacity: number; readonly serviceUs: number }): string {
  return `queue of ${capacity}, ${durationLiteral(serviceUs)} each`;
}

function setting(
  id: 'seed' | 'until' | 'loss' | 'duplicate',
  label: string,
  value: string,
  defaultValue: string,
  written: boolean,
): Setting {
  return { id, label, summary: summaryOf(id), control: controlOf(shapeOf(id)!), value, default: defaultValue, written };
}

function shapeOf(id: string): ShapeData | undefined {
  return fieldOf(id)?.shape;
}

/** The panel states the default itself. */
function summaryOf(id: string): string {
  const summary = fieldOf(id)?.summary.replace(/ Default: .*$/, '') ?? '';
  return id === 'until' ? `${summary} ${ROUTINE_MESSAGES}` : summary;
}

function fieldOf(id: string): RecordData['fields'][string] | undefined {
  switch (id) {
    case 'seed':
    case 'until':
      return language.fields[id];
    case 'latency':
      return networkLanguage.fields.latency;
    case 'loss':
    case 'duplicate':
      return networkLanguage.fields[id];
    default:
      return undefined;
  }
}

/** Returns the default settings for the scenario's model. */
function defaultsOf({ scenario, doc: page }: Draft): {
  readonly seed: number;
  readonly untilUs: number;
  readonly network: { readonly latency: Distribution; readonly loss: number; readonly duplicate: number };
} {
  const { model } = scenario.world;
  return resolve({ faultline: 1, title: '', model: model.id }, page.root, model, new Map()).world;
}

function controlOf(shape: ShapeData): Control {
  switch (shape.type) {
    case 'duration':
    case 'integer':
    case 'number':
      return { kind: shape.type, range: rangeOf(shape) };
    case 'choice':
      return {
        kind: 'choice',
        choices: shape.choices.map((choice) => ({ value: String(choice), label: String(choice) })),
      };
    case 'text':
      return { kind: 'text' };
    default:
      return { kind: 'boolean' };
  }
}

function rangeOf({ type, min, max }: NumberData | UnitData): string {
  return type === 'duration' ? `from ${durationLiteral(min)} to ${durationLiteral(max)}` : `from ${min} to ${max}`;
}

function formatValue(shape: ShapeData, value: Plain): string {
  return shape.type === 'duration' && typeof value === 'number' ? durationLiteral(value) : String(value);
}

function readValue(shape: ShapeData, typed: string): Plain | { readonly problem: string } {
  const text = shape.type === 'text' ? typed : typed.trim();
  switch (shape.type) {
    case 'duration': {
      const parsed = parseDuration(text);
      if (!parsed.ok)
        return {
          problem: `${parsed.message}${parsed.suggestion === undefined ? '' : `; did you mean ${parsed.suggestion}?`}`,
        };
      return within(shape, parsed.value);
    }
    case 'integer':
    case 'number': {
      const value = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text) ? Number(text) : NaN;
      if (Number.isNaN(value)) return { problem: `a number ${rangeOf(shape)}` };
      if (shape.type === 'integer' && !Number.isSafeInteger(value))
        return { problem: `a whole number ${rangeOf(shape)}` };
      return within(shape, value);
    }
    case 'boolean':
      return text === 'true' ? true : text === 'false' ? false : { problem: 'true or false' };
    case 'choice':
      return (
        shape.choices.find((choice) => String(choice) === text) ?? { problem: `one of ${shape.choices.join(', ')}` }
      );
    default:
      if (shape.type === 'text' && text.length > shape.maxChars)
        return { problem: `at most ${shape.maxChars} characters; these are ${text.length}` };
      return text;
  }
}

function within(shape: NumberData | UnitData, value: number): number | { readonly problem: string } {
  return value >= shape.min && value <= shape.max ? value : { problem: `must be ${rangeOf(shape)}` };
}

function isProblem(value: unknown): value is { readonly problem: string } {
  return typeof value === 'object' && value !== null && 'problem' in value;
}
