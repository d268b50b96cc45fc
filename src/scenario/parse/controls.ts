/** Resolves `controls`: finds the value that each one sets, and checks its range against the type of that value. */
import type { Control, ControlValue } from '../../base/control';
import { nearest } from '../../base/wording/suggest';
import { oneLine } from '../../base/wording/text';
import { formatTime } from '../../base/wording/time';
import type { WorldSpec } from '../../kernel/api/spec';
import { shapeAt, valueAtPath } from '../edit/written';
import type { ScenarioValue } from '../schema/scenario';
import type { NumberData, Shape, ShapeData, UnitData } from '../schema/shape';
import { targetInVariant, targetsIn, withDefaults } from './control-targets';
import { joinWithOr } from './messages';
import type { ParseContext } from './messages';
import { readShape } from './read-shape';
import { SILENT } from './report';
import { valueAt } from './yaml-tree';
import type { Tree } from './yaml-tree';

const MAX_LISTED = 8;
const MAX_STEPS = 100;
const MAX_DEFAULT_STEPS = 25;

/** One item of `controls`. */
interface Declaration extends ParseContext {
  readonly tree: Tree;
}

/** A tree, and the value that was parsed from it without errors. */
interface Source {
  readonly value: ScenarioValue;
  readonly root: Tree;
}

type ControlItem = NonNullable<ScenarioValue['controls']>[number];

export interface InheritedControl {
  readonly control: Control;
  /** The item of `controls` with which the variant would declare it. */
  readonly item: ControlItem;
}

/** `value` must have been parsed from `root` without errors. An invalid control is reported and omitted. */
export function resolveControls(value: ScenarioValue, root: Tree, world: WorldSpec, context: ParseContext): Control[] {
  return itemsOf({ value, root }).flatMap(({ item, tree }, index, all) => {
    const declaration = { ...context, tree };
    if (all.findIndex((other) => other.item.set === item.set) < index)
      return fail(declaration, 'set', 'overlap', `another control sets "${item.set}" already`);
    return resolveControl(item, value, world, declaration);
  });
}

/** Returns the controls of an original that apply to its variant. The others are no mistake of the variant. */
export function inheritControls(original: Source, variant: ScenarioValue, world: WorldSpec): InheritedControl[] {
  return itemsOf(original).flatMap(({ item: written, tree }) => {
    const set = targetInVariant(written.set, original.value, variant, world);
    if (set === undefined) return [];
    const item = { ...written, set };
    const declaration = { scope: { models: [] }, report: SILENT, tree };
    return resolveControl(item, variant, world, declaration).map((control) => ({ control, item }));
  });
}

function itemsOf({ value, root }: Source): { readonly item: ControlItem; readonly tree: Tree }[] {
  const trees = valueAt(root, 'controls');
  if (trees?.kind !== 'list') return [];
  return (value.controls ?? []).map((item, index) => ({ item, tree: trees.items[index]! }));
}

function resolveControl(
  { label, set, switch: wantsSwitch = false }: ControlItem,
  value: ScenarioValue,
  world: WorldSpec,
  declaration: Declaration,
): Control[] {
  const complete = withDefaults(value, world);
  const targets = targetsIn(complete);
  const path = targets.get(set);
  if (path === undefined) return unknownTarget(set, [...targets.keys()], declaration);
  const declared = shapeAt(path, value, world.model);
  const shape = declared?.type === 'either' ? declared.scalar : declared;
  const own = valueAtPath(complete, path) as ControlValue;
  const values = valuesOf(shape, own, wantsSwitch, declaration);
  if (values.length === 0) return [];
  const isChoice = shape!.type === 'choice' || (wantsSwitch && isNumeric(shape));
  const isSwitch = isChoice ? hasRange(declaration) && values.length === 2 : typeof own === 'boolean';
  const texts = isSwitch ? ['off', 'on'] : values.map((each) => valueText(shape!, each));
  return [{ label: oneLine(label), path, values, texts, own: values.indexOf(own), isSwitch }];
}

/**
 * Warns, because the run does not depend on a control: an author may have deleted its fault to see the effect. Suggests
 * the paths that have all written names, or else a similar path, or else lists what a control can set.
 */
