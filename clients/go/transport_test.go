package kv

import (
	"context"
	"encoding/pem"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

// These tests use real sockets.

func serve(t *testing.T, handler http.HandlerFunc) string {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

var unrepeatableWrites = map[string]func(context.Context, *Client) error{
	"put":       func(ctx context.Context, c *Client) error { return errOf(c.Put(ctx, "k", []byte("v"))) },
	"empty put": func(ctx context.Context, c *Client) error { return errOf(c.Put(ctx, "k", nil)) },
	"large put": func(ctx context.Context, c *Client) error { return errOf(c.Put(ctx, "k", make([]byte, 1<<20))) },
	"delete":    func(ctx context.Context, c *Client) error { return c.Delete(ctx, "k") },
	"add":       func(ctx context.Context, c *Client) error { return errOf(c.Add(ctx, "k", 1)) },
	"expire":    func(ctx context.Context, c *Client) error { return errOf(c.Expire(ctx, "k", Forever)) },
	"transact":  func(ctx context.Context, c *Client) error { return errOf(c.Transact(ctx, OpAdd("k", 1))) },
	"prefix":    func(ctx context.Context, c *Client) error { return errOf(c.DeletePrefix(ctx, "k")) },
	"batch": func(ctx context.Context, c *Client) error {
		results, _ := c.Batch(ctx, OpAdd("k", 1))
		return results[0].Err
	},
}

func TestNoWriteIsRepeatedOnAReusedConnection(t *testing.T) {
	for name, write := range unrepeatableWrites {
		for ending, linger := range map[string]int{"closed": -1, "reset": 0} {
			t.Run(name+" "+ending, func(t *testing.T) {
				var readFrom atomic.Value
				var writes, reused atomic.Int64
				url := serve(t, func(w http.ResponseWriter, r *http.Request) {
					if r.Method == http.MethodGet {
						readFrom.Store(r.RemoteAddr)
						show(w, Entry{Version: 1})
						return
					}
					if writes.Add(1); readFrom.Load() == r.RemoteAddr {
						reused.Add(1)
					}
					io.Copy(io.Discard, r.Body)
					conn, _, _ := http.NewResponseController(w).Hijack()
					conn.(*net.TCPConn).SetLinger(linger)
					conn.Close()
				})
				client := newQuietClient(t, Config{URLs: []string{url}})
				client.nodes[0].transport.IdleConnTimeout = 0
				must(client.Get(t.Context(), "k"))(t)

				wantErr(t, write(t.Context(), client), ErrOutcomeUnknown)

				want(t, "writes", writes.Load(), 1)
				want(t, "writes on the reused connection", reused.Load(), 1)
			})
		}
	}
}

func TestNoRedirectIsFollowed(t *testing.T) {
	var followed atomic.Bool
	url := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/sorry" {
			followed.Store(true)
		}
		http.Redirect(w, r, "/sorry", http.StatusSeeOther)
	})

	_, err := newQuietClient(t, Config{URLs: []string{url}}).Put(t.Context(), "k", []byte("v"))

	wantErr(t, err, ErrOutcomeUnknown)
	want(t, "followed", followed.Load(), false)
}

// Under -race, this fails if the transport still reads the value.
func TestTheValueIsFreeAfterAnEarlyRefusal(t *testing.T) {
	url := serve(t, func(w http.ResponseWriter, _ *http.Request) { fail(w, 413, "value-too-large") })
	client := newQuietClient(t, Config{URLs: []string{url}})
	value := make([]byte, 8<<20)
	for range 5 {
		// The connection may break before the refusal is read.
		if _, err := client.Put(t.Context(), "k", value); err == nil {
			t.Fatal("the put has succeeded")
		}
		clear(value)
	}
}

func TestTheRingsCAIsTrustedAndHTTP2IsNotUsed(t *testing.T) {
	t.Setenv("KV_CA", "")
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		show(w, Entry{Version: 1, Value: []byte(r.Proto + " " + r.Header.Get("Authorization") + " " + r.URL.Path)})
	}))
	server.EnableHTTP2, server.Config.ErrorLog = true, log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	config := Config{URLs: []string{server.URL + "/behind/proxy/"}, APIKey: "secret"}

	_, err := newQuietClient(t, config).Put(t.Context(), "k", nil)
	wantErr(t, err, ErrUnavailable)
	want(t, "advice in "+err.Error(), strings.Contains(err.Error(), "KV_CA"), true)

	config.CAFile = filepath.Join(t.TempDir(), "ca.pem")
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	wantOK(t, os.WriteFile(config.CAFile, ca, 0o600))
	entry := must(newQuietClient(t, config).Get(t.Context(), "k"))(t)
	want(t, "request", string(entry.Value), "HTTP/1.1 Bearer secret /behind/proxy/v0/entity")
}

// Under -race, this fails if the transport still reads the value, whose end the key has pushed out of the first packet.
func TestASmallValueIsFreeAfterAnEarlyRefusal(t *testing.T) {
	url := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Connection", "close")
		fail(w, 403, "forbidden")
	})
	client := newQuietClient(t, Config{URLs: []string{url}})
	value := make([]byte, smallBody)
	for range 200 {
		if _, err := client.Put(t.Context(), strings.Repeat("é", 512), value); err == nil {
			t.Fatal("the put has succeeded")
		}
		copy(value, "next")
		copy(value[smallBody-4:], "next")
	}
}
