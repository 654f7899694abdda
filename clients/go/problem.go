package kv

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"
	"time"
)

const (
	problemPrefix = "urn:akka-kv:problem:"

	// codeExpiredEarly says that a key does not count as absent yet. The node serves other keys meanwhile.
	codeExpiredEarly = "expired-early"
	codeOtherRing    = "other-ring"
)

// A problem is the body of a node's error (RFC 9457).
type problem struct {
	Type        string
	Status      int
	Detail      string
	Outcome     string
	Operation   *int
	Version     Version
	Counter     json.Number
	Deleted     int
	Unconfirmed []string
}

// parseProblem returns nil for a body that is not a node's, such as a proxy's error page.
func parseProblem(body []byte) *problem {
	var p problem
	if json.Unmarshal(body, &p) != nil || !strings.HasPrefix(p.Type, problemPrefix) {
		return nil
	}
	return &p
}

// failure returns the error that the answer reports, or nil.
func (a *answer) failure() *Error {
	if a.status < 300 || a.status == 304 {
		return nil
	}
	e := errorOf(a.node, a.status, parseProblem(a.body))
	e.Version = cmp.Or(e.Version, a.version())
	if after := a.header.Get("Retry-After"); after != "" {
		seconds, _ := strconv.ParseUint(after, 10, 32) // A proxy's date counts as no pause.
		e.retryAfter = time.Duration(seconds) * time.Second
	}
	if a.status == 401 && a.node.withholdsKey {
		e.message += "; the API key was withheld, since plain HTTP would expose it: use an https URL, or set " +
			"KV_PLAIN_API_KEY=on if the network encrypts the traffic"
	}
	return e
}

// errorOf gives the error the kind that it has for a write.
func errorOf(n *node, status int, p *problem) *Error {
	e := &Error{Status: status, Op: -1, problem: p, message: n.name + " answered " + strconv.Itoa(status)}
	if p == nil {
		e.kind = kindOfProxyError(status)
		e.message += ", but not as an Akka.Kv node does; check the URL and any proxy"
		return e
	}
	e.Code = strings.TrimPrefix(p.Type, problemPrefix)
	e.kind = kindOfNodeError(status, e.Code, p.Outcome)
	e.message += " " + e.Code + ": " + cmp.Or(p.Detail, "no details")
	e.final = e.Code == codeExpiredEarly
	e.Version = p.Version
	if p.Counter != "" {
		e.Counter, _ = p.Counter.Int64() // A node's counter has 64 bits.
	}
	if p.Operation != nil {
		e.Op = *p.Operation
	}
	return e
}

func kindOfNodeError(status int, code, outcome string) error {
	switch {
	case code == "not-found":
		return ErrNotFound
	case code == "precondition-failed", code == "counter-out-of-bounds":
		return ErrConflict
	case outcome == "unknown", code == "partly-deleted":
		return ErrOutcomeUnknown
	case status == 408, status == 421, status == 429, status == 503:
		return ErrUnavailable
	case isRejection(status):
		return ErrRefused
	case outcome == "not-applied":
		return ErrUnavailable
	}
	return ErrOutcomeUnknown
}

func kindOfProxyError(status int) error {
	switch {
	// Too large, which no retry changes.
	case status == 413, status == 414, status == 431:
		return ErrRefused
	// A proxy may lead to its error page that way, after it has forwarded the request.
	case status == 302, status == 303, status == 499:
		return ErrOutcomeUnknown
	case isRejection(status):
		return ErrUnavailable
	}
	return ErrOutcomeUnknown
}

func isRejection(status int) bool { return status < 500 || status == 501 || status == 505 }
