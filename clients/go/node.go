package kv

import (
	"crypto/tls"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"sync"
	"sync/atomic"
	"time"
)

// idleTimeout is short, since a write on a connection that the server is just closing has no outcome. Common servers
// wait for 5 s or more. The transport checks it at each use, by the wall clock, so it holds after a freeze too.
const idleTimeout = 4 * time.Second

// The healths of a node, from best to worst. No write should be risked on a node that may hang.
const (
	healthy int32 = iota
	failing
	silent
)

// A node is one URL: its connections, its limits, and what the client knows of its health.
type node struct {
	name          string
	url           url.URL
	transport     *http.Transport
	authorization []string
	// withholdsKey says that there is an API key, but that it would cross a network unencrypted.
	withholdsKey   bool
	calls, uploads gate

	health   atomic.Int32
	mu       sync.Mutex
	failures int
	probeAt  time.Time
	probing  bool
}

func newNode(u url.URL, config Config, trust *tls.Config) *node {
	n := &node{name: u.String(), url: u, transport: newTransport(config, trust)}
	n.calls.limit, n.uploads.limit = config.MaxCalls, config.MaxUploadBytes
	if config.APIKey != "" {
		n.withholdsKey = u.Scheme != "https" && !config.AllowPlainAPIKey && !isLoopback(u.Hostname())
		if !n.withholdsKey {
			n.authorization = []string{"Bearer " + config.APIKey}
		}
	}
	return n
}

// newTransport returns one that never sends a write twice. Over HTTP/1, it repeats a request only if no byte of it was
// written, if it is a GET, or if it has an Idempotency-Key. HTTP/2 also repeats what a server says it has not begun,
// and is left out. So are the proxies of the environment, which would see the API key for an http URL.
func newTransport(config Config, trust *tls.Config) *http.Transport {
	var protocols http.Protocols
	protocols.SetHTTP1(true)
	return &http.Transport{
		Protocols:           &protocols,
		DialContext:         (&net.Dialer{Timeout: config.AttemptTimeout}).DialContext,
		TLSClientConfig:     trust.Clone(),
		TLSHandshakeTimeout: config.AttemptTimeout,
		DisableCompression:  true,
		IdleConnTimeout:     idleTimeout,
		// The rest is for the requests that skip the queue.
		MaxIdleConnsPerHost: min(config.MaxCalls, 1<<20) + 64,
	}
}

func isLoopback(host string) bool {
	address, err := netip.ParseAddr(host)
	return host == "localhost" || (err == nil && address.IsLoopback())
}

// failed makes calls prefer other nodes, until this one has served a call or a probe. A request that its caller has
// interrupted is no proof of silence.
func (n *node) failed(e *Error, interrupted bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.failures++
	n.probeAt = time.Now().Add(e.retryAfter + afterFailures.pause(n.failures))
	switch {
	case interrupted:
		n.health.CompareAndSwap(healthy, failing)
	case e.Status == 0:
		n.health.Store(silent)
	default:
		n.health.Store(failing)
	}
}

func (n *node) served() {
	if n.health.Load() == healthy {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.failures = 0
	n.health.Store(healthy)
}

// probeIfDue runs the probe in the background, if the node has failed and its pause is over.
func (n *node) probeIfDue(c *Client) {
	if n.health.Load() == healthy {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.probing || time.Now().Before(n.probeAt) {
		return
	}
	n.probing = true
	go func() {
		c.probe(c.life, n)
		n.mu.Lock()
		defer n.mu.Unlock()
		n.probing = false
	}()
}
