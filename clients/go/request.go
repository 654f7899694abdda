package kv

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

// An effect says when a request may be repeated.
type effect int

const (
	reads effect = iota
	// writesOnce has one version as its condition, and so cannot apply twice.
	writesOnce
	writes
)

func effectOfWrite(ifMatch string) effect {
	if ifMatch == "" || ifMatch == "*" {
		return writes
	}
	return writesOnce
}

// A request is what to send to a node, and how to treat it.
type request struct {
	method, path, query               string
	ifMatch, ifNoneMatch, lastEventID string
	body                              []byte
	effect                            effect
	// accept checks and decodes a successful answer. If it fails, the answer counts as lost.
	accept func(*answer) error
	// streams makes the attempt hand over a successful answer's body unread.
	streams bool

	// contendedKey is the key of a write that depends on the key's state, and so competes with other such writes.
	contendedKey string
	// preferred is asked first, unless it is failing.
	preferred *node
	// ring is that of an earlier answer. The request fails if the client has left that ring.
	ring context.Context

	policy
}

// A policy holds the exceptions that transactions, watches and locks need.
type policy struct {
	deadline time.Time
	// attemptTimeout, unlike the client's own, holds even while an answer is arriving.
	attemptTimeout time.Duration
	// skipsQueue neither waits for the limits on calls and bytes, nor counts towards them.
	skipsQueue bool
	// triesOnce ends the call with the first attempt that fails.
	triesOnce bool
	// urgent shortens the pauses between attempts, so that a lock does not run out in one.
	urgent bool
	// outlivesClient lets a lock take back what it has written, even after Close.
	outlivesClient bool
}

// An answer is a node's response, or a proxy's.
type answer struct {
	node   *node
	status int
	header http.Header
	body   []byte
	// stream replaces the body if the request streams. Whoever gets it must close it.
	stream *transfer
	// ring ends when the client leaves the ring that has answered, or is closed.
	ring context.Context
}

// version returns 0 if there is none. A proxy may have made the ETag weak.
func (a *answer) version() Version {
	if v, ok := parseVersion(strings.Trim(strings.TrimPrefix(a.header.Get("Etag"), "W/"), `"`)); ok {
		return v
	}
	return 0
}

func (a *answer) entry(key string, value []byte) Entry {
	entry := Entry{Key: key, Value: value, Version: a.version()}
	if text := a.header.Get("Kv-Expires-At"); text != "" {
		unixMilli, _ := strconv.ParseInt(text, 10, 64) // Only a node sends the header.
		entry.ExpiresAt = timeOf(unixMilli)
	}
	return entry
}

// param returns a further parameter of a query, or nothing if the value is empty.
func param(name, value string) string {
	if value == "" {
		return ""
	}
	return "&" + name + "=" + url.QueryEscape(value)
}
