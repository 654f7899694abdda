import * as http from 'node:http';
import * as https from 'node:https';
import type { Duplex } from 'node:stream';
import type { Settings } from '../options.js';
import { requestOnOwnAgent } from './own-agent.js';
import type { Query, Request } from './request.js';

/** A write on a connection that the server is just closing has no outcome. Common servers wait for 5 s or more. */
const IDLE_TIMEOUT = 4000;

/** As `URL` writes a host, which has made every spelling of an address canonical. */
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1])$/;

/** Firewalls for web applications commonly refuse a request without `User-Agent` or `Accept`. */
const HEADERS = { 'user-agent': 'akka-kv-js', accept: '*/*', 'accept-encoding': 'gzip' };

/** The connections to one URL. Idle connections do not keep the process alive. */
export class Endpoint {
  readonly isSecure: boolean;
  /** There is an API key, but it would cross a network unencrypted. */
  readonly withholdsKey: boolean;
  readonly #host: string;
  readonly #port: string;
  readonly #prefix: string;
  readonly #authorization?: string;
  readonly #forReads: http.Agent;
  readonly #forWrites: http.Agent;
  /** By the wall clock, since the monotonic one stands still while a machine sleeps. */
  readonly #idleSince = new WeakMap<Duplex, number>();

  constructor(readonly url: string, { apiKey, allowPlainApiKey, ca }: Settings) {
    const { protocol, hostname, port, pathname } = new URL(url);
    this.isSecure = protocol === 'https:';
    this.#host = hostname.replace(/^\[|]$/g, '');
    this.#port = port;
    this.#prefix = pathname.replace(/\/$/, '');
    this.withholdsKey = Boolean(apiKey) && !this.isSecure && !allowPlainApiKey && !LOOPBACK.test(hostname);
    this.#authorization = apiKey && !this.withholdsKey ? `Bearer ${apiKey}` : undefined;

    const agentWith = (options: http.AgentOptions) =>
      this.isSecure ? new https.Agent({ ...options, ca }) : new http.Agent(options);
    const reusing = agentWith({ keepAlive: true, timeout: IDLE_TIMEOUT });
    reusing.on('free', (socket: Duplex) => this.#idleSince.set(socket, Date.now()));
    const fresh = agentWith({ keepAlive: false });
    this.#forReads = joinsAnswers() ? fresh : reusing;
    this.#forWrites = repeatsRequests() ? fresh : reusing;
  }

  /** Nothing is written until the caller ends the request. */
  open(request: Request<unknown>, ring: string | undefined): http.ClientRequest {
    const headers: http.OutgoingHttpHeaders = { ...HEADERS };
    if (this.#authorization) headers.authorization = this.#authorization;
    if (ring) headers['kv-ring'] = ring;
    for (const [name, value] of Object.entries(request.headers ?? {})) {
      if (value !== undefined) headers[name] = value;
    }
    const agent = request.effect === 'read' ? this.#forReads : this.#forWrites;
    // The agent's own timers are late after the process was frozen, as a serverless function is between calls.
    this.#closeIdleOf(agent, IDLE_TIMEOUT);
    return requestOnOwnAgent({
      agent,
      protocol: this.isSecure ? 'https:' : 'http:',
      host: this.#host,
      port: this.#port,
      method: request.method,
      path: this.#prefix + request.path + encodeQuery(request.query),
      headers,
    });
  }

  /** Closes the connections that have been idle for at least this long. */
  closeIdle(duration: number): void {
    for (const agent of [this.#forReads, this.#forWrites]) this.#closeIdleOf(agent, duration);
  }

  #closeIdleOf(agent: http.Agent, duration: number): void {
    const now = Date.now();
    // The agent has one list for its one host. It begins with the oldest, and a destroyed socket is passed over.
    for (const socket of Object.values(agent.freeSockets)[0] ?? []) {
      if (now - (this.#idleSince.get(socket) ?? now) < duration) return;
      socket.destroy();
    }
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
