package kv

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"
)

const (
	// pollWait is short, since a node that hangs is noticed only when a long poll is overdue.
	pollWait = 5 * time.Second
	// lookValidity is for how long one look for a note serves the later waiters. Notes are not written more often.
	lookValidity = noteInterval / 2
)

// TryLock takes the lock on a key, or returns [ErrLocked] if another holds it or is next in line. It does not wait for
// the client's other callers. It takes the options of [Client.Lock].
func (c *Client) TryLock(ctx context.Context, key string, opts ...Option) (*Lock, error) {
	w, err := c.newContender(key, opts)
	if err != nil {
		return nil, err
	}
	ctx, cancel := endWith(ctx, c.life)
	defer cancel(nil)
	w.standing = &lockStanding{note: newLockNote(c, key, w.owner)}
	lock, err := w.try(ctx)
	if lock == nil {
		w.withdraw(ctx)
	}
	if lock == nil && err == nil {
		return nil, newError(ErrConflict, ErrLocked, "the lock %s is taken", key)
	}
	return lock, err
}

// Lock waits for the lock on a key until ctx ends. It takes [WithTTL], [WithRenewInterval], [WithSafetyMargin] and
// [WithOwner]. A lock is not reentrant.
//
// Of the client's waiters for one key, only the first asks the ring, and all clients get their turns. Once a waiter has
// reached the ring, the wait survives every outage. When ctx ends, Lock takes back what it has written, which can delay
// its return by a few seconds if the ring hangs. The end of ctx does not affect a lock that is held.
func (c *Client) Lock(ctx context.Context, key string, opts ...Option) (*Lock, error) {
	w, err := c.newContender(key, opts)
	if err != nil {
		return nil, err
	}
	ctx, cancel := endWith(ctx, c.life)
	defer cancel(nil)
	line := c.lockLines.join(key)
	defer func() {
		if c.lockLines.leave(key) {
			c.shrugOff(ctx, line.shared.note.withdraw(ctx))
		}
	}()

	if deadline := c.newDeadline(); !line.turn.enter(ctx, c.life, 1, &deadline) {
		if e := interruption(ctx, c.life); e != nil {
			return nil, e
		}
		return nil, newError(ErrUnavailable, nil, "for %v, no earlier waiter has reached the ring", c.config.Timeout)
	}
	if w.standing = &line.shared; w.standing.note == nil {
		w.standing.note = newLockNote(c, key, w.owner)
	}
	lock, err := w.acquire(ctx, &line.turn)
	w.endTurn(ctx, &line.turn, lock != nil)
	return lock, err
}

// A lockStanding is what a client's waiters for one key pass on to each other. If each had to earn the note anew, the
// waiters of a distant client would run out of time beside a near rival.
type lockStanding struct {
	note        *lockNote
	reachedRing bool
	// lookedAt is when a waiter last found that no other client goes first.
	lookedAt time.Time
	// outOfOrder says that the turn has gone to the newest waiter.
	outOfOrder bool
}

// A contender is one call of Lock or TryLock.
type contender struct {
	client   *Client
	owner    string
	record   *lockRecord
	standing *lockStanding
	// expiredEarly says that the key has no value, but that its last holder may still be at work.
	expiredEarly bool
}

func (c *Client) newContender(key string, opts options) (*contender, error) {
	if err := opts.check("a lock", key, optTTL, optRenewInterval, optSafetyMargin, optOwner); err != nil {
		return nil, err
	}
	timing, err := timingOf(opts)
	if err != nil {
		return nil, err
	}
	owner := opts.text(optOwner)
	if owner == "" {
		host, _ := os.Hostname() // The name is only for people.
		owner = fmt.Sprintf("%s:%d", host, os.Getpid())
	}
	record := &lockRecord{client: c, key: key, lockTiming: timing, identity: owner + " " + randomHex(12)}
	return &contender{client: c, owner: owner, record: record}, nil
}

func (w *contender) acquire(ctx context.Context, turn *gate) (lock *Lock, err error) {
	if w.standing.reachedRing {
		// The waiter before this one has usually just taken the key, so a try would only delay its release.
		lock, err = w.tryWhenFree(ctx)
	} else if lock, err = w.try(ctx); err == nil {
		// Only this first try fails as any call does, so that a wrong URL is noticed.
		w.standing.reachedRing = true
		turn.liftDeadlines()
	}
	for lock == nil && err == nil {
		// No event tells when the next in line takes the key, or when an early expiry is over.
		pause := afterFailures.pause(1)
		if w.expiredEarly {
			pause = afterRefusals.pause(1)
		}
		if err = sleep(ctx, w.client.life, pause); err == nil {
			lock, err = w.tryWhenFree(ctx)
		}
	}
	return lock, err
}

