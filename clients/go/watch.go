package kv

import (
	"bufio"
	"context"
	"errors"
	"iter"
	"net/http"
	"net/url"
	"strings"
)

// Watch returns the entries under a prefix, and then their changes. It delivers current state, not history: it may skip
// a value that was soon replaced, but misses no final state.
//
// The watch runs while you range over it. Once it has connected, it survives every outage, and resumes through any
// node. It ends only if you leave the loop, or with an error: when ctx ends or the client is closed, when the first
// connection fails, or when the ring refuses it.
func (c *Client) Watch(ctx context.Context, prefix string) iter.Seq2[Event, error] {
	return func(yield func(Event, error) bool) {
		err := options(nil).check("Watch", prefix)
		if err == nil {
			w := watch{client: c, prefix: prefix, yield: yield}
			err = w.run(ctx)
		}
		if err != nil {
			yield(Event{}, err)
		}
	}
}

type watch struct {
	client   *Client
	prefix   string
	yield    func(Event, error) bool
	previous EventType
	failures int
	// lastID is good only in the ring that has sent it. That is nil until the first connection.
	lastID string
	ring   context.Context
}

// run follows one stream after another. It returns nil if the consumer has left.
func (w *watch) run(ctx context.Context) error {
	for {
		a, err := w.connect(ctx)
		if err == nil {
			if err = w.follow(ctx, a); err == nil {
				return nil
			}
		}
		if e := interruption(ctx, w.client.life); e != nil {
			return e
		}
		// The first connection fails as any call does, so that a wrong URL is noticed.
		if w.ring == nil || !errors.Is(err, ErrUnavailable) {
			return err
		}
		if !w.deliver(Event{Type: EventDisconnected, Err: err}) {
			return nil
		}
		w.failures++
		if err := sleep(ctx, w.client.life, afterFailures.pause(w.failures)); err != nil {
			return err
		}
	}
}

func (w *watch) connect(ctx context.Context) (*answer, error) {
	r := request{method: http.MethodGet, path: "/v0/watch", query: "prefix=" + url.QueryEscape(w.prefix), streams: true}
	r.skipsQueue = true
	if w.lastID != "" && w.ring.Err() == nil {
		r.lastEventID, r.ring = w.lastID, w.ring
	}
	r.accept = func(a *answer) error {
		if a.stream == nil || !strings.HasPrefix(a.header.Get("Content-Type"), "text/event-stream") {
			return errors.New("it is not a stream of events")
		}
		return nil
	}
	a, err := w.client.send(ctx, r)
	if err == nil {
		w.lastID, w.ring = r.lastEventID, a.ring
	}
	return a, err
}

// follow delivers the events of one stream, and returns why it has ended, or nil if the consumer has left.
func (w *watch) follow(ctx context.Context, a *answer) error {
	defer a.stream.close()
	defer context.AfterFunc(a.ring, func() { a.stream.cancel(context.Cause(a.ring)) })()
	lines := bufio.NewReader(idleReader{a.stream, w.client.config.WatchIdleTimeout})
	for {
		event, e := w.next(a, lines)
		if stop := interruption(ctx, w.client.life); stop != nil {
			return stop
		} else if e != nil && e.transient() {
			w.client.blame(ctx, a.node, e)
			return e.recast(ErrUnavailable, "the watch has broken")
		} else if e != nil {
			return e
		}
		if event.Type != "" && !w.deliver(event) {
			return nil
		}
	}
}

func (w *watch) next(a *answer, lines *bufio.Reader) (Event, *Error) {
	m, err := readMessage(lines)
	if err != nil {
		return Event{}, a.stream.failure(err)
	}
	if m.event == "end" {
		if p := parseProblem(m.data); p != nil {
			return Event{}, errorOf(a.node, p.Status, p)
		}
		return Event{}, errorOf(a.node, http.StatusServiceUnavailable, nil)
	}
	event, err := decodeEvent(m)
	if err != nil {
		return Event{}, a.stream.failure(err)
	}

	if event.Type == EventReset {
		w.lastID = ""
	} else if m.id != "" {
		w.lastID = m.id
	}
	if event.Type == EventSynced {
		w.failures = 0
	}
	return event, nil
}

// deliver hides heartbeats and failed reconnections, which tell nothing new. It reports false if the consumer has left.
func (w *watch) deliver(event Event) bool {
	isNews := event.Type != w.previous || event.Type == EventPut || event.Type == EventDelete
	w.previous = event.Type
	return !isNews || w.yield(event, nil)
}
