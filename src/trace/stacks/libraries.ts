/** Recognizes the frames of runtimes and well-known dependencies. A workspace can still prove that it has their source. */

const INSTALLED = [
  /(?:^|\/)(?:node_modules|(?:site|dist)-packages|bundler\/gems|\.cargo\/registry)\//,
  // The folder of an installed gem has its version, unlike a gem that a project has in its own folder `gems`.
  /(?:^|\/)gems\/[^/]+-\d+\.\d[^/]*\//,
  /\/lib(?:64)?\/(?:python\d|ruby\/)/i,
  // Python on Windows: its installers, the Microsoft Store and uv.
  /\/(?:python\d[\d.]*(?:-32|-arm64)?|(?:cpython|pythoncore)-\d[^/]*|PythonSoftwareFoundation\.[^/]*)\/lib\//i,
  /\/python\/Lib\/|\/Python\/[Ll]ib\//,
  // A project can have its own package `vendor`. Composer and Go put the name of a publisher below theirs.
  /(?:^|\/)vendor\/(?:(?:[^/]+\/.+|autoload)\.php|[^/]+\.[a-z]+\/.*\.go|(?:bundle|ruby|cache)\/.*\.rb)$/,
  // Go's module cache has the version in the path, also in a build with `-trimpath`.
  /@v\d[^/]*\/.*\.go$|\/go\/pkg\/mod\//,
];
const JVM_PATH =
  /^(?:javax?|jakarta|jdk|sun|com\/sun|kotlinx?|scala|groovy|reactor|feign|okhttp3|okio|redis\/clients|org\/(?:springframework|apache|eclipse|hibernate|postgresql|mariadb|h2|sqlite|jooq|jboss|glassfish|aspectj)|io\/(?:netty|grpc|opentelemetry|micrometer|lettuce|undertow|vertx|quarkus|ktor|r2dbc)|com\/(?:zaxxer|mysql|mongodb|fasterxml|rabbitmq|google\/(?:common|gson|protobuf)))\/.*\.(?:java|kt|scala|groovy)$/;
const DOTNET_FUNCTION =
  /^(?:System|Microsoft|Npgsql|MySqlConnector|Dapper|Grpc|Newtonsoft|OpenTelemetry|Polly|StackExchange|MediatR)\./;
const PHP_FUNCTION = /^(?:Illuminate|Symfony|Doctrine|GuzzleHttp|Slim|Laminas|Predis|Monolog|OpenTelemetry|yii)\./;
const GO_ROOTS =
  'archive|bufio|bytes|compress|container|context|crypto|database|encoding|errors|fmt|html|internal|io|log|math|mime|' +
  'net|os|reflect|regexp|runtime|slices|sort|strconv|strings|sync|syscall|testing|text|time';
/** The standard library below its usual folder, and without a folder after `-trimpath`. */
const GO_INSTALLED = new RegExp(`/(?:go(?:lang)?(?:[-\\d.]*)|libexec)/src/(?:${GO_ROOTS})/.*\\.go$`);
const GO_TRIMMED = new RegExp(`^(?:${GO_ROOTS})/`);
const GO_FUNCTION = new RegExp(`^(?:${GO_ROOTS})(?:/\\w+)*\\.|^panic$`);

export function isLibraryFrame(recordedPath: string, name = ''): boolean {
  const path = recordedPath.replaceAll('\\', '/');
  if (JVM_PATH.test(path) || INSTALLED.some((pattern) => pattern.test(path))) return true;
  if (path.endsWith('.go'))
    return name === '' ? GO_INSTALLED.test(path) || GO_TRIMMED.test(path) : GO_FUNCTION.test(name);
  if (path.endsWith('.php')) return PHP_FUNCTION.test(name);
  return /\.(?:cs|fs|vb)$/.test(path) && DOTNET_FUNCTION.test(name);
}

/** Returns whether a path within a project, with slashes, leads into a dependency or a runtime that is installed there. */
export function isInstalledInProject(relativePath: string): boolean {
  return [...INSTALLED, GO_INSTALLED].some((pattern) => pattern.test(`/${relativePath}`));
}
