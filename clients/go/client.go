package kv

import (
	"context"
	"math/rand/v2"
	"sync/atomic"
)

// A Client talks to the nodes of one ring. It is safe for concurrent use, and meant to be shared by the whole process.
type Client struct {
	config Config
	nodes  []*node
	// rotation chooses the first node of each call.
	rotation atomic.Uint32

	// life ends with the cause ErrClosed.
	life context.Context
	end  context.CancelCauseFunc

	ring        ringIdentity
	ringCheck   ringCheck
	updateLines lines[sighting]
	lockLines   lines[lockStanding]
}

// New returns a client, which connects when it is first used. It fails only if the configuration is invalid.
func New(config Config) (*Client, error) {
	config, err := config.withDefaults()
	if err != nil {
		return nil, err
	}
	urls, err := parseURLs(config.URLs)
	if err != nil {
		return nil, err
	}
	trust, err := loadTrust(config.CAFile)
	if err != nil {
		return nil, err
	}

	c := &Client{config: config}
	c.life, c.end = context.WithCancelCause(context.Background())
	for _, u := range urls {
		c.nodes = append(c.nodes, newNode(u, config, trust))
	}
	c.rotation.Store(rand.Uint32())
	c.ring.init(c)
	c.ringCheck.passed.Store(len(urls) == 1)
	return c, nil
}

// Close ends all calls, watches and locks with [ErrClosed], and closes the connections. A lock's key stays taken until
// you call [Lock.Unlock], or until it expires. Close always returns nil.
func (c *Client) Close() error {
	c.end(ErrClosed)
	for _, n := range c.nodes {
		n.transport.CloseIdleConnections()
	}
	return nil
}
