/** Recognizes where an error came from by its text: the client's own network stack, or a database server. */
import { anyOf } from './patterns';

/** Errors that occur before a connection is established, so the request was not sent. */
export const NOT_SENT = anyOf(
  // Node, Go, Java, .NET and Python
  /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|connect E(?:TIMEDOUT|HOSTUNREACH|NETUNREACH)|EHOSTUNREACH|UND_ERR_CONNECT_TIMEOUT/i,
  /dial tcp|no such host|connection[ _]?refused|actively refused|no ?route ?to ?host|UnknownHost|ConnectException/i,
  /name_?resolution_?(?:error|failed)|\b(?:secure_)?connection_error|ConnectTimeout|connect timed out/i,
  /gaierror|getaddrinfo|Name or service not known|NewConnectionError|Failed to establish a new connection/i,
  /server_certificate_invalid|certificate[ _]verify[ _]failed/i,
  // Database drivers and gRPC
  /could not translate host name|Can't connect to (?:local )?MySQL server|Unknown MySQL server host/i,
  /failed to connect to all addresses|No connection established|DNS resolution failed/i,
  // Chromium, Firefox and WebKit
  /ERR_(?:NAME_NOT_RESOLVED|ADDRESS_(?:UNREACHABLE|INVALID)|CONNECTION_TIMED_OUT|UNSAFE_PORT|CERT_|BLOCKED_BY_CLIENT)/i,
  /ERR_(?:PROXY|TUNNEL)_CONNECTION_FAILED|NS_ERROR_(?:UNKNOWN_HOST|OFFLINE)|Could(?: not|n't) (?:connect|resolve) /i,
);

/** Errors that prove that an established connection broke. */
export const CONNECTION_LOST = anyOf(
  /(?<![a-z])reset(?![a-z])|ECONNRESET|Connection_?Reset|hang[ -]?up|EPIPE|broken[ _]?pipe|\bEOF\b|ERR_EMPTY_RESPONSE/i,
  /connection[ _](?:was |is )?(?:forcibly )?(?:closed|lost|terminated unexpectedly)/i,
  /(?:lost|closed(?: the)?) connection/i,
  /other side closed|Remote ?Disconnected|Server ?disconnected|response_?ended|server has gone away/i,
);

/** Errors with which a client stops waiting. They prove neither an arrival nor a loss. */
export const GAVE_UP = /time[d_ ]*-?out|deadline|cancel|abort|unavailable/i;

/** Other errors that a client library produces without a response. */
export const CLIENT_SIDE = anyOf(
  /socket|network ?error|fetch failed|failed to fetch|Connection ?(?:Error|Exception|terminated)/i,
  /link failure|RST_STREAM/i,
  /(?:marshal|serializ)\w* (?:request|failure)|(?:while|failed to) marshal|trying to send message larger/i,
);

/** Errors that only a database server produces. Some of them mention a timeout or a cancellation. */
export const DATABASE_ERROR = anyOf(
  /duplicate (?:key|entry)|violat(?:es|ion)|constraint|syntax|does(?: not|n't) exist|already exists/i,
  /no such (?:table|column)/i,
  /unknown (?:column|table|database|command)|invalid (?:input|object name|column name)|division by zero|too long for/i,
  /deadlock|could not (?:serialize|obtain lock)|canceling statement|lock wait timeout|transaction is aborted/i,
  /permission denied for|access denied for|authentication failed for|read-only transaction|Write ?Conflict/i,
  /(?:Integrity|Programming|Data|MongoServer)Error|Undefined(?:Table|Column)|ConditionalCheckFailed|no rows in result/i,
  /\bER_[A-Z]|\bE11000\b|\bORA-0[0-2]\d{3}|\b(?:WRONGTYPE|NOSCRIPT|NOAUTH|CROSSSLOT|EXECABORT)\b|^(?:ERR|MOVED|redis: nil)\b/i,
);

/** The errors with which a database ends a conflict between transactions. */
export const DEADLOCK = /deadlock|\b40P01\b|\bORA-00060\b/i;
export const SERIALIZATION_FAILURE =
  /serializ(?:e access|ation ?(?:failure|error))|(?<!not |JSON )serializable|\b40001\b|(?:write|update) ?conflict/i;
export const LOCK_TIMEOUT =
  /lock[ _](?:wait[ _]|request )?time[ -]?out|(?:obtain|acquire) lock|LockNotAvailable|\b55P03\b/i;

/** The host was reached, but no process listens on the port. */
export const REFUSED = /ECONNREFUSED|connection[ _]?refused|actively refused/i;

/** Errors that report an expired time limit. */
export const TIMEOUT = /time[d_ ]*-?out|deadline/i;

/** A deadline is passed down from a caller, whereas a client or a database sets its own timeout. */
export const OWN_TIMEOUT = /time[d_ ]*-?out/i;

/** Java cancels a task by interrupting its thread. */
const THREAD_INTERRUPTED = /InterruptedException|request was interrupted/i;

/** The exception types with which Python, Java, Kotlin, .NET and JavaScript cancel a task. */
export const CANCELLATION_TYPE =
  /(?:^|[.$])(?:Cancell?edError|(?:Job)?CancellationException|(?:Operation|Task)CanceledException|AbortError)$/;

/**
 * The forms in which runtimes and libraries report a cancellation. The word alone proves none, because an application
 * uses it too, as in “the order is cancelled”.
 */
const CANCELLATION = anyOf(
  /\b(?:Cancell?edError|(?:Job|Timeout)?Cancell?ation(?:Exception|Error)|ERR_(?:HTTP2_STREAM_)?CANCEL(?:L?ED)?)\b/i,
  /(?:\b(?:context|operation|task|job|future|request|call|rpc|stream|query)|coroutine)[ _]?(?:was |has been |is )?cancell?ed/i,
  /(?:^|:|\bcode = )[\s\d]*cancell?ed\s*(?:$|[:.]|desc\b|on client|due to)|cancell?ed by (?:the )?(?:client|caller)/i,
  /canceling statement|\b(?:Status(?:Code)?\W{1,2}|error code |stream was reset: )CANCEL/i,
);

/** Errors with which a client reports its own cancellation. An aborted connection or transaction is none. */
export const CANCELLED = anyOf(
  CANCELLATION,
  /AbortError|ABORT_ERR|ERR_ABORTED|(?:operation|request) (?:was )?aborted/i,
  THREAD_INTERRUPTED,
);

/** The expired deadline of a request. An application has deadlines too, as in “the payment deadline has passed”. */
const DEADLINE_EXCEEDED = /deadline[ _]?(?:was |has )?(?:exceeded|elapsed)/i;

/** Errors of work that was interrupted because its caller or a sibling had given up. */
export const INTERRUPTED = anyOf(
  /abort|disconnect|client closed/i,
  CANCELLATION,
  DEADLINE_EXCEEDED,
  CONNECTION_LOST,
  THREAD_INTERRUPTED,
);

/** Errors that name the caller as the side that left, such as Tomcat's `ClientAbortException`. */
export const CALLER_LEFT = anyOf(/client[ _]?(?:closed|abort|disconnect)/i, DEADLINE_EXCEEDED);

/** Go's `driver.ErrSkip`: the driver did not send the statement, and `database/sql` prepares it instead. */
export const DRIVER_SKIP = /driver: skip fast-path/i;

/** Errors with which a cache, a store or a driver reports that a key or a shortcut does not exist. */
export const MISS = anyOf(
  DRIVER_SKIP,
  /redis: nil|cache[ _]?miss|no rows in result|ErrNoRows|no documents in result/i,
  /\b(?:record|key) not found|NoSuchKey/i,
);

/** Errors of a defect in the program itself, which no failed call explains. */
export const DEFECT = anyOf(
  /Cannot (?:read|set) propert|is not (?:a function|defined|iterable)|Null(?:Pointer|Reference)|nil pointer|NoneType/,
  /\b(?:Key|Index|Attribute|Reference|ZeroDivision)Error|IndexOutOf|index out of range|ClassCast/,
);

/** Messages that say only that an error occurred. */
export const CONTENTLESS = /^(?:(?:an |internal |server |unknown )*error(?: occurred)?|(?:fetch|request) failed)\.?$/i;

/** Messages that an instrumentation or a library writes for any error. */
export const GENERIC = anyOf(CONTENTLESS, /error of type .* occurred/);

/** The codes of operating systems, libraries, databases and gRPC. None can be a value of the user. */
const ERROR_CODE = anyOf(
  /\bE(?:CONN(?:REFUSED|RESET|ABORTED)|TIMEDOUT|NOTFOUND|AI_AGAIN|(?:HOST|NET)UNREACH|PIPE|ACCES|NOENT|NOSPC|MFILE)\b/,
  /\b(?:net::ERR|UND_ERR|NS_ERROR|NS_BINDING|ERR|ER)(?:_[A-Z]{2,15}){1,6}\b|\bE11000\b|\bORA-\d{5}\b/,
  /\bSQLSTATE[ [][\dA-Z]{5}\b\]?|\b(?:WRONGTYPE|WRONGPASS|NOSCRIPT|NOAUTH|CROSSSLOT|EXECABORT|READONLY|CLUSTERDOWN)\b/,
  /\b(?:DEADLINE_EXCEEDED|UNAVAILABLE|RESOURCE_EXHAUSTED|PERMISSION_DENIED|UNAUTHENTICATED|FAILED_PRECONDITION)\b/,
  /\b(?:status code [45]\d\d|exit (?:status|code) \d{1,3}|Errno \d{1,3}|P[12]0\d\d)\b(?![.-]?\d)/,
  /(?<=\bcode = )(?:DeadlineExceeded|Unavailable|ResourceExhausted|PermissionDenied|NotFound|Internal|Canceled)\b/,
);

/** The fixed words by which the libraries without codes report the same errors. One word, such as “timeout”, is too little. */
const ERROR_PHRASE = anyOf(
  /\b(?:connection (?:refused|reset)|socket hang up|broken pipe|no such host|no route to host|too many connections)\b/i,
  /\b(?:(?:lock wait|statement|i\/o) timeout|timed out|deadline exceeded|could not serialize)\b/i,
  /\b(?:timeout (?:of \d{1,7} ?ms )?(?:exceeded|expired)|deadlock (?:detected|found)|was deadlocked)\b/i,
  /\b(?:aborted due to timeout|other side closed|too many clients|nil pointer dereference|unique constraint failed|not enough space on the disk)\b/i,
  /обнаружена взаимоблокировка|превышено время ожидания|отказано в доступе|не осталось свободного места/i,
  /\b(?:no space left on device|disk quota exceeded|read-only file system|no such file or directory)\b/i,
  /\b(?:too many open files|out of memory|cannot allocate memory|address already in use|network is unreachable)\b/i,
  /\b(?:certificate (?:has expired|verify failed)|too many requests|rate limit exceeded|pool (?:is )?exhausted)\b/i,
  /\bviolates (?:foreign key|not-null|check|unique) constraint\b|\binvalid input syntax\b|\bvalue too long\b/i,
  /\b(?:duplicate (?:key|entry)|(?:permission|access) denied|authentication failed|division by zero|syntax error)\b/i,
);

const QUOTED_VALUE = /"[^"]*"|(?<!\w)'[^']*'|`[^`]*`/g;

/** Returns the first known code in an error, or else its first known phrase. A quoted value proves nothing. */
export function errorCodeIn(text: string): string | undefined {
  return (ERROR_CODE.exec(text) ?? ERROR_PHRASE.exec(text.replace(QUOTED_VALUE, '""')))?.[0];
}
