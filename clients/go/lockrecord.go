package kv

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"
)

// lockGrace is enough for a healthy ring to finish or take back a lock's write. What is left after that expires.
const lockGrace = time.Second

var errKeyChanged = errors.New("its key was changed, deleted or has expired")

type lockTiming struct {
	ttl, interval time.Duration
	// validity is how long after the start of a successful write the holder may act.
	validity time.Duration
}

func timingOf(opts options) (lockTiming, error) {
	ttl := opts.duration(optTTL, 15*time.Second)
	interval, margin := opts.duration(optRenewInterval, ttl/4), opts.duration(optSafetyMargin, ttl/5)
	if ttl < time.Second || ttl > 24*time.Hour {
		return lockTiming{}, refusal("a lock's time to live is %v, but must be between a second and a day", ttl)
	}
	if interval <= 0 || margin < 0 || interval >= ttl-margin {
		const format = "the renew interval (%v) and safety margin (%v) must be positive, and add up to less than %v"
		return lockTiming{}, refusal(format, interval, margin, ttl)
	}
	return lockTiming{ttl, interval, ttl - margin}, nil
}

// A grant is a confirmed write of a lock's key. The zero grant is none.
type grant struct {
	version Version
	// startedAt is before the write was sent, and so before any node began to count its time to live.
	startedAt time.Time
	ring      context.Context
}

// A lockRecord is one contender's entry under a lock's key, in the format of all clients. Its value is unique, so after
// a write without outcome, a read tells whose the key is. Only a confirmed write counts as holding the lock.
type lockRecord struct {
	client *Client
	key    string
	lockTiming
	// identity begins all values that this contender writes.
	identity string
	// strays counts the writes without outcome that expect a free key. No delete keeps them from applying later.
	strays int
	// version is that of the contender's entry, or 0 if it knows of none.
	version Version
	// latency is how long the last write of the acquisition took, or any quicker renewal since.
	latency time.Duration
}

func randomHex(size int) string {
	random := make([]byte, size)
	rand.Read(random)
	return fmt.Sprintf("%x", random)
}

// value is that of no stray, so it never comes back once the lock has ended, and the lock's fence stays false.
func (r *lockRecord) value() []byte { return fmt.Appendf(nil, "%s%08x", r.identity, r.strays) }

// mayExist reports whether the key may have the entry, or may yet get it.
func (r *lockRecord) mayExist() bool { return r.version != 0 || r.strays > 0 }

func (r *lockRecord) owns(e Entry) bool { return bytes.HasPrefix(e.Value, []byte(r.identity)) }

// claim takes the key, or returns the entry of its holder.
func (r *lockRecord) claim(ctx context.Context) (grant, Entry, error) {
	// A write outlasts the caller's patience, since only its answer tells that there is an entry to take back.
	late, cancel := withGrace(ctx, lockGrace)
	defer cancel()
	p := policy{deadline: r.client.newDeadline(), outlivesClient: true}
	var last grant
	for {
		if e := interruption(ctx, r.client.life); e != nil {
			return grant{}, Entry{}, e
		}
		// After a slow write, another one gives the holder time for its first renewal.
		if last.version != 0 && r.latency < r.validity/2 {
			return last, Entry{}, nil
		}
		start := time.Now()
		var err error
		last, err = r.put(late, p)
		r.latency = time.Since(start)
		var holder Entry
		if err == nil && last.version == 0 {
			holder, err = r.read(ctx, p)
		}
		if err != nil && ctx.Err() == nil {
			return grant{}, Entry{}, err
		} else if holder.Exists() && !r.owns(holder) {
			return grant{}, holder, nil
		}
	}
}

func (r *lockRecord) renew(ctx context.Context, deadline time.Time) (grant, error) {
	p := policy{deadline: deadline, urgent: true}
	for {
		start := time.Now()
		renewed, err := r.put(ctx, p)
		r.latency = min(r.latency, time.Since(start))
		if err != nil || renewed.version != 0 {
			return renewed, err
		}
		entry, err := r.read(ctx, p)
		if err != nil {
			return grant{}, err
		}
		// A renewal that finds a stray has lost the key in between, perhaps to another holder.
		if !bytes.Equal(entry.Value, r.value()) {
			return grant{}, errKeyChanged
		}
	}
}

// remove deletes the entry, and never a successor's.
func (r *lockRecord) remove(ctx context.Context, timeout time.Duration) error {
	p := policy{deadline: time.Now().Add(timeout), urgent: true, outlivesClient: true}
	if r.version == 0 && r.strays > 0 {
		if _, err := r.read(ctx, p); err != nil {
			return err
		}
	}
	for r.version != 0 {
		_, err := r.client.send(ctx, r.under(p, deleteRequest(r.key, IfVersion(r.version))))
		if err == nil {
			r.version = 0
		} else if !errors.Is(err, ErrConflict) && !errors.Is(err, ErrOutcomeUnknown) {
			return err
		} else if _, readErr := r.read(ctx, p); readErr != nil && errors.Is(err, ErrConflict) {
			return readErr
		} else if readErr != nil {
			return err
		}
	}
	return nil
}

// put returns no grant and no error if its condition was false, or its outcome is unknown.
func (r *lockRecord) put(ctx context.Context, p policy) (grant, error) {
	start := time.Now()
	a, err := r.client.send(ctx, r.under(p, putRequest(r.key, r.value(), IfVersion(r.version), WithTTL(r.ttl))))
	switch {
	case err == nil:
		r.version = a.version()
		return grant{r.version, start, a.ring}, nil
	case errors.Is(err, ErrConflict):
		return grant{}, nil
	case errors.Is(err, ErrOutcomeUnknown):
		if r.version == 0 {
			r.strays++
		}
		return grant{}, sleep(ctx, r.client.life, afterFailures.pause(1))
	}
	return grant{}, err
}

func (r *lockRecord) read(ctx context.Context, p policy) (Entry, error) {
	entry, err := r.client.lookUp(ctx, r.key, r.under(p, getRequest(r.key)))
	if err == nil && r.owns(entry) {
		r.version = entry.Version
	} else if err == nil {
		r.version = 0
	}
	return entry, err
}

// under gives the request the policy, and the time that a node has for a lock.
func (r *lockRecord) under(p policy, req request) request {
	// A renewal has time for two nodes that hang, and then for one that answers.
	share := (r.validity - r.interval) / 3
	// A slow ring gets more, or no write would ever be confirmed. Two writes must fit.
	needed := min(2*r.latency, r.validity/2)
	req.policy = p
	req.attemptTimeout, req.skipsQueue = min(r.client.config.AttemptTimeout, max(share, needed)), true
	return req
}
