package kv

import (
	"cmp"
	"context"
	"time"
)

const earlyExpiryPause = time.Second

// A call makes the attempts of one request. Each waits until a node is due, and then for room at that node.
type call struct {
	client    *Client
	ctx, life context.Context
	deadline  time.Time
	schedule  schedule
	// reserve is the time that must be left after a pause for another attempt to be made.
	reserve time.Duration
}

// send repeats the request, on any node, for as long as that is safe and its time lasts. Its error is an *Error.
func (c *Client) send(ctx context.Context, r request) (*answer, error) {
	call := c.newCall(ctx, &r)
	rule := retryRule{effect: r.effect}
	for rule.mayRepeat() {
		a, e := call.attempt(&r)
		if e == nil && a != nil {
			return a, nil
		} else if e == nil {
			break
		}
		// An early expiry often lasts only a moment. For a lock, which skips the queue, the key counts as taken.
		// The next attempt needs time too, or the deadline would leave its outcome unknown.
		if e.Code == codeExpiredEarly && !r.skipsQueue && time.Until(call.deadline) >= 2*earlyExpiryPause {
			if sleep(ctx, call.life, earlyExpiryPause) != nil {
				break
			}
		} else {
			rule.failed(e)
		}
		if r.triesOnce {
			break
		}
	}
	return nil, rule.verdict(call.interruption())
}

func (c *Client) newCall(ctx context.Context, r *request) call {
	deadline := r.deadline
	if deadline.IsZero() {
		deadline = c.newDeadline()
	}
	return call{client: c, ctx: ctx, life: c.lifeOf(r), deadline: deadline, schedule: c.newSchedule(r)}
}

func (c *Client) newDeadline() time.Time { return time.Now().Add(c.config.Timeout) }

func (c *call) interruption() *Error { return interruption(c.ctx, c.life) }

// attempt sends the request to the best node. It returns neither an answer nor an error if the call was interrupted,
// or if no node was due and had room in time.
func (c *call) attempt(r *request) (*answer, *Error) {
	if passed, refusal := c.client.checkRing(c.ctx, c.deadline); !passed {
		return nil, refusal
	}
	for c.interruption() == nil {
		now := time.Now()
		n, wait := c.nextNode(now)
		if left := c.deadline.Sub(now); left <= 0 || (wait > 0 && wait >= left-c.reserve) {
			break
		}
		if wait > 0 {
			if sleep(c.ctx, c.life, wait) != nil {
				break
			}
		} else if r.skipsQueue {
			return c.sendTo(n, r)
		} else if a, e := c.sendInTurn(n, r); a != nil || e != nil {
			return a, e
		}
	}
	return nil, nil
}

// nextNode also starts the probes that are due, so an idle client sends nothing.
func (c *call) nextNode(now time.Time) (*node, time.Duration) {
	if nodes := c.client.nodes; len(nodes) > 1 {
		for _, n := range nodes {
			n.probeIfDue(c.client)
		}
	}
	return c.schedule.next(now)
}

// sendInTurn returns neither an answer nor an error if the request was not sent.
func (c *call) sendInTurn(n *node, r *request) (a *answer, e *Error) {
	served := false
	if size := len(r.body); size > 0 {
		if !n.uploads.enter(c.ctx, c.life, size, &c.deadline) {
			return nil, nil
		}
		defer func() { n.uploads.leave(size, served) }()
	}
	if !n.calls.enter(c.ctx, c.life, 1, &c.deadline) {
		return nil, nil
	}
	defer func() { n.calls.leave(1, served) }()

	// The node may have failed while the call was in its queue.
	if health := n.health.Load(); health != healthy {
		if best, _ := c.schedule.next(time.Now()); best.health.Load() < health {
			return nil, nil
		}
	}
	a, e = c.sendTo(n, r)
	served = a != nil && (e == nil || !e.transient())
	return a, e
}

func (c *call) sendTo(n *node, r *request) (*answer, *Error) {
	config := &c.client.config
	start := time.Now()
	timeout := min(cmp.Or(r.attemptTimeout, config.AttemptTimeout), c.deadline.Sub(start))
	if timeout <= 0 {
		return nil, nil
	}
	// An answer that is still arriving must leave time for one more attempt, in case only this node is slow.
	latest := c.deadline.Add(-timeout)
	if r.attemptTimeout != 0 || latest.Sub(start) <= timeout {
		latest = time.Time{}
	}

	a, e := c.client.exchange(c.ctx, n, r, timeout, latest)
	if e == nil || !e.transient() {
		n.served()
		return a, e
	}
	// Also after an interruption, or callers who give up early would never find out that the node hangs.
	c.client.blame(c.ctx, n, e)
	if r.urgent {
		c.schedule.failed(n, e, time.Until(c.deadline)/4+afterFailures.pause(1))
		return a, e
	}
	c.schedule.failed(n, e, Forever)
	if e.retryAfter > 0 {
		// A busy node holds requests, and a write that the deadline cuts off there has an unknown outcome.
		c.reserve = min(2*time.Since(start), config.AttemptTimeout/2)
	}
	return a, e
}
