package kv

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestAWriteWhoseContextEndsInFlightHasNoOutcome(t *testing.T) {
	for name, write := range unrepeatableWrites {
		synctest.Test(t, func(t *testing.T) {
			client := connect(t, Config{}, switchTo(hang))
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			start := time.Now()

			wantErr(t, write(ctx, client), ErrOutcomeUnknown, context.DeadlineExceeded)

			want(t, "duration of "+name, time.Since(start), time.Second)
		})
	}
}

func TestTheCauseOfAContextIsNotTakenForTheOutcome(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, switchTo(hang))
		ctx, cancel := context.WithCancelCause(t.Context())
		time.AfterFunc(time.Second, func() { cancel(newError(ErrConflict, nil, "of another call")) })

		_, err := client.Put(ctx, "k", nil)

		wantErr(t, err, ErrOutcomeUnknown, context.Canceled)
		want(t, "is a conflict", errors.Is(err, ErrConflict), false)
	})
}

func TestAWriteWhoseContextEndsInTheQueueIsNotApplied(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := newFakeNode()
		client := connect(t, Config{MaxCalls: 1}, distant(node, 2*time.Second))
		go client.Get(t.Context(), "k")
		synctest.Wait()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()

		wantErr(t, errOf(client.Put(ctx, "k", nil)), ErrNotApplied, context.DeadlineExceeded)

		time.Sleep(time.Minute)
		want(t, "writes", node.writes.Load(), 0)
	})
}

func TestCloseEndsCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, switchTo(hang))
		time.AfterFunc(time.Second, func() { client.Close() })

		wantErr(t, errOf(client.Put(t.Context(), "k", nil)), ErrOutcomeUnknown, ErrClosed)
		wantErr(t, errOf(client.Put(t.Context(), "k", nil)), ErrRefused, ErrClosed)
		wantErr(t, errOf(client.Lock(t.Context(), "k")), ErrRefused, ErrClosed)
		wantErr(t, errOf(client.Batch(t.Context(), OpGet("k"))), ErrIncomplete, ErrClosed)
	})
}

func TestABurstKeepsToTheLimitsAndOutlastsTheTimeout(t *testing.T) {
	for most, config := range map[int64]Config{3: {MaxCalls: 3}, 2: {MaxUploadBytes: 250}, 1: {MaxUploadBytes: 1}} {
		synctest.Test(t, func(t *testing.T) {
			var inFlight, peak atomic.Int64
			node := newFakeNode()
			client := connect(t, config, switchTo(func(w http.ResponseWriter, r *http.Request) {
				if now := inFlight.Add(1); now >= most {
					peak.Store(now)
					want(t, "calls in flight", now, most)
				}
				time.Sleep(time.Second)
				inFlight.Add(-1)
				node.ServeHTTP(w, r)
			}))
			var calls sync.WaitGroup
			for range 100 {
				calls.Go(func() { wantOK(t, errOf(client.Put(t.Context(), "k", make([]byte, 100)))) })
			}
			calls.Wait()
			want(t, "most calls in flight", peak.Load(), most)
		})
	}
}

func TestAQueueAtARingThatHangsEndsWithTheTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{MaxCalls: 1}, switchTo(hang))
		start := time.Now()
		var calls sync.WaitGroup
		for range 20 {
			calls.Go(func() { wantErr(t, errOf(client.Get(t.Context(), "k")), ErrUnavailable) })
		}
		calls.Wait()
		want(t, "duration", time.Since(start), 15*time.Second)
	})
}

func TestAnAnswerMayTakeLongerWhileItArrives(t *testing.T) {
	for seconds, attempts := range map[int]int64{9: 1, 11: 2} {
		synctest.Test(t, func(t *testing.T) {
			var requests atomic.Int64
			client := connect(t, Config{}, switchTo(func(w http.ResponseWriter, _ *http.Request) {
				isSlow := requests.Add(1) == 1
				w.Header().Set("ETag", etag(1))
				for range seconds {
					if w.Write([]byte("v")); isSlow {
						http.NewResponseController(w).Flush()
						time.Sleep(time.Second)
					}
				}
			}))

			want(t, "length", len(must(client.Get(t.Context(), "k"))(t).Value), seconds)
			want(t, "attempts", requests.Load(), attempts)
		})
	}
}

func TestANodeThatHangsIsAvoidedUntilItIsReady(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		flaky := newFakeNode()
		url := switchTo(hang)
		client := connect(t, Config{}, url, newFakeNode(), nil)
		putEachSecond := func() {
			for range 20 {
				must(client.Put(t.Context(), "k", nil))(t)
				time.Sleep(time.Second)
			}
		}

		putEachSecond()
		url.set(flaky.ServeHTTP)
		putEachSecond()

		want(t, "the node gets writes again", flaky.writes.Load() > 0, true)
	})
}

func TestABusyNodeIsPreferredToOneThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node, hung := newFakeNode(), switchTo(newFakeNode().ServeHTTP)
		url := switchTo(node.ServeHTTP)
		client := connect(t, Config{}, url, hung)
		must(client.Put(t.Context(), "k", nil))(t)
		hung.set(hang)
		for range 2 {
			wantErr(t, errOf(client.Get(t.Context(), "missing")), ErrNotFound)
		}
		url.set(func(w http.ResponseWriter, _ *http.Request) {
			url.set(node.ServeHTTP)
			w.Header().Set("Retry-After", "1")
			fail(w, 503, "unavailable")
		})

		must(client.Put(t.Context(), "k", nil))(t)
	})
}

func TestAnEarlyExpiryIsRepeatedEachSecondAndBlamesNoNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var writes atomic.Int64
		client := connect(t, Config{}, switchTo(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodGet {
				fail(w, 404, "not-found")
				return
			}
			writes.Add(1)
			fail(w, 503, codeExpiredEarly)
		}))

		_, err := client.Put(t.Context(), "k", nil, IfAbsent())

		wantErr(t, err, ErrUnavailable)
		want(t, "has the code", hasCode(err, codeExpiredEarly), true)
		want(t, "writes", writes.Load(), 15)
		want(t, "health", client.nodes[0].health.Load(), healthy)
		wantErr(t, errOf(client.TryLock(t.Context(), "k")), ErrLocked)
	})
}

func TestAMoveToANewRingLosesTheLocksOfTheOld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		url, successor := switchTo(newFakeNode().ServeHTTP), newFakeNode()
		successor.ring = "b"
		client := connect(t, Config{FollowNewRing: true}, url)
		lock := must(client.Lock(t.Context(), "lock", WithTTL(time.Hour)))(t)

		url.set(successor.ServeHTTP)
		must(client.Put(t.Context(), "k", nil))(t)

		synctest.Wait()
		wantErr(t, context.Cause(lock.Context()), ErrLockLost)
		want(t, "the new ring has the key", successor.has("k"), true)
	})
}

func TestOneEmptiedNodeDoesNotWinTheClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		own, stray := newFakeNode(), newFakeNode()
		stray.ring = "b"
		first, others := switchTo(own.ServeHTTP), switchTo(own.ServeHTTP)
		client := connect(t, Config{FollowNewRing: true}, first, others, others)
		must(client.Put(t.Context(), "k", nil))(t)

		first.set(stray.ServeHTTP)
		others.set(hang)

		for range 5 {
			wantErr(t, errOf(client.Get(t.Context(), "k")), ErrUnavailable)
		}
	})
}
