/** Allocates free ports of 127.0.0.1. */
import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import type { Server } from 'node:net';

export const HOST = '127.0.0.1';

/** The range is below the ephemeral ports, so that no outgoing connection takes the port of a crashed server. */
const [MIN_PORT, MAX_PORT] = [10_000, 32_000];
const allocated = new Set<number>();

export async function listenOnFreePort(server: Server): Promise<number> {
  for (;;) {
    const port = randomInt(MIN_PORT, MAX_PORT);
    if (allocated.has(port)) continue;
    allocated.add(port);
    const error = await new Promise<NodeJS.ErrnoException | void>((resolve) => {
      server.once('error', resolve).listen(port, HOST, resolve);
    });
    if (!error) return port;
    if (error.code !== 'EADDRINUSE') throw error;
  }
}

export async function freePort(): Promise<number> {
  const server = createServer();
  const port = await listenOnFreePort(server);
  await new Promise((resolve) => server.close(resolve));
  return port;
}
