/** The name and the error of a span, as findings and messages quote them. */

export interface Named {
  /** The normalized name, which identifies an operation. */
  readonly name: string;
  /** A short form that is shown in its place, such as `SELECT job`. Different operations may share it. */
  readonly label?: string | undefined;
  /** For an inner span: the request that it serves, if its name is ambiguous, or the operation whose row it shares. */
  readonly within?: string | undefined;
}

export interface SpanError {
  readonly type: string | undefined;
  /** The most specific message. */
  readonly message: string | undefined;
  /** A second message of the span that says something else. */
  readonly detail?: string | undefined;
  /** The HTTP or gRPC status, unless it is that of a success. */
  readonly status?: string | undefined;
  /** In a shared copy: true if the omitted message reports a timeout. */
  readonly omitsTimeout?: boolean;
}
