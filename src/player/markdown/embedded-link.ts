/** The links that an export draws. The editor opens a link to a recording as text, unless it has a location. */
import { isRunLink, runLinkOf } from '../../notes/user/run-link';

const DIAGRAM_FILE = /\.(?:mmd|mermaid|puml|plantuml)$/i;
/** A recording can hold private data, so a plain link to it does not publish it. */
const RECORDING_FILE = /\.(?:(?:otlp|jaeger|zipkin|trace)\.json|har|edn|shiviz)$/i;

type RunLink = ReturnType<typeof runLinkOf>;

export function embeddedLinkOf(href: string): RunLink {
  const diagram = runLinkOf(href, (path) => DIAGRAM_FILE.test(path));
  return runLinkOf(href) ?? (diagram && { path: diagram.path, fragment: '' });
}

/** Returns a link to a recording that is not drawn, because it has no location. */
export function plainRecordingLinkOf(href: string): RunLink {
  return runLinkOf(href, (path, fragment) => RECORDING_FILE.test(path) && !isRunLink(path, fragment));
}
