package kv

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// A ringCheck asks all URLs for their ring before a client's first request. If a client simply kept to the first that
// answers, two processes with the same mixed URLs could choose different rings, and both hold one lock.
type ringCheck struct {
	passed atomic.Bool

	mu      sync.Mutex
	running *ringCheckRun
}

type ringCheckRun struct {
	done    chan struct{}
	refusal *Error
}

// checkRing reports whether the check has passed in time. After a refusal, the next call checks again.
func (c *Client) checkRing(ctx context.Context, deadline time.Time) (passed bool, refusal *Error) {
	check := &c.ringCheck
	if check.passed.Load() {
		return true, nil
	}
	check.mu.Lock()
	if check.running == nil {
		check.running = &ringCheckRun{done: make(chan struct{})}
		go c.runRingCheck(check.running)
	}
	run := check.running
	check.mu.Unlock()

	select {
	case <-run.done:
		return run.refusal == nil, run.refusal
	case <-ctx.Done():
	case <-time.After(time.Until(deadline)):
	}
	return false, nil
}

func (c *Client) runRingCheck(run *ringCheckRun) {
	defer close(run.done)
	var ring string
	var places []string
	mixed := false
	for i, name := range c.askForRings() {
		if name != "" && name != unnamedRing {
			mixed = mixed || (ring != "" && name != ring)
			ring = name
			places = append(places, name+" at "+c.nodes[i].name)
		}
	}
	if !mixed {
		c.ring.choose(ring)
		c.ringCheck.passed.Store(true)
		return
	}

	run.refusal = refusal("the URLs lead to different rings: %s; use the nodes of one ring", strings.Join(places, ", "))
	run.refusal.Code = codeOtherRing
	c.ringCheck.mu.Lock()
	defer c.ringCheck.mu.Unlock()
	c.ringCheck.running = nil
}

// askForRings gives up on the other nodes soon after the first result. A slower node is avoided, and probed later.
func (c *Client) askForRings() []string {
	firstResult, gotResult := context.WithCancelCause(context.Background())
	defer gotResult(nil)
	ctx, cancel := withGrace(firstResult, min(c.config.AttemptTimeout, c.config.Timeout)/5)
	defer cancel()

	names := make([]string, len(c.nodes))
	var probes sync.WaitGroup
	for i, n := range c.nodes {
		probes.Go(func() {
			names[i] = c.probe(ctx, n)
			gotResult(errSilence)
		})
	}
	probes.Wait()
	return names
}
