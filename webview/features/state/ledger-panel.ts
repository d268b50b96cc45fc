/**
 * <fl-ledger-panel>: the voting rounds up to the current step, newest first. It shows each
 * vote, whether it was counted, when the quorum was reached, and the overlap with the previous quorum.
 *
 * Properties:
 * - `rounds`: the latest rounds that had started by the step, in start order
 * - `step`, `begun`: the current event, and the total number of rounds started by then
 * - `loading`, `full`: whether the rounds are loading, and whether the ledger has reached its limit
 * - `whenOf`: formats the time of an event; returns '' if the trace has no timestamps
 *
 * Events: `go` {index}, `more-rounds`
 *
 * Keyboard: the table is one tab stop. Arrows, Home and End move between cells, and Enter goes to a cell's event.
 */
import { LitElement, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { markAt, markEvent, tallyAt } from '../../../src/trace/quorums/ledger-round';
import type { EarlierQuorum, LedgerMember, LedgerRound, VoteMark } from '../../../src/trace/quorums/ledger-round';
import { emit } from '../../ui/emit';
import { moveInGrid } from '../../ui/keyboard/grid-keys';
import { glyph } from '../../ui/glyphs';
import type { Glyph } from '../../ui/glyphs';
import { ledgerStyles } from './ledger-styles';
import { panelStyles } from '../../ui/styles/panel-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { grouped } from '../../../src/base/wording/count';
import { stepLabel } from '../../ui/step-label';

/** With more members than this, only the tooltip of a vote has its name. */
const MAX_NAMED = 9;
const GLYPHS: { readonly [M in VoteMark]: Glyph } = {
  counted: 'counted',
  voted: 'voted',
  late: 'late',
  refused: 'refused',
  none: 'none',
};
const MARK_DESCRIPTIONS: { readonly [M in VoteMark]: string } = {
  counted: 'granted and counted',
  voted: 'granted, not counted so far',
  late: 'late',
  refused: 'refused',
  none: 'nothing yet',
};

export class LedgerPanel extends LitElement {
  static override properties = {
    rounds: { attribute: false },
    step: { type: Number },
    begun: { type: Number },
    loading: { type: Boolean },
    full: { type: Boolean },
    whenOf: { attribute: false },
  };
  declare rounds: readonly LedgerRound[];
  declare step: number;
  declare begun: number;
  declare loading: boolean;
  declare full: boolean;
  declare whenOf: (event: number) => string;

  constructor() {
    super();
    this.rounds = [];
    this.step = 0;
    this.begun = 0;
    this.loading = false;
    this.full = false;
    this.whenOf = () => '';
  }

  protected override updated(_changed: PropertyValues): void {
    // Roving tabindex: make sure that one cell is a tab stop.
    const root = this.renderRoot;
    if (root.querySelector('table button[tabindex="0"]') === null)
      root.querySelector('table button')?.setAttribute('tabindex', '0');
  }

  protected override render(): TemplateResult {
    const { rounds } = this;
    if (rounds.length === 0)
      return html`<p class="empty">${this.loading ? 'Reading the votes…' : 'No votes and no counts up to this step.'}</p>`;
    return html`
      <table @keydown=${(event: KeyboardEvent) => moveInGrid(event, this.renderRoot)} aria-label="Rounds of votes, the newest first">
        ${repeat(
          [...rounds].reverse(),
          (round) => round.place,
          (round) => this.#round(round),
        )}
      </table>
      ${
        this.begun > rounds.length
          ? html`<p class="more"><button class="action" @click=${() => this.dispatchEvent(new CustomEvent('more-rounds', { bubbles: true, composed: true }))}>
            Show older rounds, ${grouped(this.begun - rounds.length)} more
          </button></p>`
          : nothing
      }
      ${this.full ? html`<p class="empty">There are more rounds than are kept.</p>` : nothing}
      <p class="key quiet">
        ${(['counted', 'voted', 'refused', 'late', 'none'] as const).map((mark) => html`<span>${glyph(GLYPHS[mark])}${LEGEND_LABELS[mark]}</span>`)}
        ${rounds.some((round) => sharedAt(round, this.step).length > 0) ? html`<span><span class="ring shared">${glyph('counted')}</span>in the quorum before too</span>` : nothing}
      </p>
    `;
  }

  #round(round: LedgerRound): TemplateResult {
    const { step } = this;
    const tally = tallyAt(round, step);
    const last = tally.reached ? round.crossed : Math.max(tally.event, lastVote(round, step));
    const shared = sharedAt(round, step);
    const note = tally.reached && round.before !== undefined ? describeOverlap(round.before) : '';
    const current = isInRound(round, step);
    return html`<tbody class=${current ? 'current' : ''}>
      <tr aria-current=${current ? 'step' : nothing}>
        <th scope="row" class="round">
          <button tabindex="-1" title=${`Go to ${stepLabel(last)}`} @click=${() => this.#go(last)}>
            <b><bdi>${truncatedLine(round.round, 40)}</bdi></b>${
              describeParticipants(round) === ''
                ? nothing
                : html` <span class="quiet"><bdi>${truncatedLine(describeParticipants(round), 60)}</bdi></span>`
            }
          </button>
        </th>
        <td class="tally">${this.#tally(round, tally.have, tally.reached)}</td>
      </tr>
      <tr><td class="votes" colspan="2">${round.members.map((member) => this.#vote(round, member, shared))}</td></tr>
      ${
        note === ''
          ? nothing
          : html`<tr class="overlap">
            <td colspan="2">
              <button tabindex="-1" title=${`Go to ${stepLabel(round.before!.event)}, the quorum before`} @click=${() => this.#go(round.before!.event)}>
                ${round.before!.shared.length === 0 ? glyph('warning') : html`<span class="ring shared">${glyph('counted')}</span>`}<span>${note}</span>
              </button>
            </td>
          </tr>`
      }
    </tbody>`;
  }

  #vote(round: LedgerRound, member: LedgerMember, shared: readonly string[]): TemplateResult {
    const mark = markAt(member, this.step);
    const event = markEvent(member, this.step);
    const description = this.#describeVote(member, mark, shared);
    const marker = html`<span class="ring ${mark} ${shared.includes(member.name) ? 'shared' : ''}">${glyph(GLYPHS[mark])}</span>`;
    const name = round.members.length > MAX_NAMED ? nothing : html`<bdi>${truncatedLine(member.name, 24)}</bdi>`;
    return html`<button tabindex="-1" class="sign" title=${description} aria-label=${description}
      aria-disabled=${event < 0 ? 'true' : nothing} @click=${() => this.#go(event)}>${marker}${name}</button>`;
  }

  /** Example: `s3: granted at 201 ms, step 3; counted at 206.8 ms, step 5; in the quorum before too`. */
  #describeVote({ name, votes, counted }: LedgerMember, mark: VoteMark, shared: readonly string[]): string {
    const { step } = this;
    const parts = votes.flatMap(({ event, granted }) =>
      event <= step ? [`${granted ? 'granted' : 'refused'} ${this.#describeEvent(event)}`] : [],
    );
    if (counted >= 0 && counted <= step) parts.push(`counted ${this.#describeEvent(counted)}`);
    if (mark === 'late') parts.push('late: there was a quorum already');
    else if (mark === 'voted') parts.push('not counted so far');
    if (shared.includes(name)) parts.push('in the quorum before too');
    return `${name}: ${parts.length === 0 ? MARK_DESCRIPTIONS.none : parts.join('; ')}`;
  }

  #describeEvent(event: number): string {
    const when = this.whenOf(event);
    return `${when === '' ? 'in' : `at ${when},`} ${stepLabel(event)}`;
  }

  #tally(round: LedgerRound, have: number, reached: boolean): TemplateResult {
    const { need, of, decided } = round;
    const missing = have - round.members.filter(({ counted }) => counted >= 0 && counted <= this.step).length;
    const unnamed = missing > 0 ? html`<span class="quiet">${missing} without a name</span>` : nothing;
    if (need === 0 || have === 0) return html`<span class="quiet">not counted</span>`;
    return html`<b>${have} of ${of}</b>
      ${reached ? html`<span class="reached">${glyph('ok')}${need === have ? 'quorum' : `quorum at ${need}`}</span>` : html`<span class="quiet">needs ${need}</span>`}
      ${unnamed}
      ${
        decided >= 0 && decided <= this.step
          ? html`<button tabindex="-1" class="link" title=${`Go to ${stepLabel(decided)}`} @click=${() => this.#go(decided)}>decided</button>`
          : nothing
      }`;
  }

  #go(event: number): void {
    if (event >= 0) emit(this, 'go', { index: event });
  }

  static override styles = [panelStyles, ledgerStyles];
}

const LEGEND_LABELS: { readonly [M in VoteMark]: string } = {
  counted: 'counted',
  voted: 'granted, not counted',
  refused: 'refused',
  late: 'late',
  none: 'nothing yet',
};

function sharedAt({ before, crossed }: LedgerRound, step: number): readonly string[] {
  return before !== undefined && crossed >= 0 && crossed <= step ? before.shared : [];
}

/** Example: `for p1, counted by l1`. */
function describeParticipants({ candidate, counter }: LedgerRound): string {
  if (candidate === '') return counter === '' ? '' : `by ${counter}`;
  return counter === '' || counter === candidate ? `for ${candidate}` : `for ${candidate}, counted by ${counter}`;
}

function describeOverlap({ shared, certain, round, counter, candidate }: EarlierQuorum): string {
  const qualifier = candidate !== '' ? ` for ${candidate}` : counter !== '' ? ` by ${counter}` : '';
  const previousRound = `${round}${qualifier}`;
  if (shared.length > 0) {
    const names =
      shared.length > 4 ? `${shared.slice(0, 3).join(', ')} and ${shared.length - 3} more` : joinWithAnd(shared);
    return `${names} ${shared.length === 1 ? 'is' : 'are'} in both quorums, this one and ${previousRound}: through ${shared.length === 1 ? 'it' : 'them'} this one can learn what that one settled.`;
  }
  return certain ? `No node is in both this quorum and ${previousRound}, so neither learns of the other.` : '';
}

function joinWithAnd(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`;
}

function lastVote({ members }: LedgerRound, step: number): number {
  let last = -1;
  for (const { votes } of members) for (const { event } of votes) if (event <= step) last = Math.max(last, event);
  return last;
}

/** Returns true if the event is a vote, a count or the decision of this round. */
function isInRound({ counts, members, decided }: LedgerRound, step: number): boolean {
  return (
    decided === step ||
    counts.some(({ event }) => event === step) ||
    members.some(({ votes }) => votes.some(({ event }) => event === step))
  );
}

if (!customElements.get('fl-ledger-panel')) customElements.define('fl-ledger-panel', LedgerPanel);

declare global {
  interface HTMLElementTagNameMap {
    'fl-ledger-panel': LedgerPanel;
  }
}
