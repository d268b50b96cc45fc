/** HTML's names for ASCII punctuation and for common symbols. Each name is followed by its character. */
const NAMES = `
  bsol\\ grave\`
  amp& apos' ast* colon: comma, commat@ dollar$ equals= excl! gt> lbrace{ lbrack[ lcub{ lowbar_ lpar( lsqb[ lt<
  midast* num# percnt% period. plus+ quest? quot" rbrace} rbrack] rcub} rpar) rsqb] semi; sol/ verbar| vert|
  laquo« raquo» ldquo“ rdquo” lsquo‘ rsquo’ ndash– mdash— hellip… bull• middot· sect§ para¶ copy© reg® trade™
  deg° microµ euro€ pound£ yen¥ cent¢ times× divide÷ minus− plusmn± ne≠ le≤ ge≥ asymp≈ equiv≡ infin∞ empty∅
  isin∈ notin∉ sum∑ and∧ or∨ not¬ larr← rarr→ uarr↑ darr↓ harr↔ lArr⇐ rArr⇒ hArr⇔ check✓ cross✗ hearts♥ alphaα
  betaβ DeltaΔ deltaδ lambdaλ muμ`;

export const NAMED_ENTITIES: ReadonlyMap<string, string> = new Map([
  ['nbsp', ' '],
  ...NAMES.match(/\S+/g)!.map((entry) => [entry.slice(0, -1), entry.slice(-1)] as const),
]);
