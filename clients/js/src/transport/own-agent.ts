import * as http from 'node:http';
import * as https from 'node:https';

type Options = http.RequestOptions & { agent: http.Agent };

/** Whether `http.request` has been seen to replace an agent. */
let isDiverted = false;

/**
 * Opens a request on the agent of its options. Nothing is written until the caller ends the request.
 *
 * Tracing wraps `http.request`, so that is preferred. But nock, MSW and global-agent wrap it to put in an agent of
 * their own, which connects only after the request has ended, or to a proxy. The request then goes around them.
 */
export function requestOnOwnAgent(options: Options): http.ClientRequest {
  // The agent of global-agent would call its proxy even for a request that is dropped at once.
  if (!isDiverted && http.globalAgent instanceof http.Agent) {
    const request = (options.protocol === 'https:' ? https : http).request(options);
    const { agent = options.agent } = request as { agent?: unknown };
    if (agent === options.agent) return request;
    isDiverted = true;
    // The only error is that of this destruction.
    request.on('error', () => undefined).destroy();
  }
  return new (originalClientRequest())(options);
}

/** nock replaces `http.ClientRequest` with a subclass, and MSW with a proxy of the class. */
function originalClientRequest(): typeof http.ClientRequest {
  let prototype: object = http.ClientRequest.prototype;
  while (Object.getPrototypeOf(prototype) instanceof http.OutgoingMessage) {
    prototype = Object.getPrototypeOf(prototype) as object;
  }
  return prototype.constructor as typeof http.ClientRequest;
}
