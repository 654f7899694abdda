package kv

import (
	"context"
	"math/rand/v2"
	"time"
)

// A backoff gives pauses that double up to a limit, and vary so that clients spread out.
type backoff struct{ first, limit time.Duration }

var (
	afterFailures  = backoff{100 * time.Millisecond, 2 * time.Second}
	afterConflicts = backoff{4 * time.Millisecond, 250 * time.Millisecond}
	// afterRefusals is added to Retry-After, which is the same for a whole crowd.
	afterRefusals = backoff{500 * time.Millisecond, 2 * time.Second}
)

// pause returns the pause after the given number of failures, which is at least 1.
func (b backoff) pause(count int) time.Duration {
	longest := min(b.first<<min(count-1, 16), b.limit)
	return longest/2 + rand.N(longest/2)
}

// sleep returns an *Error if either context has ended.
func sleep(ctx, life context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	case <-life.Done():
	}
	if e := interruption(ctx, life); e != nil {
		return e
	}
	return nil
}

// endWith returns a context that ends with ctx, or with the other context and its cause.
func endWith(ctx, other context.Context) (context.Context, context.CancelCauseFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(other, func() { cancel(context.Cause(other)) })
	return ctx, func(cause error) {
		stop()
		cancel(cause)
	}
}

// withGrace returns a context that ends some time after ctx, with its cause.
func withGrace(ctx context.Context, grace time.Duration) (context.Context, context.CancelFunc) {
	late, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		select {
		case <-time.After(grace):
			cancel(context.Cause(ctx))
		case <-late.Done():
		}
	})
	return late, func() {
		stop()
		cancel(nil)
	}
}
