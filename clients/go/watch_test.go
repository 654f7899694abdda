package kv

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

const firstEvents = "retry: 1000\n\nevent: reset\nid:\ndata: {}\n\n: a comment\n\nevent: of-a-later-release\n\n" +
	"event: synced\r\nid: one\r\ndata: {}\r\n\r\n"

func stream(w http.ResponseWriter, text string) {
	w.Header().Set("Content-Type", "text/event-stream")
	io.WriteString(w, text)
	http.NewResponseController(w).Flush()
}

func TestAWatchResumesAfterAnyOutageAndEndsWhenItIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		backAt := time.Now().Add(time.Hour)
		client := connect(t, Config{}, switchTo(func(w http.ResponseWriter, r *http.Request) {
			switch id := r.Header.Get("Last-Event-ID"); {
			case id == "":
				stream(w, firstEvents+"event: delete\nid: torn\ndata: {\"key\":\"torn\"}\n")
			case time.Now().Before(backAt):
				fail(w, 503, "unavailable")
			default:
				want(t, "id", id, "one")
				stream(w, "event: put\ndata: {\"key\":\"a\",\"value\":\"aGk=\",\"version\":\"0000000000000001\"}\n\n")
				stream(w, "event: end\ndata: {\"type\":\""+problemPrefix+"forbidden\",\"status\":403}\n\n")
			}
		}))

		var seen []string
		var last error
		for event, err := range client.Watch(t.Context(), "") {
			seen, last = append(seen, fmt.Sprintf("%s%s%s", event.Type, event.Key, event.Value)), err
		}

		want(t, "events", strings.Join(seen, ","), "reset,synced,disconnected,putahi,")
		wantErr(t, last, ErrRefused)
	})
}

func TestAWatchFailsIfItsFirstConnectionDoes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		errs := 0
		for _, err := range connect(t, Config{}, nil).Watch(t.Context(), "") {
			wantErr(t, err, ErrUnavailable)
			errs++
		}
		want(t, "errors", errs, 1)
	})
}

func TestASlowConsumerIsNotASilentNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var streams atomic.Int64
		client := connect(t, Config{}, switchTo(func(w http.ResponseWriter, r *http.Request) {
			streams.Add(1)
			for stream(w, firstEvents); r.Context().Err() == nil; time.Sleep(5 * time.Second) {
				stream(w, "event: synced\ndata: {}\n\n")
			}
		}))
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()

		var last error
		for _, last = range client.Watch(ctx, "") {
			time.Sleep(time.Minute)
		}

		wantErr(t, last, context.DeadlineExceeded)
		want(t, "streams", streams.Load(), 1)
	})
}
