/**
 * A walk is one run that decides after each step whether to add a fault, or to end the active ones. So a fault can
 * depend on what the earlier faults have caused, and a schedule with many faults costs one run.
 *
 * Each shape gets the same share of the faults, so heartbeats do not crowd out an election. Each walk has its own fault
 * kinds, fault rate and favored shapes, because a mix of everything hides most bugs (swarm testing: Groce et al., ISSTA
 * 2012).
 */
import { step as runStep } from '../../kernel/world';
import type { ExploredFaultKind } from '../../scenario/explore-options';
import type { Random } from '../random';
import { isRare, isSimpler, slotOf } from './corpus';
import type { Frequencies, Observations } from './corpus';
import { Injector } from './injector';
import type { Setting } from './injector';
import type { SteeredRun } from './steered-run';
import { mix } from './steps';
import type { Step, StepReader } from './steps';

export interface WalkSetting extends Setting {
  readonly frequencies: Frequencies;
  /** The numbers of steps and of distinct shapes in the run without added faults. */
  readonly steps: number;
  readonly shapes: number;
  /** The probability that all faults of a walk end in time for the end-of-run goals. */
  readonly healingShare: number;
  readonly movesOperations: boolean;
}

/** A partition has many forms, and a delay or a crash can have lasting effects. */
const KIND_WEIGHTS: { readonly [kind in ExploredFaultKind]: number } = {
  partition: 4,
  crash: 2,
  'power-cut': 2,
  delay: 2,
  lose: 1,
  pause: 1,
  duplicate: 2,
};

/** The shares of walks that move operations, that delay messages at random, and that end when nothing new happens. */
const MOVING_SHARE = 0.5;
const JITTER_SHARE = 0.5;
const IMPATIENT_SHARE = 0.6;
/** An impatient walk ends after this share of a run's steps without a rare feature, but not before `MIN_PATIENCE`. */
const PATIENCE = 0.25;
const MIN_PATIENCE = 30;
/** A longer run gets fewer random delays, because most of them would hit routine messages. */
const SHORT_RUN_STEPS = 60;
/** The additional probability of an action at the step of a witness, and at any other step with a rare feature. */
const FOCUS_BONUS = 0.6;
const RARE_BONUS = 0.15;

export class Walk {
  private readonly injector: Injector;
  private readonly kinds: readonly ExploredFaultKind[];
  /** The probabilities of a fault, of the end of the active faults, and of a moved operation, for each shape. */
  private readonly faultRate: number;
  private readonly endRate: number;
  private readonly moveRate: number;
  /** Selects the favored shapes, which get the same kind of fault at most of their steps. */
  private readonly salt: number;
  private readonly favoredShare: number;
  /** Whether a new fault ends the active ones, as when a partition follows the leader. */
  private readonly replacingShare: number;
  /** Random delays of all messages, which reorder them as a random scheduler would. */
  private readonly jitter: { readonly probability: number; readonly maxUs: number } | undefined;
  /** The share of steps that can get a fault. Other faults would hide the effect of the random delays. */
  private readonly activeShare: number;
  private readonly lastFaultUs: number;
  /** The walk is abandoned after this many steps without a rare feature. */
  private readonly patience: number;
  private readonly seenFeatures = new Set<number>();
  private readonly shapeCounts = new Map<number, number>();

  constructor(
    private readonly setting: WalkSetting,
    private readonly run: SteeredRun,
    private readonly reader: StepReader,
    private readonly random: Random,
    private readonly observations: Observations,
  ) {
    const { bounds, shapes, scenario } = setting;
    const { untilUs } = scenario.world;
    const halfUs = Math.floor(untilUs / 2);
    const heals = random.chance(setting.healingShare) && run.world.nowUs + 2 < halfUs;
    const horizonUs = heals ? halfUs : untilUs + 1;
    this.injector = new Injector(setting, run, random, horizonUs);
    this.injector.end(() => true, horizonUs);
    this.lastFaultUs = Math.min(bounds.untilUs, horizonUs - 1) - 2;
    this.kinds = Array.from({ length: 1 + random.below(3) }, () =>
      random.pickWeighted(bounds.only, (kind) => KIND_WEIGHTS[kind]),
    );
    const hasJitter =
      bounds.only.includes('delay') && random.chance(JITTER_SHARE * Math.min(1, SHORT_RUN_STEPS / setting.steps));
    this.jitter = hasJitter
      ? { probability: random.pick([0.15, 0.3, 0.5]), maxUs: this.injector.drawDurationUs() }
      : undefined;
    this.activeShare = hasJitter ? random.pick([0, 0.5]) : 1;
    this.faultRate = Math.min(0.7, random.pick([1, 2, 3, 5]) / shapes);
    this.endRate = Math.min(0.5, random.pick([0, 1, 2, 4]) / shapes);
    this.moveRate =
      setting.movesOperations && !heals && random.chance(MOVING_SHARE)
        ? Math.min(0.5, random.pick([2, 6]) / shapes)
        : 0;
    const isImpatient = !heals && random.chance(IMPATIENT_SHARE);
    this.patience = isImpatient ? Math.max(MIN_PATIENCE, setting.steps * PATIENCE) : Infinity;
    this.salt = random.below(1 << 30);
    this.favoredShare = random.pick([0, 1, 2]) / shapes;
    this.replacingShare = random.pick([0, 0.7, 1]);
  }

