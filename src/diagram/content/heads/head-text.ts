/** Words the facts of a lane's head: `region · role · round · clock · status`. */
import type { HeadFacts } from './head-facts';
import { isEvident } from './lane-names';
import type { Fits } from './short-names';

export const STATUS_TEXT = { up: '', paused: 'paused', crashed: 'down' } as const;
const SEPARATOR = ' · ';

export function headTooltip(facts: HeadFacts, name: string): string {
  return [name, ...partsOf(facts, name)].join(SEPARATOR);
}

/** Returns the line below a name. Its last part always stays, because the lane's block shows the role. */
export function headSubtitle(facts: HeadFacts, name: string, fits: Fits): string {
  const { clock, kind, role } = facts;
  const parts = partsOf(role === kind && clock.text !== '' ? { ...facts, role: '' } : facts, name);
  while (parts.length > 1 && !fits(parts.join(SEPARATOR))) parts.splice(-2, 1);
  const text = parts.join(SEPARATOR);
  if (text !== clock.text) return text;
  return [text, text.replace(/^clock (?=\d)/, '')].find(fits) ?? clock.shortText;
}

function partsOf({ region, role, round, clock, status }: HeadFacts, name: string): string[] {
  const names = [region, role].filter((part) => !isEvident(part, name));
  return [...names, round, clock.text, STATUS_TEXT[status]].filter((part) => part !== '');
}
