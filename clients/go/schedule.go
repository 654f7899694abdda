package kv

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"time"
)

const (
	// maxSharedPause limits how long one node's Retry-After keeps a call from other nodes.
	maxSharedPause = 1500 * time.Millisecond
	// never is beyond every deadline.
	never = 100 * 365 * 24 * time.Hour
)

// A schedule says which node a call tries next, and when.
type schedule struct {
	nodes []*node
	first int
	// setbacks has an element for each node, once an attempt has failed.
	setbacks []setback
}

type setback struct {
	failures  int
	notBefore time.Time
}

func (c *Client) newSchedule(r *request) schedule {
	s := schedule{nodes: c.nodes}
	count := uint32(len(c.nodes))
	switch {
	case count == 1:
	case r.preferred != nil:
		s.first = slices.Index(c.nodes, r.preferred)
	case r.contendedKey != "":
		// Conditional writes through different nodes outbid each other, while one node queues them. So all clients
		// with the same URLs, in any language, try the nodes in one order.
		hash := sha256.Sum256([]byte(r.contendedKey))
		s.first = int(binary.BigEndian.Uint32(hash[:]) % count)
	default:
		s.first = int(c.rotation.Add(1) % count)
	}
	return s
}

// next returns the node that is due soonest. Among equals it takes the healthiest, and then the one that has failed
// this call least.
func (s *schedule) next(now time.Time) (best *node, wait time.Duration) {
	var bestHealth int32
	var fewestFailures int
	for offset := range s.nodes {
		i := (s.first + offset) % len(s.nodes)
		health, failures, due := s.nodes[i].health.Load(), 0, time.Duration(0)
		if s.setbacks != nil {
			failures, due = s.setbacks[i].failures, max(s.setbacks[i].notBefore.Sub(now), 0)
		}
		order := cmp.Or(cmp.Compare(due, wait), cmp.Compare(health, bestHealth), cmp.Compare(failures, fewestFailures))
		if best == nil || order < 0 {
			best, wait, bestHealth, fewestFailures = s.nodes[i], due, health, failures
		}
	}
	return best, wait
}

// failed keeps the call from the node for a while, but for no longer than maxPause.
func (s *schedule) failed(n *node, e *Error, maxPause time.Duration) {
	if s.setbacks == nil {
		s.setbacks = make([]setback, len(s.nodes))
	}
	now := time.Now()
	own := &s.setbacks[slices.Index(s.nodes, n)]
	own.failures++
	switch {
	case isCertificateError(e):
		own.notBefore = now.Add(never)
	case e.retryAfter == 0:
		own.notBefore = now.Add(min(afterFailures.pause(own.failures), maxPause))
	default:
		pause := min(e.retryAfter+afterRefusals.pause(own.failures), maxPause)
		own.notBefore = now.Add(pause)
		// A healthy node is asked at once, since this one may just be stopping. The others wait too: asking each busy
		// node in turn would multiply the ring's load, and a node that may hang must not become the first choice.
		shared := now.Add(min(pause, maxSharedPause))
		for i, other := range s.nodes {
			if other.health.Load() != healthy && s.setbacks[i].notBefore.Before(shared) {
				s.setbacks[i].notBefore = shared
			}
		}
	}
}
