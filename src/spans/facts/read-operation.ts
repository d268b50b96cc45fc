/** Reads what a span does, and with whom: its request, statement, message or step of an agent, and its peer. */
import type { Span } from '../span';
import { hostOf, urlPath, withoutUser } from '../urls';
import type { Traits } from './dialect';
import type { AgentFacts, DatabaseFacts, HttpFacts, RpcFacts, TransactionEnd } from './span-facts';
import { FIELD, textAt } from './vocabulary';
import type { Fields } from './vocabulary';

/** The fields that may hold the path of a request, most specific first. */
const PATH_FIELDS = [FIELD.path, FIELD.target, FIELD.url, FIELD.otherPath];
const ADDRESS_QUERY = /(?:[?#;](?=[\w.-]{1,100}=)|\?(?=\w)(?<=\/[^\s?]{0,500}\?))\S*/g;
const NO_TRANSACTION_ENDS: readonly TransactionEnd[] = [];

export function readHttp({ kind }: Span, fields: Fields): HttpFacts | undefined {
  const method = textAt(fields, FIELD.method);
  const route = textAt(fields, FIELD.route) ?? (kind === 'server' ? textAt(fields, FIELD.serverRoute) : undefined);
  const [path, url] = [pathOf(fields), textAt(fields, FIELD.url)];
  const [userAgent, resends] = [textAt(fields, FIELD.userAgent), fields.values[FIELD.resends]];
  if ((method ?? route ?? path ?? url ?? userAgent ?? resends) === undefined) return undefined;
  return {
    method,
    route,
    path,
    url,
    parameters: textAt(fields, FIELD.parameters) ?? textAt(fields, FIELD.target),
    bodySize: textAt(fields, FIELD.bodySize),
    userAgent,
    resends: Number(resends ?? 0),
    recordsStatus: fields.dialects.traits.recordsStatus === true,
  };
}

function pathOf(fields: Fields): string | undefined {
  for (const field of PATH_FIELDS) {
    const url = textAt(fields, field);
    const path = url === undefined ? undefined : urlPath(url);
    if (path !== undefined) return path;
  }
  return undefined;
}

export function readRpc(fields: Fields): RpcFacts | undefined {
  const [system, method] = [textAt(fields, FIELD.rpcSystem), textAt(fields, FIELD.rpcMethod)];
  return (system ?? method) === undefined ? undefined : { system, method };
}

export function readDatabase({ notes }: Span, fields: Fields): DatabaseFacts | undefined {
  const { system: impliedSystem, events, statements, sharesStore } = fields.dialects.traits;
  const [system = impliedSystem, query] = [textAt(fields, FIELD.system), fields.values[FIELD.query]];
  if (system === undefined && typeof query !== 'string') return undefined;
  let acquiredAt: number | undefined;
  let ends: TransactionEnd[] | undefined;
  for (const { text, at } of events === undefined ? [] : notes) {
    const kind = events![text];
    if (kind === 'acquired') acquiredAt ??= at;
    else if ((kind === 'commit' || kind === 'rollback') && at !== undefined) (ends ??= []).push({ kind, at });
  }
  return {
    system,
    namespace: textAt(fields, FIELD.namespace) ?? textAt(fields, FIELD.databaseIndex),
    port: textAt(fields, FIELD.port),
    query: typeof query === 'string' ? (statements?.get(query) ?? query) : undefined,
    isJoined: false,
    sharesStore: sharesStore === true,
    operation: textAt(fields, FIELD.operation),
    collection: textAt(fields, FIELD.collection),
    summary: textAt(fields, FIELD.summary),
    acquiredAt,
    transactionEnds: ends ?? NO_TRANSACTION_ENDS,
  };
}

export function readAgent(fields: Fields): AgentFacts | undefined {
  const { agentSteps } = fields.dialects.traits;
  if (agentSteps === undefined) return undefined;
  const [operation, mcpMethod] = [textAt(fields, FIELD.agentOperation), textAt(fields, FIELD.mcpMethod)];
  const kind = operation ?? mcpMethod ?? textAt(fields, FIELD.agentSpanKind);
  const [tool, toolArguments] = [textAt(fields, FIELD.tool), fields.values[FIELD.toolArguments]];
  const namedStep = kind !== undefined && Object.hasOwn(agentSteps, kind) ? agentSteps[kind] : undefined;
  return {
    step: kind === undefined && tool !== undefined ? 'tool' : namedStep,
    tool: tool ?? textAt(fields, FIELD.otherTool),
    arguments:
      toolArguments === undefined || typeof toolArguments === 'string' ? toolArguments : JSON.stringify(toolArguments),
    executesTool: operation === 'execute_tool',
    invokes: operation === 'invoke_agent' ? textAt(fields, FIELD.agentName) : undefined,
    isMcp: mcpMethod !== undefined,
  };
}

export function readAddress(fields: Fields): string | undefined {
  const [host = peerServiceAs('host', fields), port] = [textAt(fields, FIELD.host), textAt(fields, FIELD.port)];
  if (host !== undefined) return withPort(host, port);
  const url = textAt(fields, FIELD.url);
  const named = (url === undefined ? undefined : hostOf(url)) ?? textAt(fields, FIELD.hostHeader);
  if (named !== undefined) return named;
  const ip = textAt(fields, FIELD.ip);
  return ip === undefined ? undefined : withPort(ip, textAt(fields, FIELD.ipPort) ?? port);
}

function peerServiceAs(meaning: Traits['peerService'], fields: Fields): string | undefined {
  return fields.dialects.traits.peerService === meaning ? textAt(fields, FIELD.peerService) : undefined;
}

function withPort(host: string, port: string | undefined): string {
  return port === undefined || /:\d+$/.test(host) ? host : `${host}:${port}`;
}

export function readPeer(span: Span, fields: Fields, address: string | undefined): string | undefined {
  const name = recordedPeerOf(span, fields, address);
  // The user and the query of an address are no part of the peer.
  if (!name || !/[@?#;]/.test(name)) return name;
  return withoutUser(name).replace(ADDRESS_QUERY, '');
}

function recordedPeerOf({ kind, peer }: Span, fields: Fields, address: string | undefined): string | undefined {
  const named = textAt(fields, FIELD.peerService) ?? peer;
  const namespace = textAt(fields, FIELD.namespace);
  const { peerService } = fields.dialects.traits;
  const isService = peerService === undefined || (peerService === 'namespace' && named !== namespace);
  if (named !== undefined && named !== '' && isService) return named;
  if (fields.values[FIELD.agentOperation] === 'execute_tool') return textAt(fields, FIELD.tool);
  const provider = textAt(fields, FIELD.provider);
  if (provider !== undefined) return qualified(provider, textAt(fields, FIELD.model));
  const database = textAt(fields, FIELD.system) ?? fields.dialects.traits.system;
  if (database !== undefined) return qualified(database, namespace);
  const system = textAt(fields, FIELD.queueSystem);
  const isMessaging = kind === 'producer' || kind === 'consumer' || system !== undefined;
  return (isMessaging ? (textAt(fields, FIELD.destination) ?? system) : undefined) ?? address;
}

function qualified(name: string, part: string | undefined): string {
  return part === undefined ? name : `${name} ${part}`;
}
