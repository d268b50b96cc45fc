/** The default ports of OTLP, and the texts that describe the receiver's ports. Independent of VS Code. */

const HTTP_PORT = 4318;
const GRPC_PORT = 4317;
export const DEFAULT_PORTS = [HTTP_PORT, GRPC_PORT] as const;

export function addressOf(port: number): string {
  return `http://127.0.0.1:${port}`;
}

/** Lists the ports in ascending order: “4317, 4318”. */
export function portsText(ports: readonly number[], separator = ', '): string {
  return [...ports].sort((a, b) => a - b).join(separator);
}

/** Returns a warning if a default port is in use, because default exporters then reach another program. */
export function busyPortsWarning(ports: readonly number[]): string | undefined {
  const busy = DEFAULT_PORTS.filter((port) => !ports.includes(port));
  if (busy.length === 0) return undefined;
  const subject =
    busy.length > 1
      ? `Ports ${portsText(busy, ' and ')} are in use, so exporters`
      : `Port ${busy[0]} is in use, so ${busy[0] === GRPC_PORT ? 'gRPC' : 'HTTP'} exporters`;
  const remedy = `Set OTEL_EXPORTER_OTLP_ENDPOINT=${addressOf(ports[0]!)}.`;
  return `${subject} with default settings do not reach Faultline. ${remedy}`;
}

export function tlsWarning(port: number): string {
  return (
    `A program tried to send traces to port ${port} with TLS, which Faultline does not support. ` +
    `Use the address http://127.0.0.1:${port}, or set the exporter's option “insecure”.`
  );
}
