/** Seeded random numbers for the search, so that its results are reproducible on every platform. */
import { nextUniform, seedStream, STREAM_WORDS } from '../kernel/rng';

export class Random {
  private readonly stream = new Int32Array(STREAM_WORDS);

  constructor(seed: number, streamIndex = 0) {
    seedStream(this.stream, 0, [seed, 'explore', streamIndex]);
  }

  /** Returns a number between 0 and 1. */
  fraction(): number {
    return nextUniform(this.stream, 0);
  }

  below(bound: number): number {
    return Math.floor(this.fraction() * bound);
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }

  pickWeighted<T>(items: readonly T[], weightOf: (item: T) => number): T {
    let rest = this.fraction() * items.reduce((sum, item) => sum + weightOf(item), 0);
    return items.find((item) => (rest -= weightOf(item)) < 0) ?? items.at(-1)!;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const copy = [...items];
    for (let i = copy.length - 1; i > 0; i--) {
      const other = this.below(i + 1);
      [copy[i], copy[other]] = [copy[other]!, copy[i]!];
    }
    return copy;
  }
}
