package kv

import (
	"context"
	"errors"
	"net/http"
	"regexp"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestALockOutlivesItsTTLAndTheContextOfItsWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := newFakeNode()
		client := connect(t, Config{}, node)
		ctx, cancel := context.WithCancel(t.Context())
		lock := must(client.Lock(ctx, "k", WithOwner("ada")))(t)
		cancel()

		time.Sleep(time.Hour)

		wantOK(t, lock.Context().Err())
		wantErr(t, errOf(client.TryLock(t.Context(), "k")), ErrLocked, ErrConflict)
		entry, _ := node.get("k")
		want(t, "format of "+string(entry.Value), regexp.MustCompile(`^ada [0-9a-f]{32}$`).Match(entry.Value), true)
		wantOK(t, lock.Unlock(lock.Context()))
		want(t, "cause", context.Cause(lock.Context()), context.Canceled)
		want(t, "the key is taken", node.has("k"), false)
	})
}

func TestALockThatIsCutOffEndsTheSafetyMarginBeforeItExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		url := switchTo(distant(newFakeNode(), time.Second))
		client := connect(t, Config{}, url)
		lock := must(client.Lock(t.Context(), "k"))(t)
		sentAt := time.Now().Add(-time.Second)
		work, cancel := context.WithCancel(lock.Context())
		defer cancel()

		url.set(hang)
		<-work.Done()

		want(t, "time since the write was sent", time.Since(sentAt), 12*time.Second)
		wantErr(t, context.Cause(work), ErrLockLost)
	})
}

func TestAWaiterWhosePollsAreRefusedReadsTheKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := newFakeNode()
		client := connect(t, Config{}, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v0/watch" {
				fail(w, http.StatusServiceUnavailable, "unavailable")
			} else {
				node.ServeHTTP(w, r)
			}
		}))
		first := must(client.Lock(t.Context(), "k"))(t)
		time.AfterFunc(time.Second, func() { wantOK(t, first.Unlock(t.Context())) })
		began := time.Now()

		second := must(client.Lock(t.Context(), "k"))(t)

		want(t, "granted within the longest pause", time.Since(began) <= 3*time.Second, true)
		wantOK(t, second.Unlock(t.Context()))
	})
}

func TestALocksContextDoesNotWaitForALateTimer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := newFakeNode()
		client := connect(t, Config{}, node)
		lock := must(client.Lock(t.Context(), "lock"))(t)
		ctx := lock.Context()
		synctest.Wait()

		// As after a pause of the process.
		lock.validUntil.Store(new(time.Now()))

		wantErr(t, errOf(client.Put(ctx, "k", nil)), ErrNotApplied, context.Canceled)
		wantErr(t, context.Cause(ctx), ErrLockLost)
	})
}

func TestRenewalsBypassTheLimits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{MaxCalls: 1, MaxUploadBytes: 1}, distant(newFakeNode(), time.Second))
		lock := must(client.Lock(t.Context(), "lock"))(t)

		var calls sync.WaitGroup
		for range 100 {
			calls.Go(func() { wantOK(t, errOf(client.Put(t.Context(), "k", []byte("v")))) })
		}
		calls.Wait()

		wantOK(t, lock.Context().Err())
	})
}

func TestCloseEndsALockAndUnlockStillFreesItsKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := newFakeNode()
		client := connect(t, Config{}, node)
		lock := must(client.Lock(t.Context(), "k"))(t)

		client.Close()
		<-lock.Context().Done()

		want(t, "cause", context.Cause(lock.Context()), ErrClosed)
		wantOK(t, lock.Unlock(t.Context()))
		want(t, "the key is taken", node.has("k"), false)
	})
}

func TestAWaiterThatGivesUpDuringItsWriteLeavesTheKeyFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := newFakeNode()
		client := connect(t, Config{}, distant(node, 200*time.Millisecond))
		ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
		defer cancel()

		wantErr(t, errOf(client.Lock(ctx, "k")), context.DeadlineExceeded)

		want(t, "writes", node.writes.Load(), 2)
		want(t, "the key is taken", node.has("k"), false)
	})
}

func TestWaitersFailTogetherAtAWrongURL(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, nil)
		start := time.Now()
		var waiters sync.WaitGroup
		for range 20 {
			waiters.Go(func() { wantErr(t, errOf(client.Lock(t.Context(), "k")), ErrUnavailable) })
		}
		waiters.Wait()
		if took := time.Since(start); took > 30*time.Second {
			t.Errorf("the last waiter failed after %v", took)
		}
	})
}

func TestWaitersSurviveAnOutageOnceTheyHaveReachedTheRing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := newFakeNode()
		url := switchTo(node.ServeHTTP)
		client := connect(t, Config{}, url)
		holder := must(connect(t, Config{}, node).Lock(t.Context(), "k"))(t)
		var waiters sync.WaitGroup
		for range 5 {
			waiters.Go(func() { wantOK(t, takeTurn(t.Context(), client, 0)) })
		}
		synctest.Wait()

		url.set(hang)
		time.Sleep(10 * time.Minute)
		url.set(node.ServeHTTP)

		wantOK(t, holder.Unlock(t.Context()))
		waiters.Wait()
	})
}

func TestTheTimedWaitersOfADistantClientGetTurnsBesideANearRival(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := newFakeNode()
		notes := regexp.MustCompile(`^\S+ [0-9a-f]{16} waits since [0-9a-f]{16}$`)
		near := connect(t, Config{}, distant(node, time.Millisecond))
		far := connect(t, Config{}, distant(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			node.ServeHTTP(w, r)
			if note, _ := node.get("k" + noteSuffix); note.Exists() && !notes.Match(note.Value) {
				t.Errorf("the note is %q", note.Value)
			}
		}), 100*time.Millisecond))
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		var nearTurns, farTurns atomic.Int64
		var callers sync.WaitGroup
		contend := func(client *Client, patience time.Duration, turns *atomic.Int64) {
			for ctx.Err() == nil {
				wait, cancel := context.WithTimeout(ctx, patience)
				if takeTurn(wait, client, 20*time.Millisecond) == nil {
					turns.Add(1)
				}
				cancel()
			}
		}

		for range 4 {
			callers.Go(func() { contend(near, time.Minute, &nearTurns) })
			callers.Go(func() { contend(far, time.Second, &farTurns) })
			time.Sleep(130 * time.Millisecond)
		}
		callers.Wait()

		if nearTurns.Load() < 10 || farTurns.Load() < 10 {
			t.Errorf("the near client had %d turns, and the distant one %d", nearTurns.Load(), farTurns.Load())
		}
		want(t, "lines are left", near.lockLines.has("k") || far.lockLines.has("k"), false)
	})
}

func takeTurn(ctx context.Context, client *Client, work time.Duration) error {
	lock, err := client.Lock(ctx, "k")
	if err != nil {
		return err
	}
	time.Sleep(work)
	return lock.Unlock(ctx)
}

func TestAFailedUnlockDoesNotPassForTheOutcomeOfTheWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		url := switchTo(newFakeNode().ServeHTTP)
		client := connect(t, Config{}, url)
		lock := must(client.Lock(t.Context(), "lock"))(t)
		_, err := client.Put(lock.Context(), "k", nil)
		url.set(func(w http.ResponseWriter, _ *http.Request) { fail(w, 503, "unavailable") })

		wantErr(t, errors.Join(err, lock.Unlock(t.Context())), ErrOutcomeUnknown)
	})
}
