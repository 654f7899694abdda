package kv

import "sync"

// lines lets a client's calls for one key take turns. Racing, n of them would need about n² requests. A key has a line
// only while calls are in it. A turn grants nothing: the ring still judges each write.
type lines[S any] struct {
	mu    sync.Mutex
	byKey map[string]*line[S]
}

type line[S any] struct {
	// turn admits one call at a time.
	turn gate
	// shared belongs to the call whose turn it is, and in the end to the last one that leaves.
	shared  S
	members int
}

func (ls *lines[S]) has(key string) bool {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	return ls.byKey[key] != nil
}

func (ls *lines[S]) join(key string) *line[S] {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if ls.byKey == nil {
		ls.byKey = map[string]*line[S]{}
	}
	if ls.byKey[key] == nil {
		ls.byKey[key] = &line[S]{turn: gate{limit: 1}}
	}
	ls.byKey[key].members++
	return ls.byKey[key]
}

func (ls *lines[S]) leave(key string) (wasLast bool) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if ls.byKey[key].members--; ls.byKey[key].members > 0 {
		return false
	}
	delete(ls.byKey, key)
	return true
}
