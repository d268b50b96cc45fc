/** The lower edge of the space that the rows so far occupy. */
import type { Box } from './metrics';

/** The horizontal resolution, which is also the min distance between two parts. */
const CELL_PX = 3;

export class Skyline {
  readonly #bottoms: Float64Array;

  constructor(widthPx: number, top: number) {
    this.#bottoms = new Float64Array(Math.ceil(widthPx / CELL_PX) + 1).fill(top);
  }

  /** Returns the min y of a row at which none of its parts touches the occupied space. */
  freeY(parts: readonly Box[]): number {
    const bottoms = this.#bottoms;
    let y = -Infinity;
    for (const part of parts) {
      const end = this.#endOf(part);
      for (let cell = startOf(part); cell < end; cell++) y = Math.max(y, bottoms[cell]! - part.top);
    }
    return y;
  }

  occupy(parts: readonly Box[], y: number): void {
    const bottoms = this.#bottoms;
    for (const part of parts) {
      const end = this.#endOf(part);
      for (let cell = startOf(part); cell < end; cell++) bottoms[cell] = Math.max(bottoms[cell]!, y + part.bottom);
    }
  }

  #endOf({ right }: Box): number {
    return Math.min(this.#bottoms.length, Math.ceil(right / CELL_PX));
  }
}

function startOf({ left }: Box): number {
  return Math.max(0, Math.floor(left / CELL_PX) - 1);
}
