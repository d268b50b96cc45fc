// Chooses the port of the VS Code server. The browser stores reading progress per origin, so the port must be stable.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';

/**
 * Returns the first free port that the profile has used, or else a new one. A busy port stays in the list, so its
 * reading progress is available again when the port is free.
 * @param {string} home absolute path of the profile's folder
 * @returns {Promise<{ port: number, busyPort?: number }>} `busyPort` is the usual port, if it is in use
 */
export async function choosePort(home) {
  const file = portsFile(home);
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const used = lines.map(Number).filter((port) => Number.isInteger(port) && port > 0 && port <= 65_535);
  for (const candidate of [...used, 0]) {
    const port = await tryPort(candidate);
    if (port === undefined) continue;
    if (candidate === 0) writeFileSync(file, [...used, port].join('\n'));
    return { port, busyPort: port === used[0] ? undefined : used[0] };
  }
  throw new Error('No port of 127.0.0.1 is available.');
}

/** The list of the ports that the profile has used. */
function portsFile(home) {
  return join(home, 'ports');
}

/** Binds and releases a port; 0 means any port. Resolves to its number, or to undefined if it is unavailable. */
function tryPort(candidate) {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(undefined));
    probe.listen(candidate, '127.0.0.1', () => {
      const { port } = probe.address();
      probe.close(() => resolve(port));
    });
  });
}
