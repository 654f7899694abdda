package kv

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// ErrLockLost matches the [context.Cause] of a lock's context if the lock was not renewed in time, if its key was
// changed, or if the client has moved to another ring.
var ErrLockLost = errors.New("kv: the lock is lost")

var errNotRenewed = errors.New("no node has renewed it in time")

// A Lock is the exclusive right to a key, among all clients in any language. It renews itself until it is unlocked or
// lost. Its methods are safe for concurrent use.
type Lock struct {
	token Version
	fence Op

	ctx        context.Context
	end        context.CancelCauseFunc
	validUntil atomic.Pointer[time.Time]

	// mu is held by whoever uses the record: first the renewals, and then each Unlock.
	mu     sync.Mutex
	record *lockRecord
}

// newLock starts the renewals. The lock's context has the values of ctx, but does not end with it.
func newLock(ctx context.Context, record *lockRecord, first grant) *Lock {
	l := &Lock{token: first.version, fence: OpCheck(record.key, IfValue(record.value())), record: record}
	l.ctx, l.end = context.WithCancelCause(context.WithoutCancel(ctx))
	l.extend(first)
	l.mu.Lock()
	go func() {
		defer l.mu.Unlock()
		l.hold(first)
	}()
	return l
}

// Key returns the lock's key.
func (l *Lock) Key() string { return l.record.key }

// Token returns the fencing token, which is greater for each new holder. The resource that the lock guards must refuse
// a token that is lower than one it has seen.
func (l *Lock) Token() uint64 { return uint64(l.token) }

// Fence returns an operation that lets a transaction apply only while the key belongs to this holder.
func (l *Lock) Fence() Op { return l.fence }

// Context returns a context that ends when the lock is unlocked or lost, and at the latest [WithSafetyMargin] before
// another holder can begin. Its [context.Cause] is [ErrLockLost], [ErrClosed], or [context.Canceled] after Unlock.
// It has the values of the context with which the lock was acquired, but does not end with that one.
//
// Nothing reaches a process that is paused, so also guard your writes with [Lock.Fence] or [Lock.Token].
func (l *Lock) Context() context.Context { return lockContext{l.ctx, l} }

// Unlock ends the lock's context, and frees the key unless another holder has it. If that fails, call it again, or let
// the key expire. It may go on for a second after ctx has ended, and works after [Client.Close], so a deferred Unlock
// frees the key during a shutdown too.
//
// Its error is always [ErrOutcomeUnknown]. Joined with that of your work, [ErrNotApplied] would invite a repeat.
func (l *Lock) Unlock(ctx context.Context) error {
	l.end(nil)
	l.mu.Lock()
	defer l.mu.Unlock()
	late, cancel := withGrace(ctx, lockGrace)
	defer cancel()
	if e, ok := errors.AsType[*Error](l.record.remove(late, min(l.record.client.config.Timeout, l.record.ttl))); ok {
		return e.recast(ErrOutcomeUnknown, "the lock "+l.record.key+" may stay taken until it expires")
	}
	return nil
}

// A lockContext looks at the clock itself, since the lock's timer fires late in a process that was paused.
type lockContext struct {
	context.Context
	lock *Lock
}

func (c lockContext) Err() error {
	if c.lock.timeLeft() <= 0 {
		c.lock.lose(errNotRenewed)
	}
	return c.Context.Err()
}

func (l *Lock) hold(last grant) {
	expiry := time.AfterFunc(l.timeLeft(), func() { l.lose(errNotRenewed) })
	defer expiry.Stop()
	ring := last.ring
	defer context.AfterFunc(ring, func() { l.lose(context.Cause(ring)) })()

	for sleep(l.ctx, l.ctx, time.Until(last.startedAt.Add(l.record.interval))) == nil {
		next, err := l.record.renew(l.Context(), *l.validUntil.Load())
		if err != nil {
			l.lose(err)
		}
		if l.Context().Err() != nil {
			return
		}
		last = next
		l.extend(last)
		expiry.Reset(l.timeLeft())
	}
}

func (l *Lock) extend(g grant) { l.validUntil.Store(new(g.startedAt.Add(l.record.validity))) }

func (l *Lock) timeLeft() time.Duration { return time.Until(*l.validUntil.Load()) }

// lose does nothing once the context has ended.
func (l *Lock) lose(reason error) {
	client := l.record.client
	if client.life.Err() != nil {
		l.end(ErrClosed)
		return
	}
	cause := fmt.Errorf("%w: %s: %v", ErrLockLost, l.record.key, reason)
	if l.end(cause); context.Cause(l.ctx) == cause {
		client.config.Logger.WarnContext(l.ctx, "kv: a lock is lost", "key", l.record.key, "reason", reason)
	}
}
