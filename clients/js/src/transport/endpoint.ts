import * as http from 'node:http';
import * as https from 'node:https';
import type { Settings } from '../options.js';
import type { Query, Request } from './request.js';

/** A write on a connection that the server is just closing has no outcome. Common servers wait for 5 s or more. */
const IDLE_TIMEOUT = 4000;

/** The connections to one URL. Idle connections do not keep the process alive. */
export class Endpoint {
  readonly isSecure: boolean;
  readonly #host: string;
  readonly #port: string;
  readonly #prefix: string;
  readonly #authorization?: string;
  readonly #forReads: http.Agent;
  readonly #forWrites: http.Agent;

  constructor(readonly url: string, { apiKey, ca }: Settings) {
    const { protocol, hostname, port, pathname } = new URL(url);
    this.isSecure = protocol === 'https:';
    this.#host = hostname.replace(/^\[|]$/g, '');
    this.#port = port;
    this.#prefix = pathname.replace(/\/$/, '');
    this.#authorization = apiKey ? `Bearer ${apiKey}` : undefined;

    const agentWith = (options: http.AgentOptions) =>
      this.isSecure ? new https.Agent({ ...options, ca }) : new http.Agent(options);
    const reusing = agentWith({ keepAlive: true, timeout: IDLE_TIMEOUT });
    const fresh = agentWith({ keepAlive: false });
    this.#forReads = joinsAnswers() ? fresh : reusing;
    this.#forWrites = repeatsRequests() ? fresh : reusing;
  }

  /** Nothing is written until the caller ends the request. */
  open(request: Request<unknown>, ring: string | undefined): http.ClientRequest {
    const headers: http.OutgoingHttpHeaders = { 'accept-encoding': 'gzip' };
    if (this.#authorization) headers.authorization = this.#authorization;
    if (ring) headers['kv-ring'] = ring;
    for (const [name, value] of Object.entries(request.headers ?? {})) {
      if (value !== undefined) headers[name] = value;
    }
    return (this.isSecure ? https : http).request({
      agent: request.effect === 'read' ? this.#forReads : this.#forWrites,
      host: this.#host,
      port: this.#port,
      method: request.method,
      path: this.#prefix + request.path + encodeQuery(request.query),
      headers,
    });
  }
}

/**
 * When a connection that was used before breaks, Bun and Deno send the request again, whatever its method, and do not
 * tell the caller. They never do that on a new connection, so there each write gets a connection of its own.
 */
function repeatsRequests(): boolean {
  return 'bun' in process.versions || 'deno' in process.versions;
}

/** Bun 1.3 even repeats a request whose answer was cut off, and joins the two bodies. Bun 1.5 no longer does. */
function joinsAnswers(): boolean {
  return /^1\.[0-4]\./.test(process.versions.bun ?? '');
}

function encodeQuery(query: Query = {}): string {
  let text = '';
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) text += `${text ? '&' : '?'}${name}=${encodeURIComponent(value)}`;
  }
  return text;
}
