/**
 * What the deep search has learned: how often each feature occurs, and a short schedule that leads to each rare one.
 * Later walks continue these schedules, as in a coverage-guided fuzzer.
 */
import type { Random } from '../random';
import type { Schedule } from './steered-run';

/** A schedule as it was at the step with a feature. */
export interface Witness {
  readonly schedule: Schedule;
  /** The first event of the step, and its time. */
  readonly event: number;
  readonly atUs: number;
}

/** Counters by hash, as in AFL. A collision only makes a feature look more common. */
const SLOTS = 1 << 14;

export function slotOf(hash: number): number {
  return hash & (SLOTS - 1);
}

/** The statistics that a task reads. */
export interface Frequencies {
  readonly walks: number;
  /** By slot: the number of walks with the feature. */
  readonly features: Int32Array;
  /** By slot: the mean number of steps with the shape, in the walks that have it. */
  readonly repeats: Float32Array;
}

/** The observations of one task. */
export interface Observations {
  walks: number;
  /** By slot: the number of walks with the feature. */
  readonly features: Map<number, number>;
  /** By slot: the number of steps with the shape, once for each walk that has it. */
  readonly shapes: (readonly [slot: number, steps: number])[];
  readonly witnesses: Map<number, Witness>;
}

/** A feature is rare, and its witness is stored, while at most one walk in this many has it. */
const RARE_ONE_IN = 20;

export function isRare({ walks, features }: Frequencies, slot: number): boolean {
  return features[slot]! * RARE_ONE_IN <= walks;
}

/** A witness with fewer faults gives a smaller counterexample, and an earlier one leaves more of the run. */
export function isSimpler(witness: Witness, other: Witness | undefined, spanUs: number): boolean {
  return other === undefined || costOf(witness, spanUs) < costOf(other, spanUs);
}

function costOf({ schedule, atUs }: Witness, spanUs: number): number {
  return 1 + schedule.faults.length + (8 * atUs) / spanUs;
}

/** Each pick has one of these limits, because the many witnesses with many faults would crowd out the simple ones. */
const MAX_FAULTS = [1, 3, Infinity];

interface Entry {
  readonly slot: number;
  witness: Witness;
  timesPicked: number;
}

export class Corpus {
  private walks = 0;
  private readonly features = new Int32Array(SLOTS);
  private readonly shapeWalks = new Int32Array(SLOTS);
  private readonly repeats = new Float32Array(SLOTS);
  private readonly entries: Entry[] = [];
  private readonly entryBySlot = new Map<number, Entry>();

  /** `spanUs` is the duration of the run without added faults. */
  constructor(private readonly spanUs: number) {}

  get frequencies(): Frequencies {
    return { walks: this.walks, features: this.features.slice(), repeats: this.repeats.slice() };
  }

  add({ walks, features, shapes, witnesses }: Observations): void {
    this.walks += walks;
    for (const [slot, count] of features) this.features[slot]! += count;
    for (const [slot, steps] of shapes) this.repeats[slot]! += (steps - this.repeats[slot]!) / ++this.shapeWalks[slot]!;
    for (const [slot, witness] of witnesses) {
      const entry = this.entryBySlot.get(slot);
      if (entry === undefined) {
        this.entries.push({ slot, witness, timesPicked: 0 });
        this.entryBySlot.set(slot, this.entries.at(-1)!);
      } else if (isSimpler(witness, entry.witness, this.spanUs)) entry.witness = witness;
    }
  }

  /** Prefers simple witnesses of rare features that have not been continued yet. */
  pick(random: Random): Witness | undefined {
    const maxFaults = random.pick(MAX_FAULTS);
    const entries = this.entries.filter(({ witness }) => witness.schedule.faults.length <= maxFaults);
    if (entries.length === 0) return undefined;
    const entry = random.pickWeighted(entries, ({ slot, witness, timesPicked }) => {
      const cost = costOf(witness, this.spanUs);
      return 1 / ((this.features[slot]! + 3 * timesPicked) * cost * cost);
    });
    entry.timesPicked++;
    return entry.witness;
  }
}
