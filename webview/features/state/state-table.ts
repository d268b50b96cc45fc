/**
 * A compact table of node states, with one row per node and changes highlighted. Nodes with the same fields share
 * columns. It shows at most three fields, preferring changed and then non-empty ones. The rest are under “More”.
 */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { NodeState } from '../../../src/rpc/messages';
import { fieldLabel } from '../../../src/trace/labels/field-labels';
import { cellText } from '../../../src/trace/labels/wording';
import { shortString } from '../../../src/diagram/labels/plain-text';
import type { Plain } from '../../../src/trace/trace';
import { valuesEqual } from '../../ui/value-diff';

const MAX_FIELDS = 3;

type StatesById = ReadonlyMap<string, NodeState>;

export function stateTable(
  nodes: readonly NodeState[],
  previous: readonly NodeState[] | undefined,
  current: string,
): TemplateResult | typeof nothing {
  const withState = nodes.filter(hasState);
  if (withState.length === 0) return nothing;
  const previousById: StatesById = new Map(previous?.map((node) => [node.id, node]));
  const groups = new Map<string, NodeState[]>();
  for (const node of withState) {
    const key = Object.keys(node.state).join();
    groups.set(key, [...(groups.get(key) ?? []), node]);
  }
  return html`${[...groups.values()].map((group) => table(group, previousById, current))}`;
}

/** Returns true if a node has a status, role or field worth showing. */
function hasState({ id, role, state, status }: NodeState): boolean {
  return status !== 'up' || (role !== '' && role !== id) || Object.keys(state).length > 0;
}

function table(group: readonly NodeState[], previousById: StatesById, current: string): TemplateResult {
  const fields = fieldsOf(group, previousById);
  // A table with a single node shows the field names inline instead of in a header.
  const hasHeader = group.length > 1 && fields.length > 0;
  return html`<table aria-label=${`State of ${group.map(({ id }) => id).join(', ')}`}>
    ${hasHeader ? html`<thead><tr><td></td>${fields.map((field) => html`<th scope="col">${fieldLabel(field)}</th>`)}</tr></thead>` : nothing}
    <tbody>${group.map((node) => row(node, previousById.get(node.id), fields, hasHeader, node.id === current))}</tbody>
  </table>`;
}

function row(
  node: NodeState,
  old: NodeState | undefined,
  fields: readonly string[],
  hasHeader: boolean,
  current: boolean,
): TemplateResult {
  const roleOrStatus = node.status === 'up' ? node.role : node.status;
  const isNew = old !== undefined && (old.role !== node.role || old.status !== node.status);
  const fieldTemplate = (field: string): TemplateResult =>
    html`<span class=${classNames('field', isChanged(node, old, field))}>${hasHeader ? nothing : html`<span class="name">${fieldLabel(field)}</span> `}${cellText(field, node.state[field] ?? null)}</span>`;
  return html`<tr class=${current ? 'current' : ''}>
    <th scope="row"><bdi>${shortString(node.id, 24)}</bdi>${roleOrStatus === node.id || roleOrStatus === '' ? nothing : html` <span class=${classNames('role', isNew)}>${shortString(roleOrStatus, 24)}</span>`}</th>
    ${hasHeader ? fields.map((field) => html`<td>${fieldTemplate(field)}</td>`) : html`<td>${fields.map(fieldTemplate)}</td>`}
  </tr>`;
}

function classNames(name: string, changed: boolean): string {
  return changed ? `${name} new` : name;
}

/** Selects the fields to show, and returns them in the order of the state. */
function fieldsOf(group: readonly NodeState[], previousById: StatesById): string[] {
  const names = Object.keys(group[0]!.state);
  const rank = (name: string): number => {
    // The role is already shown next to the name.
    if (group.every(({ state, role }) => state[name] === role)) return -1;
    if (group.some((node) => isChanged(node, previousById.get(node.id), name))) return 2;
    return group.every(({ state }) => isEmpty(state[name] ?? null)) ? 0 : 1;
  };
  const ranks = new Map(names.map((name) => [name, rank(name)]));
  const chosen = names
    .filter((name) => ranks.get(name)! >= 0)
    .sort((a, b) => ranks.get(b)! - ranks.get(a)!)
    .slice(0, MAX_FIELDS);
  return names.filter((name) => chosen.includes(name));
}

function isChanged(node: NodeState, old: NodeState | undefined, field: string): boolean {
  return old !== undefined && !valuesEqual(node.state[field] ?? null, old.state[field] ?? null);
}

function isEmpty(value: Plain): boolean {
  return (
    value === null || value === '' || value === 0 || (typeof value === 'object' && Object.keys(value).length === 0)
  );
}
