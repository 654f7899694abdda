package main

import (
	"context"
	"log/slog"
	"maps"
	"strings"
	"sync"

	kv "akka.kv/client"
)

// Settings is a copy of the entries under a prefix. During an outage it keeps the last complete one.
type Settings struct {
	mu     sync.Mutex
	values map[string]string
}

// Get returns "" for a setting that is absent, or not loaded yet.
func (s *Settings) Get(name string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.values[name]
}

// Follow keeps the copy current until ctx ends or the watch fails, and calls changed after each change.
func (s *Settings) Follow(ctx context.Context, client *kv.Client, prefix string, changed func()) error {
	next, complete := map[string]string{}, false
	for event, err := range client.Watch(ctx, prefix) {
		if err != nil {
			return err
		}
		switch name := strings.TrimPrefix(event.Key, prefix); event.Type {
		case kv.EventReset:
			clear(next)
			complete = false
		case kv.EventPut:
			next[name] = string(event.Value)
		case kv.EventDelete:
			delete(next, name)
		case kv.EventSynced:
			complete = true
		case kv.EventDisconnected:
			slog.Warn("the settings may be stale", "error", event.Err)
		}
		if complete && s.replace(next) {
			changed()
		}
	}
	return nil
}

// replace reports whether the values differ from the present ones.
func (s *Settings) replace(values map[string]string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if maps.Equal(s.values, values) {
		return false
	}
	s.values = maps.Clone(values)
	return true
}
