package kv

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"testing"
	"time"
)

// connect returns a client whose URLs, http://n0 and so on, lead to the handlers. A nil handler refuses connections.
// The connections are pipes, so that the real transport runs in a synctest bubble, where time is virtual.
func connect(t *testing.T, config Config, handlers ...http.Handler) *Client {
	t.Helper()
	for i := range handlers {
		config.URLs = append(config.URLs, fmt.Sprintf("http://n%d", i))
	}
	client := newQuietClient(t, config)
	for i, handler := range handlers {
		listener := &pipeListener{conns: make(chan net.Conn), closed: make(chan struct{})}
		client.nodes[i].transport.DialContext = listener.dial
		if handler == nil {
			listener.Close()
			continue
		}
		server := &http.Server{Handler: handler}
		go server.Serve(listener)
		t.Cleanup(func() {
			server.Close()
			// A bubble's time stops when its test returns, and a handler may still be asleep.
			time.Sleep(time.Minute)
		})
	}
	// Later cleanups run first.
	t.Cleanup(func() { client.Close() })
	return client
}

func newQuietClient(t *testing.T, config Config) *Client {
	t.Helper()
	config.Logger = slog.New(slog.DiscardHandler)
	client := must(New(config))(t)
	t.Cleanup(func() { client.Close() })
	return client
}

type pipeListener struct {
	conns  chan net.Conn
	closed chan struct{}
	once   sync.Once
}

func (l *pipeListener) dial(context.Context, string, string) (net.Conn, error) {
	near, far := net.Pipe()
	select {
	case l.conns <- far:
		return near, nil
	case <-l.closed:
		return nil, errors.New("connection refused")
	}
}

func (l *pipeListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.conns:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *pipeListener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

func (l *pipeListener) Addr() net.Addr { return &net.UnixAddr{} }

func must[T any](value T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}

func errOf[T any](_ T, err error) error { return err }

// wantErr checks that the error matches all targets, and that it claims no outcome besides them.
func wantErr(t *testing.T, err error, targets ...error) {
	t.Helper()
	for _, target := range targets {
		if !errors.Is(err, target) {
			t.Errorf("the error is %q, but must match %q", err, target)
		}
	}
	if errors.Is(err, ErrOutcomeUnknown) && errors.Is(err, ErrNotApplied) {
		t.Errorf("the error %q has both outcomes", err)
	}
}

func wantOK(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Error(err)
	}
}

func want[T comparable](t *testing.T, what string, got, wanted T) {
	t.Helper()
	if got != wanted {
		t.Errorf("%s: got %v, want %v", what, got, wanted)
	}
}
