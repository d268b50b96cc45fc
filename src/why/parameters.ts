/** The parameter values that experiments try. */
import { deepEqual } from '../base/plain';
import type { Plain } from '../base/plain';
import type { DesignChoice, ParamSpec } from '../kernel/api/model';
import type { WorldSpec } from '../kernel/api/spec';
import { formatDuration } from '../scenario/schema/units';

export interface Setting {
  readonly param: string;
  readonly value: Plain;
  readonly assumes?: string | undefined;
}

/** Returns the changes that may protect an invariant. For a user's protocol, all parameters are candidates. */
export function remedyCandidates(world: WorldSpec, invariant: string | undefined): Setting[] {
  const { model, params } = world;
  if (model.sources !== undefined) return allChanges(world, Object.keys(model.params));
  return (model.designChoices ?? [])
    .filter(({ protects }) => invariant === undefined || protects.includes(invariant))
    .map((choice) => ({ param: choice.param, value: valueOf(choice, world), assumes: choice.assumes }))
    .filter(({ param, value }) => !deepEqual(value, params[param]!) && isValid(model.params[param]!, value));
}

/** Returns the changes that give up a design choice of the scenario, each with the invariants that it protects. */
export function reversals(world: WorldSpec): (Setting & { readonly protects: readonly string[] })[] {
  const { model, params } = world;
  if (model.sources !== undefined) {
    const protects = model.invariants.map(({ id }) => id);
    return allChanges(world, Object.keys(model.params)).map((setting) => ({ ...setting, protects }));
  }
  return (model.designChoices ?? [])
    .filter((choice) => deepEqual(valueOf(choice, world), params[choice.param]!))
    .flatMap(({ param, protects }) => allChanges(world, [param]).map((setting) => ({ ...setting, protects })));
}

export function withSetting(world: WorldSpec, { param, value }: Setting): WorldSpec {
  return { ...world, params: { ...world.params, [param]: value } };
}

/** Formats a setting as in a scenario: `timeout: 200ms`. */
export function settingText({ model }: WorldSpec, { param, value }: Setting): string {
  return `${param}: ${model.params[param]!.type === 'duration' ? formatDuration(value as number) : String(value)}`;
}

export function isNumeric({ model }: WorldSpec, param: string): boolean {
  return typeof model.params[param]!.default === 'number';
}

function valueOf({ value }: DesignChoice, { params, nodes }: WorldSpec): Plain {
  return typeof value === 'function' ? value(params, nodes) : value;
}

function allChanges({ model, params }: WorldSpec, names: readonly string[]): Setting[] {
  return names.flatMap((param) => {
    const spec = model.params[param]!;
    return [...new Set(otherValues(spec, params[param]!))]
      .filter((value) => value !== params[param] && isValid(spec, value))
      .map((value) => ({ param, value }));
  });
}

/** For a number, the nearest values come first. */
function otherValues(spec: ParamSpec, current: Plain): readonly Plain[] {
  if (spec.type === 'text') return [];
  if (spec.type === 'boolean') return [current !== true];
  if (spec.type === 'choice') return spec.choices;
  const value = current as number;
  const isWhole = Number.isInteger(value);
  const scaled = [value * 2, value / 2, value * 10, value / 10].map((each) => (isWhole ? Math.ceil(each) : each));
  return spec.type !== 'duration' && isWhole ? [value + 1, value - 1, ...scaled] : scaled;
}

function isValid(spec: ParamSpec, value: Plain): boolean {
  return !('min' in spec) || ((value as number) >= spec.min && (value as number) <= spec.max);
}
