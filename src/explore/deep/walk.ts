/**
 * A walk is one run that decides after each step whether to add a fault, or to end the active ones. So a fault can
 * depend on what the earlier faults have caused, and a schedule with many faults costs one run.
 *
 * A walk adds faults of two classes. *Outages* stop a part of the system for a long time, so a walk has only a few: with
 * more, nothing makes progress. *Noise* affects one message or one instant, so a walk can have much of it, or none. Each
 * walk has its own kinds and rates, because a mix of everything hides most bugs (swarm testing: Groce et al., ISSTA
 * 2012). Each shape gets the same share of the faults, so heartbeats do not crowd out an election.
 */
import { step as runStep, worldView } from '../../kernel/world';
import type { Random } from '../random';
import { isRare, isSimpler, slotOf } from './corpus';
import type { Frequencies, Observations } from './corpus';
import { Injector } from './injector';
import type { Noise, Outage, Setting } from './injector';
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

const OUTAGE_WEIGHTS: { readonly [kind in Outage]: number } = { partition: 5, crash: 1, pause: 1 };
const NOISE_WEIGHTS: { readonly [kind in Noise]: number } = {
  crash: 2,
  'power-cut': 2,
  delay: 2,
  duplicate: 2,
  lose: 1,
};
const OUTAGE_COUNTS = [0, 1, 1, 2, 2, 3, 5];

/** The shares of walks with noise, with moved operations, with random delays, and that end when nothing new happens. */
const NOISY_SHARE = 0.55;
const MOVING_SHARE = 0.5;
const JITTER_SHARE = 0.5;
const IMPATIENT_SHARE = 0.6;
/** An impatient walk ends after this share of a run's steps without a rare feature, but not before `MIN_PATIENCE`. */
const PATIENCE = 0.25;
const MIN_PATIENCE = 30;
/** A longer run gets fewer random delays, because most of them would hit routine messages. */
const SHORT_RUN_STEPS = 60;
/** The additional probability of an action at the step of a witness. */
const FOCUS_BONUS = 0.6;
/** The additional probability of noise at any other step with a rare feature. */
const RARE_BONUS = 0.15;