// endTurn lets the next waiter go on, and then takes back what is no longer needed.
func (w *contender) endTurn(ctx context.Context, turn *gate, won bool) {
	s := w.standing
	var ended *lockNote
	// After a win, the place passes only to a waiter who has waited long enough to deserve it.
	if won && (s.note.written == 0 || turn.longestWait() < noteInterval) {
		ended, s.note = s.note, nil
	}
	// If the oldest gives up, the next may have no time left either, so the newest goes first. From there the turn
	// returns to the oldest, which would otherwise starve.
	if s.outOfOrder = !won && !s.outOfOrder; s.outOfOrder {
		turn.leaveToNewest(1)
	} else {
		turn.leave(1, false)
	}
	w.client.shrugOff(ctx, ended.withdraw(ctx))
	if !won {
		w.withdraw(ctx)
	}
}

func (w *contender) withdraw(ctx context.Context) {
	w.client.shrugOff(ctx, w.record.remove(context.WithoutCancel(ctx), lockGrace))
}

// try returns neither a lock nor an error if the lock is taken.
func (w *contender) try(ctx context.Context) (*Lock, error) {
	s := w.standing
	// A late write of this contender may have the key, which is then of no use to the next in line.
	if !w.record.mayExist() && time.Since(s.lookedAt) >= lookValidity {
		if must, err := s.note.mustGiveWay(ctx); must || err != nil {
			return nil, err
		}
		s.lookedAt = time.Now()
	}
	granted, holder, err := w.record.claim(ctx)
	if w.expiredEarly = hasCode(err, codeExpiredEarly); w.expiredEarly {
		return nil, nil
	} else if err != nil {
		return nil, err
	} else if holder.Exists() {
		s.note.saw(holder)
		return nil, nil
	}
	// The client goes behind those who wait already.
	s.note.since = granted.version
	return newLock(ctx, w.record, granted), nil
}

// tryWhenFree is like try, but takes an outage for a lock that is taken.
func (w *contender) tryWhenFree(ctx context.Context) (lock *Lock, err error) {
	if err = w.waitUntilFree(ctx); err == nil {
		lock, err = w.try(ctx)
	}
	if errors.Is(err, ErrUnavailable) {
		w.client.shrugOff(ctx, err)
		return nil, nil
	}
	return lock, err
}

// waitUntilFree also returns if the key has a write of this contender that arrived late.
func (w *contender) waitUntilFree(ctx context.Context) error {
	key, note := w.record.key, w.standing.note
	entry, err := w.client.lookUp(ctx, key, getRequest(key))
	for failures := 0; err == nil; {
		w.client.shrugOff(ctx, note.keep(ctx))
		if !entry.Exists() || w.record.owns(entry) {
			break
		}
		note.saw(entry)
		wait := pollWait
		if note.deserved() {
			wait = noteInterval
		}
		if entry, err = w.client.poll(ctx, entry, wait); !errors.Is(err, ErrUnavailable) {
			failures = 0
			continue
		}
		// A node at its limit of watches still serves reads, and all waiters behind this one depend on it.
		failures++
		if err = sleep(ctx, w.client.life, afterFailures.pause(failures)); err == nil {
			entry, err = w.client.lookUp(ctx, key, getRequest(key))
		}
	}
	return err
}

// poll returns the key's state once it differs from seen, or else seen after the wait.
func (c *Client) poll(ctx context.Context, seen Entry, wait time.Duration) (Entry, error) {
	r := getRequest(seen.Key)
	r.path = "/v0/watch"
	r.query += param("seen", seen.Version.String()) + param("wait", milliseconds(wait))
	r.deadline, r.attemptTimeout, r.skipsQueue = c.newDeadline().Add(wait), c.config.AttemptTimeout+wait, true
	r.triesOnce = true
	unchanged := false
	r.accept = func(a *answer) error {
		if unchanged = a.status == http.StatusNotModified; unchanged {
			return nil
		}
		return hasVersion(a)
	}
	entry, err := c.lookUp(ctx, seen.Key, r)
	if err == nil && unchanged {
		// A stopping node answers at once.
		return seen, sleep(ctx, c.life, afterFailures.pause(1))
	}
	return entry, err
}

// shrugOff logs a failure that costs only time, such as that of deleting a key that expires.
func (c *Client) shrugOff(ctx context.Context, err error) {
	if err != nil {
		c.config.Logger.DebugContext(ctx, "kv: a request for a lock has failed", "error", err)
	}
}
