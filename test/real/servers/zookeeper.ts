/** A standalone ZooKeeper server, with zkCli.sh as its client. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '../lab/lab';
import { HOST } from '../lab/ports';
import type { Process } from '../lab/process';
import type { System } from '../system';

const packages = 'Debian: zookeeper, in /usr/share/zookeeper/bin';

export const ZOOKEEPER: System = {
  name: 'ZooKeeper',
  programs: ['zkServer.sh', 'zkCli.sh'].map((name) => ({ name, packages })),
  releaseParts: 2,
  // Without ZOOPIDFILE, the script creates the data directory of the machine's own configuration.
  versionCommand: ['env', 'ZOOPIDFILE=pid', 'zkServer.sh', 'version'],
};

const SESSION_TIMEOUT_MS = 6_000;
/** The JVM opens only IPv4 sockets, no JMX port, and no files outside its directory. */
const JVM = {
  JVMFLAGS: '-Djava.net.preferIPv4Stack=true -XX:-UsePerfData -XX:TieredStopAtLevel=1',
  JMXDISABLE: 'true',
};

export interface ZooKeeperSession {
  readonly process: Process;
  /** Sends a command, and waits for the output that matches. */
  send(command: string, response: RegExp): Promise<RegExpExecArray>;
}

/** Starts the server, and returns a function that opens a session in a new process. */
export async function startZooKeeper(lab: Lab): Promise<() => Promise<ZooKeeperSession>> {
  const node = await lab.node('zookeeper');
  const file = join(lab.directory, 'zoo.cfg');
  const env = { ...JVM, ZOO_LOG_DIR: lab.directory };
  const settings = [`dataDir=${lab.directory}`, `clientPortAddress=${HOST}`, `clientPort=${node.port}`];
  writeFileSync(file, [...settings, 'tickTime=1000', 'admin.enableServer=false'].join('\n'));
  await node.serve(['zkServer.sh', 'start-foreground', file], { env });
  return async () => {
    const flags = ['-server', `${HOST}:${node.port}`, '-timeout', String(SESSION_TIMEOUT_MS)];
    const client = lab.start(['zkCli.sh', ...flags], { env });
    await client.prints(/SyncConnected/);
    return {
      process: client,
      send(command, response) {
        client.write(`${command}\n`);
        return client.prints(response, client.output.length);
      },
    };
  };
}