  /** Runs to the end, or until nothing new happens. `focus` is the last step of the witness that the walk continues. */
  finish(focus: Step | undefined): void {
    const { run, reader, random } = this;
    if (focus !== undefined) this.act(focus, FOCUS_BONUS);
    else if (random.chance(0.25)) {
      const node = random.below(run.world.spec.nodes.length);
      this.inject(random.pick(this.kinds), { event: run.world.log.length, node, shape: 0, features: [], sends: [] });
    }
    reader.skipTo(run.world);
    let commonSteps = 0;
    while (commonSteps < this.patience && runStep(run.world)) {
      const step = reader.read(run.world);
      if (step === undefined) continue;
      const hasRare = this.observe(step);
      commonSteps = hasRare ? 0 : commonSteps + 1;
      this.act(step, hasRare ? RARE_BONUS : 0);
      reader.skipTo(run.world);
    }
    const { features, shapes } = this.observations;
    for (const slot of this.seenFeatures) features.set(slot, (features.get(slot) ?? 0) + 1);
    // Other walks have only a part of the steps.
    if (focus === undefined && run.world.over !== undefined) shapes.push(...this.shapeCounts);
    this.observations.walks++;
  }

  /** Records a step, and returns whether it has a rare feature. */
  private observe({ shape, features, event }: Step): boolean {
    const { frequencies, spanUs } = this.setting;
    const { witnesses } = this.observations;
    this.shapeCounts.set(slotOf(shape), (this.shapeCounts.get(slotOf(shape)) ?? 0) + 1);
    let hasRare = false;
    for (const feature of features) {
      const slot = slotOf(feature);
      if (this.seenFeatures.has(slot)) continue;
      this.seenFeatures.add(slot);
      if (!isRare(frequencies, slot)) continue;
      hasRare = frequencies.walks > 0;
      const witness = { schedule: this.run.schedule, event, atUs: this.run.world.nowUs };
      if (isSimpler(witness, witnesses.get(slot), spanUs)) witnesses.set(slot, witness);
    }
    return hasRare;
  }

  /** `bonus` is added to the probability of each action. */
  private act(step: Step, bonus: number): void {
    const { random, injector, kinds } = this;
    const slot = slotOf(step.shape);
    const weight = 1 / Math.max(1, this.setting.frequencies.repeats[slot]! || (this.shapeCounts.get(slot) ?? 1));
    if (this.endRate > 0 && random.chance(this.endRate * weight + bonus / 2) && injector.hasActiveFault) {
      if (random.chance(0.7)) injector.endAll();
      else injector.end(() => random.chance(0.5));
    }
    if (this.run.world.nowUs > this.lastFaultUs) return;
    injector.impairSlowNode(step);
    if (this.jitter !== undefined) injector.delayAtRandom(step, this.jitter.probability, this.jitter.maxUs);
    if (this.moveRate > 0 && random.chance(this.moveRate * weight + bonus)) injector.moveNextOperation();
    if (!random.chance(this.activeShare)) return;
    const favor = mix(step.shape, this.salt);
    const isFavored = (favor % 1_000) / 1_000 < this.favoredShare && random.chance(Math.min(0.8, 4 * weight));
    if (isFavored) this.inject(kinds[(favor >> 10) % kinds.length]!, step);
    else if (random.chance(this.faultRate * weight + bonus)) this.inject(random.pick(kinds), step);
  }

  private inject(kind: ExploredFaultKind, step: Step): void {
    if (this.run.world.nowUs > this.lastFaultUs) return;
    const isOutage = ({ kind: each }: { readonly kind: string }): boolean =>
      each === 'partition' || each === 'crash' || each === 'pause';
    if (isOutage({ kind }) && this.random.chance(this.replacingShare)) this.injector.end(isOutage);
    this.injector.inject(kind, step);
  }
}
