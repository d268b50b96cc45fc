/** The scripts that run the bundled command line with the editor's own Node. Independent of VS Code. */

export interface LauncherPaths {
  /** The editor's executable, which acts as Node if `ELECTRON_RUN_AS_NODE` is set. */
  readonly node: string;
  readonly cli: string;
}

export interface Launcher {
  readonly name: string;
  readonly text: string;
}

type Environment = { readonly [name: string]: string | undefined };

/** Folders that usually contain the user's name, longest first. */
const PROFILE_VARIABLES = ['LOCALAPPDATA', 'APPDATA', 'USERPROFILE'];

/** Returns the launchers for a platform, the native one first. On Windows, the second one is for Git Bash. */
export function launchersFor(platform: string, paths: LauncherPaths, env: Environment): Launcher[] {
  if (platform !== 'win32') return [shellLauncher(paths)];
  const [node, cli] = [paths.node, paths.cli].map((path) => path.replaceAll('\\', '/'));
  return [batchLauncher(paths, env), shellLauncher({ node: node!, cli: cli! })];
}

function shellLauncher({ node, cli }: LauncherPaths): Launcher {
  const quoted = (path: string): string => `'${path.replaceAll("'", `'\\''`)}'`;
  return { name: 'faultline', text: `#!/bin/sh\nELECTRON_RUN_AS_NODE=1 exec ${quoted(node)} ${quoted(cli)} "$@"\n` };
}

/** `cmd` reads a batch file in the OEM code page, so a user name such as “Анна” has to come from a variable. */
function batchLauncher({ node, cli }: LauncherPaths, env: Environment): Launcher {
  const quoted = (path: string): string => {
    const variable = PROFILE_VARIABLES.find(
      (name) => env[name] && path.toLowerCase().startsWith(`${env[name].toLowerCase()}\\`),
    );
    const rest = path.slice(variable === undefined ? 0 : env[variable]!.length).replaceAll('%', '%%');
    return `"${variable === undefined ? '' : `%${variable}%`}${rest}"`;
  };
  const lines = ['@echo off', 'setlocal', 'set ELECTRON_RUN_AS_NODE=1', `${quoted(node)} ${quoted(cli)} %*`, ''];
  return { name: 'faultline.cmd', text: lines.join('\r\n') };
}
