// Serves the VS Code server below a secret path. A browser sends a cookie to every port of its host, but only for URLs
// below the cookie's path, so another local server does not receive the session cookie. Uses no packages.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, request as httpRequest } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';

const NOT_FOUND = 'Open the complete address that npm start printed in your terminal.\n';
/** VS Code rewrites a link to a local port to this path. A page at that address could read the cookie. */
const PROXIED_PORT = /^\/proxy\/(\d+)(?:\/|$)/;

/**
 * Returns the profile's secret path, such as `/3f0c…`. It is stable, because the browser stores the state of a
 * folder per path.
 * @param {string} home absolute path of the profile's folder
 */
export function ensureSecretPath(home) {
  const file = join(home, 'secret-path');
  const stored = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (/^\/[0-9a-f]{32}$/.test(stored)) return stored;
  const path = `/${randomBytes(16).toString('hex')}`;
  writeFileSync(file, path, { mode: 0o600 });
  return path;
}

/**
 * Listens on 127.0.0.1, and forwards the requests below `secretPath` to the socket. No other response names that path.
 * @param {{ port: number, secretPath: string, socketPath: string }} options
 * @returns {Promise<{ port: number, close: () => void }>}
 */
export async function startGateway({ port, secretPath, socketPath }) {
  const innerPath = ({ url }) => (url.startsWith(`${secretPath}/`) ? url.slice(secretPath.length) : undefined);
  const server = createServer((request, response) => {
    const path = innerPath(request);
    if (path === undefined) response.writeHead(404, { 'content-type': 'text/plain' }).end(NOT_FOUND);
    else if (PROXIED_PORT.test(path))
      response.writeHead(307, { location: path.replace(PROXIED_PORT, 'http://127.0.0.1:$1/') }).end();
    else forwardRequest(request, response, { socketPath, path });
  });
  server.on('upgrade', (request, client, head) => {
    const path = innerPath(request);
    if (path === undefined) client.destroy();
    else forwardUpgrade(request, client, head, { socketPath, path });
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return { port: server.address().port, close: () => server.close().closeAllConnections() };
}

function forwardRequest(request, response, target) {
  const forwarded = httpRequest({ ...target, method: request.method, headers: request.headers }, (result) => {
    response.writeHead(result.statusCode, result.headers);
    pipeline(result, response, ignoreDisconnect);
  });
  forwarded.on('error', () => response.destroy());
  pipeline(request, forwarded, ignoreDisconnect);
}

/** After the request's head, a WebSocket is an opaque stream in both directions. */
function forwardUpgrade({ method, headers }, client, head, { socketPath, path }) {
  const upstream = connect(socketPath);
  const fields = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  upstream.write(`${method} ${path} HTTP/1.1\r\n${fields.join('')}\r\n`, 'latin1');
  upstream.write(head);
  pipeline(client, upstream, client, ignoreDisconnect);
}

/** `pipeline` has closed both ends, and the browser reconnects. */
function ignoreDisconnect() {}
