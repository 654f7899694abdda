package kv

import (
	"bytes"
	"context"
	"errors"
	"time"
)

const (
	// noteInterval is how long a contender waits before it gets in line, and how often it then renews its note.
	noteInterval = time.Second
	// noteTTL is what a contender that dies while it is next in line costs the others.
	noteTTL    = 5 * time.Second
	noteSuffix = "~next-in-line"
	noteInfix  = " waits since "
)

// A lockNote is a place among the clients that wait for a lock. A contender that is passed over writes it beside the
// lock's key, in the format of all clients, and the others give way. The note grants nothing, so a race for it, or its
// loss, costs only time.
type lockNote struct {
	client    *Client
	key, name string
	// since is the first version that the contender saw. Versions follow ring time, so the lowest has waited longest.
	since Version
	// ahead is the value of the last holder or note that it saw. Each turn has a value of its own.
	ahead      []byte
	passedOver int
	writeAt    time.Time
	written    Version
}

func newLockNote(c *Client, lockKey, owner string) *lockNote {
	name := owner + " " + randomHex(8)
	return &lockNote{client: c, key: lockKey + noteSuffix, name: name, writeAt: time.Now().Add(noteInterval)}
}

// deserved is false for a contender that stands by for a lasting holder.
func (n *lockNote) deserved() bool { return n.passedOver >= 2 }

// saw takes the entry of a holder, or of the next in line.
func (n *lockNote) saw(ahead Entry) {
	if n.since == 0 {
		n.since = ahead.Version
	} else if !bytes.Equal(ahead.Value, n.ahead) {
		n.passedOver++
	}
	n.ahead = ahead.Value
}

func (n *lockNote) mustGiveWay(ctx context.Context) (bool, error) {
	note, err := n.read(ctx)
	if err != nil || waitsSince(note) == 0 || n.owns(note) {
		return false, err
	}
	n.saw(note)
	return true, nil
}

// keep writes the note if that is due, and nobody has waited longer.
func (n *lockNote) keep(ctx context.Context) error {
	if !n.deserved() || time.Now().Before(n.writeAt) {
		return nil
	}
	n.writeAt = time.Now().Add(noteInterval / 2)
	note, err := n.read(ctx)
	if err != nil || (note.Exists() && !n.owns(note) && waitsSince(note) <= n.since) {
		return err
	}
	// Without a condition, which a distant contender would never meet while near ones take turns.
	a, err := n.client.send(ctx, putRequest(n.key, []byte(n.name+noteInfix+n.since.String()), WithTTL(noteTTL)))
	if err == nil {
		n.written = a.version()
	}
	return err
}

// withdraw deletes the note, unless another has replaced it.
func (n *lockNote) withdraw(ctx context.Context) error {
	if n == nil || n.written == 0 {
		return nil
	}
	r := deleteRequest(n.key, IfVersion(n.written))
	r.policy = policy{deadline: time.Now().Add(lockGrace), skipsQueue: true, outlivesClient: true}
	_, err := n.client.send(context.WithoutCancel(ctx), r)
	return err
}

func (n *lockNote) owns(note Entry) bool { return bytes.HasPrefix(note.Value, []byte(n.name)) }

func (n *lockNote) read(ctx context.Context) (Entry, error) {
	note, err := n.client.lookUp(ctx, n.key, getRequest(n.key))
	// The note's key may be too long. Any other refusal meets the claim as well.
	if errors.Is(err, ErrRefused) {
		return Entry{}, nil
	}
	// An earlier waiter may have given up before the answer to its write.
	if n.owns(note) {
		n.written = note.Version
	}
	return note, err
}

// waitsSince returns 0 for an entry that is no note, and so is neither obeyed nor overwritten.
func waitsSince(note Entry) Version {
	at := bytes.LastIndex(note.Value, []byte(noteInfix))
	if at < 0 || note.ExpiresAt.IsZero() {
		return 0
	}
	since, _ := parseVersion(string(note.Value[at+len(noteInfix):]))
	return since
}
