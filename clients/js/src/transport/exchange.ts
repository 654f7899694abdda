import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { pipeline, type Readable, type Transform } from 'node:stream';
import { createBrotliDecompress, createUnzip } from 'node:zlib';
import type { Endpoint } from './endpoint.js';
import type { Answer, Request } from './request.js';

/** A proxy may compress in a way that was not asked for. */
const DECOMPRESSORS = new Map<string, () => Transform>([
  ['gzip', createUnzip],
  ['deflate', createUnzip],
  ['br', createBrotliDecompress],
]);

/** One request and its answer. */
export class Exchange {
  readonly answer: Promise<Answer>;
  #outgoing?: ClientRequest;
  #reject?: (reason: unknown) => void;
  #isAborted = false;
  #isHandedOver = false;
  #sawConnection = false;

  /** @param onBytes Called for each part of the body of a successful answer. */
  constructor(endpoint: Endpoint, request: Request<unknown>, ring: string | undefined, onBytes?: () => void) {
    this.answer = new Promise((resolve, reject) => {
      this.#reject = reject;
      const outgoing = endpoint.open(request, ring);
      this.#outgoing = outgoing;
      outgoing.on('error', reject);
      outgoing.on('response', (response) => receive(response, request, resolve, reject, onBytes));
      outgoing.on('socket', (socket) => this.#sendWhenConnected(socket, endpoint, request));
    });
  }

  abort(reason: unknown): void {
    this.#isAborted = true;
    this.#reject?.(reason);
    this.#outgoing?.destroy();
  }

  /** True unless it is proved that no byte of the request has left. */
  mayBeSent({ code }: NodeJS.ErrnoException): boolean {
    if (!this.#isHandedOver) return false;
    // Bun 1.3 connects only once it has the request, behind a socket that is a dummy. There, the error is the proof.
    const isHidden = 'bun' in process.versions && !this.#sawConnection;
    return !(isHidden && (code === 'ECONNREFUSED' || code === 'ENOTFOUND' || isCertificateError(code)));
  }

  #sendWhenConnected(socket: Socket, endpoint: Endpoint, request: Request<unknown>): void {
    const send = () => {
      if (this.#isAborted) return;
      this.#isHandedOver = true;
      this.#outgoing?.end(request.body);
    };
    // The agent undoes this when it gives the connection to another request.
    if (request.isBackground) socket.unref();
    this.#sawConnection = socket.connecting;
    if (socket.connecting) socket.once(endpoint.isSecure ? 'secureConnect' : 'connect', send);
    else send();
  }
}

/** OpenSSL's codes for a certificate that it refuses, which no retry changes. */
export function isCertificateError(code = ''): boolean {
  return /CERT|UNABLE_TO_VERIFY/.test(code);
}

function receive(
  response: IncomingMessage,
  request: Request<unknown>,
  resolve: (answer: Answer) => void,
  reject: (error: Error) => void,
  onBytes?: () => void,
): void {
  const { statusCode: status = 0, headers } = response;
  const content = decompress(response).on('error', reject);
  if (request.streamType && status === 200 && headers['content-type']?.startsWith(request.streamType)) {
    resolve({ status, headers, body: Buffer.alloc(0), stream: content });
    return;
  }
  const chunks: Buffer[] = [];
  content.on('data', (chunk: Buffer) => {
    chunks.push(chunk);
    if (status < 300) onBytes?.();
  });
  content.on('end', () => resolve({ status, headers, body: Buffer.concat(chunks) }));
}

function decompress(response: IncomingMessage): Readable {
  const encoding = response.headers['content-encoding']?.toLowerCase();
  const isEmpty = response.statusCode === 304 || response.headers['content-length'] === '0';
  if (!encoding || encoding === 'identity' || isEmpty) return response;
  const decompressor = DECOMPRESSORS.get(encoding)?.();
  if (!decompressor) return response.destroy(new Error(`the answer has the unknown encoding ${encoding}`));
  // The pipeline passes any error on to the decompressor, whose reader handles it.
  return pipeline(response, decompressor, () => undefined);
}
