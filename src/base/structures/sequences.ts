/**
 * Aligns two sequences. Matches as many equal elements as possible without crossing (Myers, "An O(ND) Difference
 * Algorithm and Its Variations", 1986), and pairs the elements in between in order.
 */

/** Returns whether element `x` of the first sequence matches element `y` of the second. */
export type ElementMatcher = (x: number, y: number) => boolean;

/** Maximum edit distance per range. The rest is paired in order, because a better alignment would not help there. */
const MAX_DIFFERENCES = 256;

/**
 * Calls `pair` for the aligned elements, in ascending order within each range. `matchers` is ordered from strictest to
 * loosest. Elements that satisfy none are paired in order between the matches, unless `matchesOnly` is set.
 */
export function alignSequences(
  lengthA: number,
  lengthB: number,
  matchers: readonly ElementMatcher[],
  pair: (x: number, y: number) => void,
  matchesOnly = false,
): void {
  alignRange(0, lengthA, 0, lengthB, 0);

  function alignRange(fromA: number, toA: number, fromB: number, toB: number, level: number): void {
    const matches = matchers[level];
    if (matches === undefined) {
      if (!matchesOnly) for (let k = 0; k < Math.min(toA - fromA, toB - fromB); k++) pair(fromA + k, fromB + k);
      return;
    }
    let a = fromA;
    let b = fromB;
    while (a < toA && b < toB && matches(a, b)) pair(a++, b++);
    let endA = toA;
    let endB = toB;
    while (endA > a && endB > b && matches(endA - 1, endB - 1)) pair(--endA, --endB);
    if (a === endA || b === endB) return;
    for (const [x, y] of commonSubsequence(a, endA, b, endB, matches)) {
      alignRange(a, x, b, y, level + 1);
      pair(x, y);
      a = x + 1;
      b = y + 1;
    }
    alignRange(a, endA, b, endB, level + 1);
  }
}

/** Returns the longest common subsequence of two ranges, or its start if the edit distance exceeds the limit. */
function commonSubsequence(
  fromA: number,
  toA: number,
  fromB: number,
  toB: number,
  matches: ElementMatcher,
): (readonly [number, number])[] {
  const n = toA - fromA;
  const m = toB - fromB;
  const maxDistance = Math.min(n + m, MAX_DIFFERENCES);
  const furthest = new Int32Array(2 * maxDistance + 3);
  const middle = maxDistance + 1;
  const history: Int32Array[] = [];
  let best = { d: 0, k: 0, x: 0 };
  for (let d = 0; d <= maxDistance; d++) {
    history.push(furthest.slice(middle - d - 1, middle + d + 2));
    for (let k = -d; k <= d; k += 2) {
      let x =
        d === 0
          ? 0
          : k === -d || (k !== d && furthest[middle + k - 1]! < furthest[middle + k + 1]!)
            ? furthest[middle + k + 1]!
            : furthest[middle + k - 1]! + 1;
      while (x < n && x - k < m && x - k >= 0 && matches(fromA + x, fromB + x - k)) x++;
      furthest[middle + k] = x;
      if (x <= n && x - k <= m && 2 * x - k > 2 * best.x - best.k) best = { d, k, x };
      if (x >= n && x - k >= m) return backtrack(d, k, n);
    }
  }
  return backtrack(best.d, best.k, best.x);

  /** Returns the matches on the path that reaches `x` on diagonal `k` with `d` differences. */
  function backtrack(d: number, k: number, x: number): (readonly [number, number])[] {
    const pairs: (readonly [number, number])[] = [];
    for (; d >= 0; d--) {
      const at = (diagonal: number): number => history[d]![diagonal + d + 1]!;
      const down = d > 0 && (k === -d || (k !== d && at(k - 1) < at(k + 1)));
      const startX = d === 0 ? 0 : down ? at(k + 1) : at(k - 1) + 1;
      while (x > startX) {
        x--;
        if (x - k >= 0) pairs.push([fromA + x, fromB + x - k]);
      }
      if (d === 0) break;
      k = down ? k + 1 : k - 1;
      x = at(k);
    }
    return pairs.reverse();
  }
}