export class Walk {
  private readonly injector: Injector;
  private readonly outages: readonly Outage[];
  private outagesLeft: number;
  /** The max distance between two outages, and the distance to the next one. All steps of one shape add up to 1. */
  private readonly maxDistance: number;
  private distance: number;
  private readonly noise: readonly Noise[];
  /** The probabilities of noise, of the end of the active faults, and of a moved operation, for each shape. */
  private readonly noiseRate: number;
  private readonly endRate: number;
  private readonly moveRate: number;
  /** Selects the favored shapes, which get the same kind of noise at most of their steps. */
  private readonly salt: number;
  private readonly favoredShare: number;
  /** Random delays of all messages, which reorder them as a random scheduler would. */
  private readonly jitter: { readonly probability: number; readonly maxUs: number } | undefined;
  private lastFaultUs: number;
  /** After this many steps without a rare feature, the walk is abandoned if it is impatient or has nothing left to do. */
  private readonly patience: number;
  private isImpatient: boolean;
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
    const draw = <K extends Outage | Noise>(weights: { readonly [kind in K]: number }): K[] => {
      const kinds = bounds.only.filter((kind): kind is K => kind in weights);
      const length = kinds.length === 0 ? 0 : 1 + random.below(2);
      return Array.from({ length }, () => random.pickWeighted(kinds, (kind) => weights[kind]));
    };
    this.outages = draw(OUTAGE_WEIGHTS);
    this.outagesLeft = this.outages.length === 0 ? 0 : random.pick(OUTAGE_COUNTS);
    this.maxDistance = (2 * shapes) / (this.outagesLeft + 1);
    this.distance = random.fraction() * this.maxDistance;
    const isNoisy = this.outagesLeft === 0 || random.chance(NOISY_SHARE);
    const hasJitter =
      isNoisy &&
      bounds.only.includes('delay') &&
      random.chance(JITTER_SHARE * Math.min(1, SHORT_RUN_STEPS / setting.steps));
    this.jitter = hasJitter
      ? { probability: random.pick([0.15, 0.3, 0.5]), maxUs: this.injector.drawDurationUs() }
      : undefined;
    this.noise = isNoisy && (!hasJitter || random.chance(0.5)) ? draw(NOISE_WEIGHTS) : [];
    this.noiseRate = Math.min(0.7, random.pick([1, 2, 3, 5]) / shapes);
    this.endRate = Math.min(0.5, random.pick([0, 0, 1, 2]) / shapes);
    this.moveRate =
      setting.movesOperations && !heals && random.chance(MOVING_SHARE)
        ? Math.min(0.5, random.pick([2, 6]) / shapes)
        : 0;
    this.isImpatient = random.chance(IMPATIENT_SHARE);
    this.patience = heals ? Infinity : Math.max(MIN_PATIENCE, setting.steps * PATIENCE);
    this.salt = random.below(1 << 30);
    this.favoredShare = random.pick([0, 1, 2]) / shapes;
  }

  /** Runs to the end without adding a fault. */
  watch(): void {
    this.lastFaultUs = -1;
    this.isImpatient = false;
    this.finish(undefined);
  }

  /** Runs to the end, or until nothing new happens. `focus` is the last step of the witness that the walk continues. */
  finish(focus: Step | undefined): void {
    const { run, reader, random } = this;
    if (focus !== undefined) {
      if (random.chance(FOCUS_BONUS)) this.distance = 0;
      this.act(focus, FOCUS_BONUS);
    } else if (random.chance(0.15) && this.lastFaultUs >= 0) {
      const node = random.below(run.world.spec.nodes.length);
      this.addOutage(node);
    }
    reader.skipTo(run.world);
    let commonSteps = 0;
    while ((commonSteps < this.patience || !(this.isImpatient || this.isWorkloadDone())) && runStep(run.world)) {
      const step = reader.read(run.world);
      if (step === undefined) continue;
      const hasRare = this.observe(step);
      commonSteps = hasRare ? 0 : commonSteps + 1;
      if (this.lastFaultUs >= 0) this.act(step, 0, hasRare ? RARE_BONUS : 0);
      reader.skipTo(run.world);
    }
    const { features, shapes } = this.observations;
    for (const slot of this.seenFeatures) features.set(slot, (features.get(slot) ?? 0) + 1);
    // Other walks have only a part of the steps.
    if (focus === undefined && (run.world.over !== undefined || this.isWorkloadDone()))
      shapes.push(...this.shapeCounts);
    this.observations.walks++;
  }

  /** Until then, an operation can still expose earlier damage, such as a lost write. */
  private isWorkloadDone(): boolean {
    const { workload } = this.run.world.spec;
    const { operations } = worldView(this.run.world);
    return (
      workload.length > 0 &&
      operations.length === workload.length &&
      workload.every(({ repeat }) => repeat === undefined) &&
      operations.every(({ status }) => status !== undefined)
    );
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

  /** `bonus` is added to the probability of each action, and `noiseBonus` to that of noise. */
  private act(step: Step, bonus: number, noiseBonus = bonus): void {
    const { random, injector, noise } = this;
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
    this.distance -= weight;
    if (this.distance <= 0) this.addOutage(step.node);
    if (noise.length === 0) return;
    const favor = mix(step.shape, this.salt);
    const isFavored = (favor % 1_000) / 1_000 < this.favoredShare && random.chance(Math.min(0.8, 4 * weight));
    if (isFavored) injector.addNoise(noise[(favor >> 10) % noise.length]!, step);
    else if (random.chance(this.noiseRate * weight + noiseBonus)) injector.addNoise(random.pick(noise), step);
  }

  /** If the drawn outage does not apply to this node, the next step tries again. */
  private addOutage(node: number): void {
    const { random } = this;
    if (this.outagesLeft === 0 || !this.injector.addOutage(random.pick(this.outages), node)) return;
    this.outagesLeft--;
    this.distance = random.fraction() * this.maxDistance;
  }
}
