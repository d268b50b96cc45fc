/**
 * Restricts the receiver to local programs and locally served pages. A remote page is rejected under any host name that
 * it gives this machine (DNS rebinding).
 */

const LOOPBACK_HOSTS = ['127.0.0.1', 'localhost', '[::1]'];

/** A container reaches its host under these names. No web page can be served from them. */
const CONTAINER_HOSTS = ['host.docker.internal', 'host.containers.internal'];

/**
 * Returns the reason to reject a request, or undefined if it is allowed. The port in `host` is ignored, because a
 * forwarded port has another number.
 */
export function checkRequestOrigin(
  host: string | undefined,
  origin: string | undefined,
  port: number,
): string | undefined {
  const name = host?.toLowerCase().replace(/:\d+$/, '') ?? '';
  if (!LOOPBACK_HOSTS.includes(name) && !CONTAINER_HOSTS.includes(name))
    return `Send to 127.0.0.1:${port}, or to a local port that is forwarded to it. Requests to another name are refused.`;
  if (origin !== undefined && !isLocalOrigin(origin)) return 'Pages of other machines may not send traces here.';
  return undefined;
}

function isLocalOrigin(origin: string): boolean {
  try {
    const { hostname, protocol } = new URL(origin);
    return (protocol === 'http:' || protocol === 'https:') && LOOPBACK_HOSTS.includes(hostname);
  } catch {
    return false;
  }
}
