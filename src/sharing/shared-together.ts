/** The facts of several requests in a shared copy. Their identifier is a recorded value, so it is a quotation. */
import { identifierText } from '../trace/identifier';
import type { Identifier } from '../trace/identifier';
import type { Explanation } from '../trace/span-report/explanation';
import { spanLabel } from '../trace/span-report/operation';
import type { Together, TogetherStatements } from '../trace/span-report/together';
import type { Quoter } from './quotations';
import type { SharedNames } from './shared-names';

const OMITTED_VALUE = '…';

/** `copy` has the shortened names, with which `statements` are worded. */
export function sharedTogether(
  { reference, requests, requestOfSpan, identifier, others, keyCalls, attempts, hosts }: Together,
  { lead, facts }: TogetherStatements,
  copy: Explanation,
  names: SharedNames,
  quoter: Quoter,
): Together {
  return {
    reference,
    requestOfSpan,
    keyCalls,
    attempts,
    hosts,
    lead,
    facts,
    requests: requests.map((request) => ({
      ...request,
      service: names.party(request.service),
      name: spanLabel(copy.spans, request.span),
    })),
    identifier: identifier && sharedIdentifier(identifier, names, quoter),
    // The routes of the other requests are no part of this copy.
    others: others && { count: others.count, text: undefined, nearest: [] },
  };
}

/** A kind comes from a path or a key, so it is public only if a shortened name has it too. */
export function sharedIdentifier(identifier: Identifier, { shortNames }: SharedNames, quoter: Quoter): Identifier {
  const isPublic = shortNames.some((name) => name.toLowerCase().includes(identifier.kind));
  const omitted = { kind: isPublic ? identifier.kind : 'identifier', value: OMITTED_VALUE };
  const text = identifierText(identifier);
  return quoter.quoteAs(text, 'name', identifierText(omitted)) === text ? identifier : omitted;
}
