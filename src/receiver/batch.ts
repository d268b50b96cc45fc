/** Types for the payload of an OTLP request and the result of ingesting it. */

export type Signal = 'traces' | 'logs' | 'metrics';
export type Encoding = 'json' | 'protobuf';

/** The payload of one request, with its body decompressed. */
export interface Batch {
  readonly signal: Signal;
  readonly encoding: Encoding;
  readonly body: Uint8Array;
}

/**
 * `error` is set if the batch could not be parsed. `rejected` counts the records that were not stored, for `reason`.
 */
export interface IngestResult {
  readonly error?: string;
  readonly rejected?: number;
  readonly reason?: string;
}

export interface ReceiverOptions {
  /** The first port to try; 0 for any free port. */
  readonly port: number;
  readonly ingest: (batch: Batch) => IngestResult;
  /** Maximum decompressed size of a request. Default: 64 MiB; tests lower it. */
  readonly maxBytes?: number;
  /** Receives unexpected exceptions. The request that caused one gets an error response. */
  readonly onDefect?: (error: unknown) => void;
  /** Called when a sender begins a TLS handshake on a port. Its connection is closed. */
  readonly onTls?: (port: number) => void;
}

/** The options of a request handler. `port` is the port on which the request arrived. */
export type RequestContext = Required<Omit<ReceiverOptions, 'onTls'>>;
