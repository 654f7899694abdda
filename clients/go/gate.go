package kv

import (
	"container/list"
	"context"
	"sync"
	"time"
)

// A gate is a semaphore with weights, which admits waiters in order of arrival. A weight above the limit goes alone.
type gate struct {
	limit int

	mu      sync.Mutex
	load    int
	waiters list.List
	// servedAt is when a call last left with success while others were waiting.
	servedAt time.Time
}

type waiter struct {
	weight   int
	since    time.Time
	admitted bool
	wake     chan struct{}
}

// enter waits for room, and reports whether it got some before the deadline and the end of both contexts. It moves the
// deadline by the time in which the calls ahead have succeeded: a queue that advances is long, but not stuck.
func (g *gate) enter(ctx, life context.Context, weight int, deadline *time.Time) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.waiters.Len() == 0 && g.fits(weight) {
		g.load += weight
		return true
	}

	w := &waiter{weight: weight, since: time.Now(), wake: make(chan struct{})}
	place := g.waiters.PushBack(w)
	patience := deadline.Sub(w.since)
	for !w.admitted && time.Now().Before(*deadline) && ctx.Err() == nil && life.Err() == nil {
		g.mu.Unlock()
		select {
		case <-w.wake:
		case <-ctx.Done():
		case <-life.Done():
		case <-time.After(time.Until(*deadline)):
		}
		g.mu.Lock()
		if g.servedAt.After(w.since) {
			*deadline = g.servedAt.Add(patience)
		}
	}
	if !w.admitted {
		g.waiters.Remove(place)
		g.admitWaiters()
	}
	return w.admitted
}

func (g *gate) leave(weight int, served bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if served && g.waiters.Len() > 0 {
		g.servedAt = time.Now()
	}
	g.load -= weight
	g.admitWaiters()
}

// leaveToNewest is like leave, but lets the last waiter go first.
func (g *gate) leaveToNewest(weight int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if newest := g.waiters.Back(); newest != nil {
		g.waiters.MoveToFront(newest)
	}
	g.load -= weight
	g.admitWaiters()
}

// liftDeadlines lets waiters stay until their contexts end, as long as no call leaves as served.
func (g *gate) liftDeadlines() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.servedAt = time.Now().AddDate(100, 0, 0)
}

// longestWait returns 0 if nobody waits.
func (g *gate) longestWait() time.Duration {
	g.mu.Lock()
	defer g.mu.Unlock()
	if oldest := g.waiters.Front(); oldest != nil {
		return time.Since(oldest.Value.(*waiter).since)
	}
	return 0
}

func (g *gate) fits(weight int) bool { return g.load == 0 || weight <= g.limit-g.load }

func (g *gate) admitWaiters() {
	for g.waiters.Len() > 0 && g.fits(g.waiters.Front().Value.(*waiter).weight) {
		w := g.waiters.Remove(g.waiters.Front()).(*waiter)
		g.load += w.weight
		w.admitted = true
		close(w.wake)
	}
}
