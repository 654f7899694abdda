package kv

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func appendByte(e Entry) ([]byte, error) { return append(e.Value, 'v'), nil }

func TestQueuedUpdatesTakeOneRoundTripEachAndOutlastTheTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const updates, roundTrip = 60, time.Second
		node := newFakeNode()
		client := connect(t, Config{}, distant(node, roundTrip))
		start := time.Now()

		var calls sync.WaitGroup
		for range updates {
			calls.Go(func() { wantOK(t, errOf(client.Update(t.Context(), "k", appendByte))) })
		}
		calls.Wait()

		// Besides the turns, there are the first read and the race, and a read in each of the first two turns.
		if took := time.Since(start); took > (updates+3)*roundTrip {
			t.Errorf("%d updates took %v", updates, took)
		}
		want(t, "length", len(must(client.Get(t.Context(), "k"))(t).Value), updates)
		want(t, "has a line", client.updateLines.has("k"), false)
	})
}

func TestAnUpdateThatAlwaysLosesGivesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, newFakeNode())

		_, err := client.Update(t.Context(), "k", func(Entry) ([]byte, error) {
			return []byte("mine"), errOf(client.Put(t.Context(), "k", []byte("theirs")))
		})

		wantErr(t, err, ErrUnavailable)
		want(t, "value", string(must(client.Get(t.Context(), "k"))(t).Value), "theirs")
	})
}

func TestQueuedUpdatesFailTogetherWhenTheRingHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		url := switchTo(distant(newFakeNode(), time.Second))
		client := connect(t, Config{}, url)
		time.AfterFunc(1500*time.Millisecond, func() { url.set(hang) })
		start := time.Now()

		var calls sync.WaitGroup
		for range 30 {
			calls.Go(func() { client.Update(t.Context(), "k", appendByte) })
		}
		calls.Wait()

		if took := time.Since(start); took > 35*time.Second {
			t.Errorf("the last update ended after %v", took)
		}
	})
}

func TestAFunctionThatFailsOrPanicsPassesItsTurnOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, newFakeNode())
		client.updateLines.join("k")
		own := errors.New("the function's own")

		want(t, "error", errOf(client.Update(t.Context(), "k", inTurn(func() error { return own }))), own)
		func() {
			defer func() { want[any](t, "panic", recover(), own) }()
			client.Update(t.Context(), "k", inTurn(func() error { panic(own) }))
		}()

		must(client.Update(t.Context(), "k", appendByte))(t)
	})
}

func TestAFunctionThatIsStuckLosesItsTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, newFakeNode())
		client.updateLines.join("k")
		var calls sync.WaitGroup
		calls.Go(func() {
			stuck := inTurn(func() error { time.Sleep(time.Hour); return SkipWrite })
			wantOK(t, errOf(client.Update(t.Context(), "k", stuck)))
		})
		synctest.Wait()

		for range 3 {
			calls.Go(func() { wantOK(t, errOf(client.Update(t.Context(), "k", appendByte))) })
		}
		calls.Wait()

		want(t, "value", string(must(client.Update(t.Context(), "k", appendByte))(t).Value), "vvvv")
		want(t, "turns taken", client.updateLines.join("k").turn.load, 0)
	})
}

func TestAnUpdateWithinAnUpdateOfTheSameKeySucceeds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, newFakeNode())
		client.updateLines.join("k")
		nested := sync.OnceValue(func() error { return errOf(client.Update(t.Context(), "k", appendByte)) })

		wantOK(t, errOf(client.Update(t.Context(), "k", inTurn(nested))))

		want(t, "value", string(must(client.Get(t.Context(), "k"))(t).Value), "vv")
	})
}

// inTurn appends a byte. From its second call on, which is in a turn if the key has a line, it runs the step first.
func inTurn(step func() error) UpdateFunc {
	calls := 0
	return func(e Entry) (value []byte, err error) {
		if calls++; calls > 1 {
			err = step()
		}
		return append(e.Value, 'v'), err
	}
}
