package kv

import (
	"context"
	"net/http"
	"time"
)

// probePath is answered with success only by a node that is ready.
const probePath = "/health/ready"

// exchange sends a request once, and believes the answer only if it is from a node of the client's ring. While a
// successful answer keeps arriving, the timeout may be exceeded until latest, unless that is zero. An error has the
// kind that it has for a write.
func (c *Client) exchange(
	ctx context.Context, n *node, r *request, timeout time.Duration, latest time.Time,
) (*answer, *Error) {
	ringName, ring := c.ring.current()
	if r.ring != nil && r.ring != ring {
		e := newError(ErrUnavailable, nil, "the client has moved to another ring meanwhile; start again")
		e.Code, e.final = codeOtherRing, true
		return nil, e
	}

	t := c.startTransfer(ctx, c.lifeOf(r), n, timeout)
	a := &answer{node: n, ring: ring}
	e := a.receive(t, r, ringName, timeout, latest)
	if e = c.ring.vet(a, e, r.path != probePath); e != nil || a.stream == nil {
		t.close()
	}
	return a, e
}

func (a *answer) receive(t *transfer, r *request, ringName string, timeout time.Duration, latest time.Time) *Error {
	response, err := t.roundTrip(r, ringName)
	if err != nil {
		return t.failure(err)
	}
	a.status, a.header = response.StatusCode, response.Header
	if a.status >= 300 {
		latest = time.Time{}
	}
	if r.streams && a.status == http.StatusOK {
		a.stream = t
	} else if a.body, err = t.readAll(response.ContentLength, timeout, latest); err != nil {
		return t.failure(err)
	}
	if e := a.failure(); e != nil || r.accept == nil {
		return e
	}
	if err := r.accept(a); err != nil {
		const format = "the answer of %s is not a node's: %v; check the URL and any proxy"
		return newError(ErrOutcomeUnknown, nil, format, a.node.name, err)
	}
	return nil
}

// lifeOf returns the context that ends the request when the client is closed.
func (c *Client) lifeOf(r *request) context.Context {
	if r.outlivesClient {
		return context.Background()
	}
	return c.life
}

// probe asks whether the node is ready, and notes its health. It returns the name of a ready node's ring, or "".
func (c *Client) probe(ctx context.Context, n *node) string {
	a, e := c.exchange(ctx, n, &request{method: http.MethodGet, path: probePath}, c.config.AttemptTimeout, time.Time{})
	switch {
	case e == nil:
		n.served()
		return a.header.Get("Kv-Ring")
	case e.Status == 0, e.Status >= 500, e.Code == codeOtherRing:
		c.blame(ctx, n, e)
	default:
		// A proxy may not route the probe. Only a real request can tell then.
		n.served()
	}
	return ""
}

func (c *Client) blame(ctx context.Context, n *node, e *Error) {
	c.config.Logger.DebugContext(ctx, "kv: an attempt has failed", "node", n.name, "error", e.message)
	n.failed(e, ctx.Err() != nil)
}
