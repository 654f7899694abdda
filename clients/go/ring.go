package kv

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"
)

const (
	// unnamedRing is the name of a ring whose founders have not all started.
	unnamedRing = "none"

	// answersBeforeMoving are too many in a row for a load balancer that still has the client's ring among its nodes.
	answersBeforeMoving = 48
	timeBeforeMoving    = time.Second
	// timeBeforeReturning is long, since a ring that reappears may share a load balancer with the other.
	timeBeforeReturning = time.Minute
)

var errRingLeft = errors.New("the client has moved to another ring")

// A ringIdentity keeps a client on one ring, by the name that nodes give in Kv-Ring. Requests carry that name, and
// nodes of other rings refuse them. The client moves only when its URLs have led to one other ring for a while.
type ringIdentity struct {
	client *Client

	mu   sync.Mutex
	name string
	// stay ends when the client leaves the ring, or is closed.
	stay  context.Context
	leave context.CancelCauseFunc
	// heard has the ring that each URL has last named, and silentSince has the URLs where no node answers.
	heard       map[*node]string
	silentSince map[*node]time.Time
	left        map[string]bool
	successor   successor
	sampling    bool
}

// A successor is the one other ring to which the URLs have last led.
type successor struct {
	name    string
	since   time.Time
	answers int
}

func (r *ringIdentity) init(c *Client) {
	r.client = c
	r.stay, r.leave = context.WithCancelCause(c.life)
	r.heard, r.silentSince, r.left = map[*node]string{}, map[*node]time.Time{}, map[string]bool{}
}

// current returns the ring's name, which is empty until one is chosen, and a context for the client's stay with it.
func (r *ringIdentity) current() (string, context.Context) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.name, r.stay
}

// choose takes the ring, unless one is chosen.
func (r *ringIdentity) choose(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.chooseLocked(name)
}

func (r *ringIdentity) chooseLocked(name string) {
	if r.name == "" && name != unnamedRing {
		r.name = name
	}
}

// vet returns the attempt's error e, or another one if the answer is from another ring.
func (r *ringIdentity) vet(a *answer, e *Error, mayChoose bool) *Error {
	r.mu.Lock()
	defer r.mu.Unlock()
	name := a.header.Get("Kv-Ring")
	if mayChoose && (e == nil || e.kind == ErrConflict || e.kind == ErrNotFound) {
		name = cmp.Or(name, r.name) // A proxy may drop the header.
		r.chooseLocked(name)
	}
	if name == "" {
		if e != nil && r.silentSince[a.node].IsZero() {
			r.silentSince[a.node] = time.Now()
		}
		return e
	}

	r.heard[a.node] = name
	delete(r.silentSince, a.node)
	own := cmp.Or(r.name, name)
	if name == own {
		r.successor = successor{}
		return e
	}
	advice := "check the URL; to use that ring, restart this program, or set Config.FollowNewRing"
	if r.client.config.FollowNewRing {
		advice = "the client changes rings only once most of its URLs lead to the new one, and the others are dead"
		r.consider(name, a.node)
	}
	// A request that was sent before the client had chosen its ring may have been applied in the other.
	kind := ErrOutcomeUnknown
	if e != nil && e.kind != ErrOutcomeUnknown {
		kind = ErrUnavailable
	}
	e = newError(kind, nil, "%s belongs to the ring %s, but this client uses %s; %s", a.node.name, name, own, advice)
	e.Status, e.Code = a.status, codeOtherRing
	return e
}

// consider counts an answer of another ring, and moves to that ring once there are enough.
func (r *ringIdentity) consider(name string, n *node) {
	if !r.leadsTo(name) {
		r.successor = successor{}
		return
	}
	if r.successor.name != name {
		r.successor = successor{name: name, since: time.Now()}
	}
	r.successor.answers++
	wait := timeBeforeMoving
	if r.left[name] {
		wait = timeBeforeReturning
	}
	if r.successor.answers >= answersBeforeMoving && time.Since(r.successor.since) >= wait {
		r.moveTo(name)
	} else if !r.sampling {
		r.sampling = true
		go r.sample(n)
	}
}

// leadsTo takes a majority, or one emptied node that has founded a ring would win the client while its own is down.
// An outage that is shorter than a call's timeout may be a restart.
func (r *ringIdentity) leadsTo(name string) bool {
	agreeing := 0
	for _, n := range r.client.nodes {
		if since := r.silentSince[n]; r.heard[n] == name {
			agreeing++
		} else if since.IsZero() || (r.heard[n] != "" && time.Since(since) < r.client.config.Timeout) {
			return false
		}
	}
	return agreeing > len(r.heard)/2
}

// sample gets more answers to judge by than the retries of a call would.
func (r *ringIdentity) sample(n *node) {
	life := r.client.life
	for range answersBeforeMoving {
		if sleep(life, life, timeBeforeMoving/answersBeforeMoving) != nil {
			break
		}
		r.client.probe(life, n)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sampling = false
}

func (r *ringIdentity) moveTo(name string) {
	r.client.config.Logger.Warn("kv: the client has moved to another ring", "from", r.name, "to", name)
	r.left[r.name] = true
	r.name, r.successor = "", successor{}
	r.chooseLocked(name)
	r.leave(errRingLeft)
	r.stay, r.leave = context.WithCancelCause(r.client.life)
}
