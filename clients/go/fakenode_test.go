package kv

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

// A fakeNode serves single keys and their long polls, which is all that updates and locks need.
type fakeNode struct {
	ring          string
	reads, writes atomic.Int64

	mu      sync.Mutex
	entries map[string]Entry
	last    Version
	changed chan struct{}
}

func newFakeNode() *fakeNode {
	return &fakeNode{ring: "a", entries: map[string]Entry{}, changed: make(chan struct{})}
}

func (f *fakeNode) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	w.Header().Set("Kv-Ring", f.ring)
	switch key := r.URL.Query().Get("id"); {
	case cmp.Or(r.Header.Get("Kv-Ring"), f.ring) != f.ring:
		fail(w, 421, "other-ring")
	case r.URL.Path == probePath:
	case r.URL.Path == "/v0/watch":
		f.poll(w, r, key)
	case r.Method == http.MethodGet:
		f.reads.Add(1)
		entry, _ := f.get(key)
		show(w, entry)
	default:
		f.writes.Add(1)
		f.write(w, r, key, body)
	}
}

func (f *fakeNode) get(key string) (Entry, <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.live(key), f.changed
}

func (f *fakeNode) has(key string) bool {
	entry, _ := f.get(key)
	return entry.Exists()
}

func (f *fakeNode) live(key string) Entry {
	if e := f.entries[key]; e.ExpiresAt.IsZero() || time.Now().Before(e.ExpiresAt) {
		return e
	}
	return Entry{}
}

func (f *fakeNode) write(w http.ResponseWriter, r *http.Request, key string, value []byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	current := f.live(key)
	if tag := etag(current.Version); cmp.Or(r.Header.Get("If-Match"), tag) != tag ||
		(r.Header.Get("If-None-Match") == "*" && current.Exists()) {
		fail(w, 412, "precondition-failed")
		return
	}
	close(f.changed)
	f.changed = make(chan struct{})
	if r.Method == http.MethodDelete {
		delete(f.entries, key)
		w.WriteHeader(202)
		return
	}
	f.last++
	entry := Entry{Key: key, Value: value, Version: f.last}
	if ttl, err := time.ParseDuration(r.URL.Query().Get("ttl")); err == nil {
		entry.ExpiresAt = time.Now().Add(ttl)
	}
	f.entries[key] = entry
	w.Header().Set("ETag", etag(f.last))
	w.WriteHeader(201)
}

func (f *fakeNode) poll(w http.ResponseWriter, r *http.Request, key string) {
	wait, _ := time.ParseDuration(r.URL.Query().Get("wait"))
	for end := time.After(wait); ; {
		entry, changed := f.get(key)
		if entry.Version.String() != r.URL.Query().Get("seen") {
			show(w, entry)
			return
		}
		select {
		case <-changed:
		case <-time.After(time.Until(entry.ExpiresAt)):
		case <-end:
			w.WriteHeader(304)
			return
		}
	}
}

func etag(v Version) string { return `"` + v.String() + `"` }

func show(w http.ResponseWriter, entry Entry) {
	if !entry.Exists() {
		fail(w, 404, "not-found")
		return
	}
	w.Header().Set("ETag", etag(entry.Version))
	if !entry.ExpiresAt.IsZero() {
		w.Header().Set("Kv-Expires-At", strconv.FormatInt(entry.ExpiresAt.UnixMilli(), 10))
	}
	w.Write(entry.Value)
}

func fail(w http.ResponseWriter, status int, code string) {
	w.WriteHeader(status)
	fmt.Fprintf(w, `{"type":"%s%s","status":%d}`, problemPrefix, code, status)
}

// hang answers nothing until the client gives up.
func hang(_ http.ResponseWriter, r *http.Request) {
	io.Copy(io.Discard, r.Body)
	<-r.Context().Done()
}

// distant delays each request by the time that it needs to get to the node. The request arrives even if the client has
// given up meanwhile.
func distant(next http.Handler, delay time.Duration) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(delay)
		next.ServeHTTP(w, r)
	}
}

// A switchable is a URL whose handler a test replaces.
type switchable struct {
	handler atomic.Pointer[http.HandlerFunc]
}

func switchTo(handler http.HandlerFunc) *switchable {
	s := new(switchable)
	s.set(handler)
	return s
}

func (s *switchable) set(handler http.HandlerFunc) { s.handler.Store(&handler) }

func (s *switchable) ServeHTTP(w http.ResponseWriter, r *http.Request) { (*s.handler.Load())(w, r) }
