package kv

import (
	"bytes"
	"context"
	"errors"
	"time"
)

// An [UpdateFunc] returns these in place of an error. [Client.Update] then succeeds.
var (
	// SkipWrite leaves the key as it is.
	SkipWrite = errors.New("kv: skip the write")

	// DeleteKey removes the key's value.
	DeleteKey = errors.New("kv: delete the key")
)

// An UpdateFunc returns the new value for the current entry, which may not exist. It may also return [SkipWrite] or
// [DeleteKey]. Any other error ends the update, which returns that error.
type UpdateFunc func(current Entry) ([]byte, error)

// Update changes a value atomically, and returns the key's new state. It keeps the expiry, unless you pass [WithTTL].
//
// It calls change again whenever another writer comes first, and fails with [ErrUnavailable] if that goes on for
// [Config.Timeout]. After a conflict, the client's updates of that key take turns, so keep change short, and start no
// other update in it. A change that takes almost the whole timeout loses its turn.
func (c *Client) Update(ctx context.Context, key string, change UpdateFunc, opts ...Option) (Entry, error) {
	if err := options(opts).check("Update", key, optTTL); err != nil {
		return Entry{}, err
	}
	u := update{client: c, key: key, change: change, opts: opts}
	current, err := c.lookUp(ctx, key, getRequest(key))
	if err != nil {
		return Entry{}, err
	}
	if entry, done, err := u.try(ctx, current, nil); done {
		return entry, err
	}

	line := c.updateLines.join(key)
	defer c.updateLines.leave(key)
	// The deadline is only checked between attempts: a write that it cut short would have no outcome.
	deadline := c.newDeadline()
	for conflicts := 1; time.Now().Before(deadline); conflicts++ {
		joinedAt := time.Now()
		if !line.turn.enter(ctx, c.life, 1, &deadline) {
			break
		}
		if entry, done, err := u.takeTurn(ctx, line, joinedAt); done {
			return entry, err
		}
		if err := sleep(ctx, c.life, afterConflicts.pause(conflicts)); err != nil {
			return Entry{}, err
		}
	}
	if e := interruption(ctx, c.life); e != nil {
		return Entry{}, e
	}
	const format = "for %v, other writers have come first or earlier updates have stalled; nothing was written"
	return Entry{}, newError(ErrUnavailable, nil, format, c.config.Timeout)
}

type update struct {
	client *Client
	key    string
	change UpdateFunc
	opts   options
}

// A sighting is the state that a key had at some moment after askedAt. Each turn leaves one for the next: with a read
// in each turn, a line could drain more slowly than the same updates run without one.
type sighting struct {
	entry   Entry
	askedAt time.Time
}

func (u update) takeTurn(ctx context.Context, line *line[sighting], joinedAt time.Time) (Entry, bool, error) {
	last, hasTurn, served := line.shared, true, false
	defer func() {
		if hasTurn {
			line.shared = last
			line.turn.leave(1, served)
		}
	}()
	// The function may be waiting for an update behind it. So the turn passes on just before those would give up.
	change := u.change
	u.change = func(current Entry) ([]byte, error) {
		overdue := time.AfterFunc(u.client.config.Timeout/10*9, func() { line.turn.leave(1, true) })
		defer func() { hasTurn = overdue.Stop() }()
		return change(current)
	}

	// A sighting from after this call has joined is as good as a read of its own.
	if !last.askedAt.After(joinedAt) {
		askedAt := time.Now()
		current, err := u.client.lookUp(ctx, u.key, getRequest(u.key))
		if err != nil {
			return Entry{}, true, err
		}
		last = sighting{current, askedAt}
	}
	entry, done, err := u.try(ctx, copyOf(last.entry), &last)
	served = done && !errors.Is(err, ErrUnavailable) && !errors.Is(err, ErrOutcomeUnknown)
	return entry, done, err
}

// try writes the change unless another writer has come first, and reports whether the update is over. In a turn, it
// replaces the line's last sighting; outside one, last is nil.
func (u update) try(ctx context.Context, current Entry, last *sighting) (entry Entry, done bool, err error) {
	value, err := u.change(current)
	deletes := errors.Is(err, DeleteKey)
	switch {
	case errors.Is(err, SkipWrite), deletes && !current.Exists():
		return current, true, nil
	case err != nil && !deletes:
		return Entry{}, true, err
	// A newcomer that wrote ahead of a line could starve it.
	case last == nil && u.client.updateLines.has(u.key):
		return Entry{}, false, nil
	}

	askedAt := time.Now()
	entry, err = u.write(ctx, current.Version, value, deletes)
	if last != nil && err == nil {
		*last = sighting{copyOf(entry), askedAt}
	} else if last != nil {
		*last = sighting{}
	}
	return entry, !errors.Is(err, ErrConflict), err
}

func (u update) write(ctx context.Context, over Version, value []byte, deletes bool) (Entry, error) {
	if deletes {
		_, err := u.client.send(ctx, deleteRequest(u.key, IfVersion(over)))
		return Entry{Key: u.key}, err
	}
	r := putRequest(u.key, value, append(options{IfVersion(over)}, u.opts...)...)
	if u.opts.ttl() == "" {
		r.query += "&keepExpiry=1"
	}
	a, err := u.client.send(ctx, r)
	if err != nil {
		return Entry{}, err
	}
	return a.entry(u.key, value), nil
}

// copyOf is needed since whoever gets an entry may change its bytes.
func copyOf(e Entry) Entry {
	e.Value = bytes.Clone(e.Value)
	return e
}
