package kv

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
)

func TestAListingPassesEmptyPagesAndKeepsToANodesLowerMaximum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pages := map[string]string{
			"":  `{"entries":[{"key":"a"}],"next":"a"}`,
			"a": `{"entries":[],"next":"b"}`,
			"b": `{"entries":[{"key":"c"}]}`,
		}
		client := connect(t, Config{}, switchTo(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Has("limit") {
				fail(w, 400, "bad-parameter")
			} else {
				io.WriteString(w, pages[r.URL.Query().Get("after")])
			}
		}))

		var keys []string
		for key, err := range client.Keys(t.Context(), "") {
			keys = append(keys, must(key, err)(t))
		}

		want(t, "keys", strings.Join(keys, ","), "a,c")
	})
}

func TestAListingFailsIfTheClientMovesToAnotherRing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		successor := newFakeNode()
		successor.ring = "b"
		url := switchTo(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Kv-Ring", "a")
			io.WriteString(w, `{"entries":[{"key":"a"}],"next":"a"}`)
		})

		var last error
		for _, last = range connect(t, Config{FollowNewRing: true}, url).List(t.Context(), "") {
			url.set(successor.ServeHTTP)
		}

		wantErr(t, last, ErrUnavailable)
		want(t, "has the code", hasCode(last, codeOtherRing), true)
	})
}

func TestADeletionThatFailsAfterAPageDoesNotClaimThatNothingWasWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, switchTo(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Has("after") {
				fail(w, 503, "unavailable")
			} else {
				io.WriteString(w, `{"deleted":7,"next":"a"}`)
			}
		}))

		deleted, err := client.DeletePrefix(t.Context(), "p")

		wantErr(t, err, ErrOutcomeUnknown)
		want(t, "deleted", deleted, 7)
	})
}

func TestAListingEndsWithItsContextWithinAPage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{}, switchTo(func(w http.ResponseWriter, _ *http.Request) {
			io.WriteString(w, `{"entries":[{"key":"a"},{"key":"b"}]}`)
		}))
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()

		var keys string
		var last error
		for key, err := range client.Keys(ctx, "") {
			keys, last = keys+key, err
			cancel()
		}

		want(t, "keys", keys, "a")
		wantErr(t, last, context.Canceled)
	})
}
