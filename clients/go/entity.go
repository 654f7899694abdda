package kv

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"time"
)

// Get returns the key's entry, or [ErrNotFound].
func (c *Client) Get(ctx context.Context, key string) (Entry, error) {
	if err := options(nil).check("Get", key); err != nil {
		return Entry{}, err
	}
	a, err := c.send(ctx, getRequest(key))
	if err != nil {
		return Entry{}, err
	}
	return a.entry(key, a.body), nil
}

// Put replaces the key's value and its expiry, and returns the new version. It takes [WithTTL], and one of
// [IfVersion], [IfExists] and [IfAbsent]. You may reuse the slice once Put has returned.
func (c *Client) Put(ctx context.Context, key string, value []byte, opts ...Option) (Version, error) {
	if err := options(opts).check("Put", key, optTTL, optIfVersion, optIfExists, optIfAbsent); err != nil {
		return 0, err
	}
	return versionOf(c.send(ctx, putRequest(key, value, opts...)))
}

// Delete removes the key's value. It takes one of [IfVersion], [IfExists] and [IfAbsent]. Without a condition, it also
// succeeds if the key has no value.
func (c *Client) Delete(ctx context.Context, key string, opts ...Option) error {
	if err := options(opts).check("Delete", key, optIfVersion, optIfExists, optIfAbsent); err != nil {
		return err
	}
	_, err := c.send(ctx, deleteRequest(key, opts...))
	return err
}

// Expire sets the time to live of the key's value, and returns the new version, or [ErrNotFound]. [Forever] removes
// the expiry. It takes [IfVersion].
func (c *Client) Expire(ctx context.Context, key string, ttl time.Duration, opts ...Option) (Version, error) {
	expiry := options{WithTTL(ttl)}
	err := cmp.Or(expiry.check("Expire", key, optTTL), options(opts).check("Expire", key, optIfVersion))
	if err != nil {
		return 0, err
	}
	return versionOf(c.send(ctx, writeRequest(http.MethodPatch, key, append(expiry, opts...), hasVersion)))
}

// Add adds to a counter, which is decimal text and begins at 0, and returns the sum. It takes [WithMin], [WithMax],
// and [WithTTL], which applies only to a new counter.
func (c *Client) Add(ctx context.Context, key string, delta int64, opts ...Option) (int64, error) {
	if err := options(opts).check("Add", key, optTTL, optMin, optMax); err != nil {
		return 0, err
	}
	var sum int64
	r := writeRequest(http.MethodPatch, key, opts, func(a *answer) (err error) {
		sum, err = parseCounter(a.body)
		return err
	})
	if bounds := param("min", options(opts).text(optMin)) + param("max", options(opts).text(optMax)); bounds != "" {
		r.query += "&by=" + strconv.FormatInt(delta, 10) + bounds
	} else {
		r.query += "&add=" + strconv.FormatInt(delta, 10)
	}
	if _, err := c.send(ctx, r); err != nil {
		return 0, err
	}
	return sum, nil
}

// lookUp sends a read of the key. A key without a value is no error here.
func (c *Client) lookUp(ctx context.Context, key string, r request) (Entry, error) {
	a, err := c.send(ctx, r)
	if errors.Is(err, ErrNotFound) {
		return Entry{Key: key}, nil
	} else if err != nil {
		return Entry{}, err
	}
	return a.entry(key, a.body), nil
}

func getRequest(key string) request {
	return request{method: http.MethodGet, path: "/v0/entity", query: "id=" + url.QueryEscape(key), accept: hasVersion}
}

func putRequest(key string, value []byte, opts ...Option) request {
	r := writeRequest(http.MethodPut, key, opts, hasVersion)
	r.body = value
	return r
}

func deleteRequest(key string, opts ...Option) request {
	return writeRequest(http.MethodDelete, key, opts, func(a *answer) error {
		if a.status != http.StatusAccepted {
			return errors.New("the status is " + strconv.Itoa(a.status))
		}
		return nil
	})
}

func writeRequest(method, key string, opts options, accept func(*answer) error) request {
	r := request{method: method, path: "/v0/entity", accept: accept}
	r.query = "id=" + url.QueryEscape(key) + param("ttl", opts.ttl())
	r.ifMatch, r.ifNoneMatch = opts.condition()
	if r.effect = effectOfWrite(r.ifMatch); r.effect == writesOnce {
		r.ifMatch = `"` + r.ifMatch + `"`
	}
	if method == http.MethodPatch || r.ifMatch != "" || r.ifNoneMatch != "" {
		r.contendedKey = key
	}
	return r
}

func hasVersion(a *answer) error {
	if a.version() == 0 {
		return errors.New("it has no version")
	}
	return nil
}

func versionOf(a *answer, err error) (Version, error) {
	if err != nil {
		return 0, err
	}
	return a.version(), nil
}

func parseCounter(text []byte) (int64, error) {
	counter, err := strconv.ParseInt(string(bytes.TrimSpace(text)), 10, 64)
	if err != nil {
		return 0, errors.New("it is not a number")
	}
	return counter, nil
}
