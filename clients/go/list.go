package kv

import (
	"context"
	"encoding/json"
	"errors"
	"iter"
	"net/http"
	"net/url"
)

// largePage is the most that a node allows by default. The first page is smaller, since a node reserves room for all
// that is asked.
const largePage = "1000"

// List returns the entries under a prefix, in the order of their keys' bytes. It fetches a page at a time, so the
// entries are not of one moment. An error is the last element. It takes [StartAfter] and [WithPageSize].
func (c *Client) List(ctx context.Context, prefix string, opts ...Option) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		err := c.list(ctx, prefix, "&values=1", opts, func(w wireEntry) bool { return yield(w.entry(), nil) })
		if err != nil {
			yield(Entry{}, err)
		}
	}
}

// Keys is like [Client.List], but does not fetch the values.
func (c *Client) Keys(ctx context.Context, prefix string, opts ...Option) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		if err := c.list(ctx, prefix, "", opts, func(w wireEntry) bool { return yield(w.Key, nil) }); err != nil {
			yield("", err)
		}
	}
}

func (c *Client) list(ctx context.Context, prefix, values string, opts options, yield func(wireEntry) bool) error {
	if err := opts.check("a listing", prefix, optAfter, optPageSize); err != nil {
		return err
	}
	pages := pager{client: c, method: http.MethodGet, prefix: prefix, after: opts.text(optAfter)}
	limit := opts.text(optPageSize)
	grows := limit == ""
	for !pages.done {
		page, err := pages.fetch(ctx, values+param("limit", limit))
		if grows && limit != "" && errors.Is(err, ErrRefused) {
			// The node may have a lower maximum.
			grows, limit = false, ""
			continue
		} else if err != nil {
			return err
		}
		for _, entry := range page.Entries {
			if e := interruption(ctx, c.life); e != nil {
				return e
			} else if !yield(entry) {
				return nil
			}
		}
		if grows {
			limit = largePage
		}
	}
	return nil
}

// A pager lists or deletes a prefix page by page, all in one ring.
type pager struct {
	client                *Client
	method, prefix, after string
	done                  bool
	preferred             *node
	ring                  context.Context
}

type page struct {
	Entries []wireEntry
	Deleted *int
	// Next is missing only on the last page. Any page may be empty.
	Next *string
}

// fetch advances only if it succeeds.
func (p *pager) fetch(ctx context.Context, params string) (page, error) {
	var result page
	r := request{method: p.method, path: "/v0/keys", preferred: p.preferred, ring: p.ring}
	r.query = "prefix=" + url.QueryEscape(p.prefix) + param("after", p.after) + params
	deletes := p.method == http.MethodDelete
	if deletes {
		// A node first lists the page, and then deletes it.
		r.effect, r.attemptTimeout = writes, 2*p.client.config.AttemptTimeout
	}
	r.accept = func(a *answer) error {
		result = page{}
		err := json.Unmarshal(a.body, &result)
		if err == nil && ((deletes && result.Deleted == nil) || (!deletes && result.Entries == nil)) {
			return errors.New("it is not a page")
		}
		return err
	}
	a, err := p.client.send(ctx, r)
	if err != nil {
		return page{}, err
	}

	p.ring, p.preferred = a.ring, nil
	// A node that has left a slow one out remembers that, whereas each other node would first wait for the slow one.
	if a.header.Get("Kv-Left-Out") != "" {
		p.preferred = a.node
	}
	if p.done = result.Next == nil; !p.done {
		p.after = *result.Next
	}
	return result, nil
}
