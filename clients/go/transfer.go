package kv

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"slices"
	"sync"
	"time"
)

const (
	// smallBody is the size up to which a body is copied, and not lent.
	smallBody = 2 << 10
	// maxTrustedLength limits the memory that a Content-Length alone can claim.
	maxTrustedLength = 16 << 20
)

var (
	errSilence = errors.New("no answer in time")

	// Firewalls for web applications commonly refuse a request without User-Agent or Accept.
	userAgent, anyType = []string{"akka-kv-go"}, []string{"*/*"}
	// A proxy that compressed the events of a watch would hold them back.
	noEncoding = []string{"identity"}
	jsonType   = []string{"application/json"}
)

// A transfer is one HTTP request and its response. It ends when its timer fires, or when it is closed.
type transfer struct {
	node   *node
	life   context.Context
	ctx    context.Context
	cancel context.CancelCauseFunc
	timer  *time.Timer
	trace  httptrace.ClientTrace
	// connected says that bytes of the request may have left.
	connected bool
	upload    *loan
	body      io.ReadCloser
}

// startTransfer begins the timeout. The transfer ends with ctx or life, and must be closed.
func (c *Client) startTransfer(ctx, life context.Context, n *node, timeout time.Duration) *transfer {
	t := &transfer{node: n, life: c.life}
	t.ctx, t.cancel = endWith(ctx, life)
	t.timer = time.AfterFunc(timeout, func() { t.cancel(errSilence) })
	// The transport calls both in the caller's goroutine. It asks again for a write only if no byte was written.
	t.trace.GetConn = func(string) { t.connected = false }
	t.trace.GotConn = func(httptrace.GotConnInfo) { t.connected = true }
	return t
}

// roundTrip uses no http.Client, which would follow redirects.
func (t *transfer) roundTrip(r *request, ring string) (*http.Response, error) {
	target := t.node.url
	target.Path += r.path
	target.RawQuery = r.query
	req := http.Request{Method: r.method, URL: &target, Header: t.headerOf(r, ring)}
	if body := r.body; len(body) > 0 {
		if len(body) > smallBody {
			t.upload = new(loan)
		} else {
			body = bytes.Clone(body)
		}
		req.GetBody = func() (io.ReadCloser, error) { return t.upload.reader(body), nil }
		req.Body, req.ContentLength = t.upload.reader(body), int64(len(body))
	}
	response, err := t.node.transport.RoundTrip(req.WithContext(httptrace.WithClientTrace(t.ctx, &t.trace)))
	if err != nil {
		return nil, err
	}
	t.body = response.Body
	if encoding := response.Header.Get("Content-Encoding"); encoding != "" && encoding != "identity" {
		return nil, fmt.Errorf("a proxy has encoded the answer as %s, which was not asked for", encoding)
	}
	return response, nil
}

func (t *transfer) headerOf(r *request, ring string) http.Header {
	header := http.Header{"User-Agent": userAgent, "Accept": anyType, "Accept-Encoding": noEncoding}
	if t.node.authorization != nil {
		header["Authorization"] = t.node.authorization
	}
	if r.method == http.MethodPost {
		header["Content-Type"] = jsonType
	}
	for _, field := range [...][2]string{
		{"Kv-Ring", ring}, {"If-Match", r.ifMatch}, {"If-None-Match", r.ifNoneMatch}, {"Last-Event-Id", r.lastEventID},
	} {
		if field[1] != "" {
			header[field[0]] = []string{field[1]}
		}
	}
	return header
}

// readAll reads the body. Each part of it restarts the timeout, as far as the moment latest.
func (t *transfer) readAll(length int64, timeout time.Duration, latest time.Time) ([]byte, error) {
	if length == 0 {
		return []byte{}, nil
	}
	body := make([]byte, 0, min(max(length, 0), maxTrustedLength))
	for {
		if len(body) == cap(body) {
			body = slices.Grow(body, max(len(body), 4096))
		}
		n, err := t.body.Read(body[len(body):cap(body)])
		if body = body[:len(body)+n]; err == io.EOF {
			return body, nil
		} else if err != nil {
			return nil, err
		}
		if !latest.IsZero() {
			t.timer.Reset(min(timeout, time.Until(latest)))
		}
	}
}

// failure describes a transfer that has broken. The error has the kind that it has for a write.
func (t *transfer) failure(err error) *Error {
	cause := err
	if t.ctx.Err() != nil {
		// The cause of the caller's context may be anything, and must not be wrapped.
		err, cause = context.Cause(t.ctx), nil
	}
	if err == errSilence {
		// A balancer may have failed over, and then the idle connections are dead too.
		t.node.transport.CloseIdleConnections()
	}
	if t.connected {
		return newError(ErrOutcomeUnknown, cause, "the request to %s failed: %v", t.node.name, err)
	}
	e := newError(ErrUnavailable, cause, "%s cannot be reached: %v", t.node.name, err)
	if _, ok := errors.AsType[x509.UnknownAuthorityError](cause); ok {
		e.message += "; set Config.CAFile or KV_CA to the path of the ring's ca.pem"
	}
	return e
}

func (t *transfer) close() {
	t.timer.Stop()
	t.cancel(nil)
	if t.body != nil {
		t.body.Close()
	}
	t.upload.end()
	if t.life.Err() != nil {
		t.node.transport.CloseIdleConnections()
	}
}

// A loan lets the transport read the caller's bytes until the transfer ends. After an early answer, such as a refusal,
// the transport would otherwise go on reading them when the call has returned. A nil loan never ends.
type loan struct {
	mu    sync.Mutex
	ended bool
}

type loanReader struct {
	loan  *loan
	bytes *bytes.Reader
}

func (l *loan) reader(body []byte) io.ReadCloser {
	if l == nil {
		// Only for a type that it knows does the transport send the headers and the body in one packet.
		return io.NopCloser(bytes.NewReader(body))
	}
	return io.NopCloser(loanReader{l, bytes.NewReader(body)})
}

func (l *loan) end() {
	if l != nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.ended = true
	}
}

func (r loanReader) Read(p []byte) (int, error) {
	r.loan.mu.Lock()
	defer r.loan.mu.Unlock()
	if r.loan.ended {
		return 0, io.ErrClosedPipe
	}
	return r.bytes.Read(p)
}
