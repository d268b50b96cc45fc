/** The state of one round of *Test yourself*. */
import type { TestCard } from '../../../src/player/deck';
import { NO_CHOICE } from '../../../src/trace/stops';

type OnResult = (card: TestCard, isRight: boolean) => void;

export class Round {
  readonly cards: readonly TestCard[];
  /** The index of the current card. */
  position = 0;
  /** A skipped card has `NO_CHOICE`. */
  readonly #choices = new Map<TestCard, number>();
  readonly #onResult: OnResult;

  constructor(cards: readonly TestCard[], onResult: OnResult) {
    this.cards = cards;
    this.#onResult = onResult;
  }

  /** Undefined at the end of the round. */
  get card(): TestCard | undefined {
    return this.cards[this.position];
  }

  get choice(): number {
    return (this.card && this.#choices.get(this.card)) ?? NO_CHOICE;
  }

  get isAnswered(): boolean {
    return this.choice !== NO_CHOICE;
  }

  get hasResults(): boolean {
    return this.#choices.size > 0;
  }

  isRight(card: TestCard): boolean {
    return card.question.choices[this.#choices.get(card) ?? NO_CHOICE]?.right === true;
  }

  choose(choice: number): void {
    if (!this.isAnswered && this.card?.question.choices[choice] !== undefined) this.#record(this.card, choice);
  }

  /** An unanswered card counts as missed. */
  next(): void {
    if (this.card === undefined) return;
    if (!this.isAnswered) this.#record(this.card, NO_CHOICE);
    this.position++;
  }

  #record(card: TestCard, choice: number): void {
    this.#choices.set(card, choice);
    this.#onResult(card, this.isRight(card));
  }
}