function unknownTarget(set: string, targets: readonly string[], { tree, report }: Declaration): [] {
  const partsOf = (path: string): string[] => path.toLowerCase().match(/[^.[\]/\s]+/g) ?? [];
  const having = (parts: readonly string[]): string[] =>
    parts.length === 0 ? [] : targets.filter((target) => parts.every((part) => partsOf(target).includes(part)));
  const parts = partsOf(set);
  const names = parts.filter((part) => !/^\d+$/.test(part));
  const corrected = names.map((name) => nearest(name, [...new Set(targets.flatMap(partsOf))]) ?? name);
  const candidates = [parts, names, corrected, corrected.slice(-1)].map(having).find(({ length }) => length > 0);
  const message = `this control is not shown: the scenario has no value "${set}" that a control can set`;
  const inSection = having(corrected.slice(0, 1));
  const listed = candidates ?? (inSection.length > 0 ? inSection : targets);
  const { span } = valueAt(tree, 'set') ?? tree;
  if (candidates?.length === 1) report.warn('unknown-value', span, message, candidates[0]);
  else report.warn('unknown-value', span, `${message}; try ${joinWithOr(listed.slice(0, MAX_LISTED))}`);
  return [];
}

/** The scenario's own value always has a position. Returns no values after an error. */
function valuesOf(
  shape: ShapeData | undefined,
  own: ControlValue,
  wantsSwitch: boolean,
  declaration: Declaration,
): ControlValue[] {
  if (shape?.type === 'boolean' || shape?.type === 'choice') {
    const values = switchValues(shape, declaration);
    return values.length === 0 ? [] : [...new Set([...values, own])];
  }
  if (!isNumeric(shape) || typeof own !== 'number')
    return fail(declaration, 'set', 'wrong-type', 'a control sets a number, a duration, a boolean or a choice');
  const values = sliderValues(shape, declaration);
  const ends = [values[0], values.at(-1)];
  // A variant with a value between the two positions needs the slider.
  if (wantsSwitch && ends.includes(own)) return ends as number[];
  return values.length === 0 ? [] : [...new Set([...values, own])].sort((a, b) => a - b);
}

function isNumeric(shape: ShapeData | undefined): shape is NumberData | UnitData {
  return shape !== undefined && ['integer', 'number', 'duration', 'drift'].includes(shape.type);
}

function hasRange({ tree }: Declaration): boolean {
  return ['from', 'to'].some((key) => valueAt(tree, key) !== undefined);
}

function switchValues(shape: ShapeData, declaration: Declaration): ControlValue[] {
  if (valueAt(declaration.tree, 'step') !== undefined)
    return fail(declaration, 'step', 'exclusive-keys', 'only a number or a duration has a "step"');
  if (!hasRange(declaration)) return shape.type === 'choice' ? [...shape.choices] : [false, true];
  const [off, on] = ['from', 'to'].map((key) => readKey<ControlValue>(shape, key, declaration));
  if (off === undefined || on === undefined) return [];
  if (off === on) return fail(declaration, 'to', 'wrong-order', 'the range is empty: "to" must differ from "from"');
  return [off, on];
}

function sliderValues({ type, min, max }: NumberData | UnitData, declaration: Declaration): number[] {
  const [from, to] = ['from', 'to'].map((key) => readKey<number>({ type, min, max }, key, declaration));
  if (from === undefined || to === undefined) return [];
  if (to <= from) return fail(declaration, 'to', 'wrong-order', 'the range is empty: "to" must be greater than "from"');
  const step =
    valueAt(declaration.tree, 'step') === undefined
      ? Math.max(roundStep(to - from), type === 'number' ? 0 : 1)
      : readKey<number>({ type, min: 0, max: rounded(to - from) }, 'step', declaration);
  if (step === undefined) return [];
  const steps = Math.ceil(rounded((to - from) / step));
  if (!(steps <= MAX_STEPS))
    return fail(declaration, 'step', 'too-many', `"step" is too small: a slider has at most ${MAX_STEPS} steps`);
  return [...Array.from({ length: steps }, (_, k) => rounded(from + k * step)), to];
}

/** Returns 1, 2 or 5 times a power of ten. */
function roundStep(range: number): number {
  const [digits, exponent] = rounded(range / MAX_DEFAULT_STEPS)
    .toExponential()
    .split('e');
  return Number(`${[1, 2, 5, 10].find((each) => each >= Number(digits))}e${exponent}`);
}

/** Removes the error of floating-point arithmetic. */
function rounded(value: number): number {
  return Number(value.toPrecision(14));
}

function readKey<T>(shape: Shape<T>, key: string, declaration: Declaration): T | undefined {
  const tree = valueAt(declaration.tree, key);
  if (tree === undefined) fail(declaration, key, 'missing-key', `this control needs the key "${key}"`);
  return tree && readShape(shape, tree, `"${key}"`, tree.span, declaration);
}

function valueText({ type }: ShapeData, value: ControlValue): string {
  if (type === 'duration') return value === 0 ? '0 ms' : formatTime(Number(value));
  return type === 'drift' ? `${value} ppm` : String(value);
}

function fail({ tree, report }: Declaration, key: string, code: string, message: string, suggestion?: string): [] {
  report.error(code, (valueAt(tree, key) ?? tree).span, message, suggestion);
  return [];
}
