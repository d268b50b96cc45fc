/**
 * Recognizes the folders of dependencies, whose Markdown files are not the reader's study notes. Git's ignore rules
 * cannot decide this: a `vendor` folder is often committed, and study notes are often ignored.
 */
const FOLDERS = [
  /_?vendor(?:ed)?|(?:[Tt]hird|3rd)[-_]?[Pp]arty|_?deps/,
  // JavaScript
  /node_modules|bower_components|jspm_packages|\.yarn|\.pnpm(?:-store)?|\.npm|\.bun/,
  // Python. An environment with any other name has `site-packages`.
  /\.?venv|(?:site|dist)-packages|__pypackages__|\.tox|\.nox|\.eggs|\.conda|\.pixi/,
  // Go, Rust, Ruby, the JVM and .NET
  /pkg\/mod|\.cargo|\.bundle|\.gem|gems\/[^/]+-\d+\.[^/]+|\.gradle|\.m2|\.nuget|packages\/[^/]+(?:\.\d+){3}/,
  // Swift, Dart, C++, Haskell, Erlang and Terraform
  /Pods\/[^/]+|Carthage\/Checkouts|\.build|\.pub-cache|vcpkg_installed|\.conan2?|\.stack-work|_build|\.terraform/,
];
const DEPENDENCY_FOLDER = new RegExp(`/(?:${FOLDERS.map(({ source }) => source).join('|')})/`);

/** `path` starts with the name of the workspace folder, which is never a dependency, because the user has opened it. */
export function isInDependency(path: string): boolean {
  return DEPENDENCY_FOLDER.test(path.replaceAll('\\', '/'));
}
