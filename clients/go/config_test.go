package kv

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestTheVariablesAreTheDefaults(t *testing.T) {
	t.Setenv("KV_URL", "http://B:1/, https://a:2,http://b:1,")
	t.Setenv("KV_API_KEY", "secret")
	t.Setenv("KV_PLAIN_API_KEY", "on")

	nodes := newQuietClient(t, Config{}).nodes

	want(t, "nodes", len(nodes), 2)
	want(t, "first URL", nodes[0].name, "http://b:1")
	want(t, "authorization", nodes[0].authorization[0], "Bearer secret")
}

func TestAnInvalidConfigIsRefused(t *testing.T) {
	for complaint, config := range map[string]Config{
		"not the URL":    {URLs: []string{"localhost:8080"}},
		"no user name":   {URLs: []string{"http://ada:secret@kv"}},
		"no node":        {URLs: []string{" , "}},
		"printable":      {APIKey: "secret\n"},
		"negative":       {Timeout: -time.Second},
		"reading the CA": {CAFile: "missing.pem"},
		"no certificate": {CAFile: "go.mod"},
	} {
		_, err := New(config)
		if err == nil || !strings.Contains(err.Error(), complaint) || strings.Contains(err.Error(), "secret") {
			t.Errorf("the error is %q, but must say %q and show no secret", err, complaint)
		}
	}
}

func TestTheAPIKeyGoesOnlyOverHTTPSOrToLoopback(t *testing.T) {
	t.Setenv("KV_PLAIN_API_KEY", "")
	for url, sent := range map[string]bool{
		"https://kv": true, "http://LOCALHOST:1": true, "http://127.0.0.2": true, "http://[::1]:1": true,
		"http://kv": false, "http://192.0.2.1": false, "http://127.0.0.1.example": false,
	} {
		n := newQuietClient(t, Config{URLs: []string{url}, APIKey: "secret"}).nodes[0]
		want(t, url, n.authorization != nil, sent)
		want(t, "uses a proxy", n.transport.Proxy != nil, false)
	}

	synctest.Test(t, func(t *testing.T) {
		client := connect(t, Config{APIKey: "secret"}, switchTo(func(w http.ResponseWriter, r *http.Request) {
			want(t, "authorization", r.Header.Get("Authorization"), "")
			fail(w, 401, "unauthorized")
		}))
		_, err := client.Get(t.Context(), "k")
		wantErr(t, err, ErrRefused)
		want(t, "advice in "+err.Error(), strings.Contains(err.Error(), "withheld"), true)
	})
}

func TestWhatWouldBeIgnoredOrChangedIsRefusedUnsent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx := t.Context()
		c := connect(t, Config{}, switchTo(func(http.ResponseWriter, *http.Request) { t.Error("a request was sent") }))
		for _, err := range []error{
			errOf(c.Get(ctx, "\xff")),
			errOf(c.Put(ctx, "k", nil, WithTTL(0))),
			errOf(c.Put(ctx, "k", nil, WithTTL(3600))),
			errOf(c.Expire(ctx, "k", 60)),
			errOf(c.Put(ctx, "k", nil, IfExists(), IfVersion(1))),
			errOf(c.Put(ctx, "k", nil, IfValue(nil))),
			errOf(c.Put(ctx, "k", nil, Option{})),
			errOf(c.Add(ctx, "k", 1, IfExists())),
			errOf(c.Expire(ctx, "k", -time.Second)),
			errOf(c.Transact(ctx, OpGet("a"), OpPut("\xff", nil))),
			errOf(c.Lock(ctx, "k", WithTTL(time.Millisecond))),
			errOf(c.TryLock(ctx, "k", WithRenewInterval(13*time.Second))),
			c.Delete(ctx, "k", WithTTL(time.Second)),
		} {
			wantErr(t, err, ErrRefused, ErrNotApplied)
		}
	})
}

func TestATimeToLiveIsRoundedUp(t *testing.T) {
	for ttl, text := range map[time.Duration]string{1_000_001: "2ms", time.Second: "1000ms", Forever: "0ms"} {
		want(t, ttl.String(), options{WithTTL(ttl)}.ttl(), text)
	}
}

func TestTheTimeoutsMayBeForever(t *testing.T) {
	url := serve(t, func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte(`{"deleted":1}`)) })
	client := newQuietClient(t, Config{URLs: []string{url}, Timeout: Forever, AttemptTimeout: Forever})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	want(t, "deleted", must(client.DeletePrefix(ctx, "p"))(t), 1)
}
