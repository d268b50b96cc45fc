/** The paragraphs of a block or a card, before they are typeset. */
import type { Box } from '../../trace/figures/data';

/** A box with the class of its colour. */
export interface HuedBox extends Box {
  readonly hue: string;
}

/** A paragraph of a caption or a card. */
export type Item =
  | {
      readonly text: string;
      readonly className: string;
      /** The event that reveals the text, if it is later than the caption's, such as the end of a duration. */
      readonly event?: number;
      /** A picture that ends before this event omits the text. */
      readonly hiddenBefore?: number | undefined;
      /** True for a reading of a physical clock, which follows a clock face. */
      readonly hasDial?: boolean;
    }
  | { readonly boxes: readonly HuedBox[] };
