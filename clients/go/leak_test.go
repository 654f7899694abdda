package kv

import (
	"context"
	"net/http"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// clientGoroutines returns the stacks of those in the bubble that run the client's code or its connections. No time
// passes first, so no timeout can hide a leak.
func clientGoroutines(withConnections bool) string {
	synctest.Wait()
	buffer := make([]byte, 1<<20)
	var found []string
	for stack := range strings.SplitSeq(string(buffer[:runtime.Stack(buffer, true)]), "\n\n") {
		isOwn := regexp.MustCompile(`(?m)^akka\.kv/client\.`).MatchString(stack) && !strings.Contains(stack, "_test.go")
		isConnection := strings.Contains(stack, "net/http.(*persistConn)")
		if strings.Contains(stack, "synctest bubble") && (isOwn || (isConnection && withConnections)) {
			found = append(found, stack)
		}
	}
	return strings.Join(found, "\n\n")
}

func withStreams(node http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if !r.URL.Query().Has("prefix") {
			node.ServeHTTP(w, r)
			return
		}
		stream(w, firstEvents)
		hang(w, r)
	}
}

func TestAFinishedWatchLeavesNoGoroutineAndNoConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, withStreams(nil))
		for range client.Watch(t.Context(), "") {
			want(t, "the check sees the stream", clientGoroutines(true) != "", true)
			break
		}
		want(t, "goroutines", clientGoroutines(true), "")
	})
}

func TestAReleasedLockAndAnAbandonedWaitLeaveNoGoroutine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, newFakeNode())
		lock := must(client.Lock(t.Context(), "k"))(t)
		want(t, "the check sees the renewals", clientGoroutines(false) != "", true)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()

		wantErr(t, errOf(client.Lock(ctx, "k")), context.DeadlineExceeded)
		wantOK(t, lock.Unlock(t.Context()))

		want(t, "goroutines", clientGoroutines(false), "")
	})
}

func TestCloseLeavesNoGoroutineAndNoConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, withStreams(newFakeNode()), switchTo(hang))
		must(client.Lock(t.Context(), "k"))(t)
		ended := make(chan error, 2)
		go func() { ended <- errOf(client.Lock(t.Context(), "k")) }()
		go func() {
			var last error
			for _, last = range client.Watch(t.Context(), "") {
			}
			ended <- last
		}()
		// A probe of the second node is then under way.
		time.Sleep(2 * time.Second)

		client.Close()

		want(t, "goroutines", clientGoroutines(true), "")
		wantErr(t, <-ended, ErrClosed)
		wantErr(t, <-ended, ErrClosed)
	})
}
