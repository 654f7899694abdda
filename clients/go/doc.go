// Package kv is the client of Akka.Kv, a replicated key-value store.
//
// Create one [Client] with [New], give it several nodes of one ring, and share it among all goroutines:
//
//	client, err := kv.New(kv.Config{URLs: []string{"http://kv-1:8080", "http://kv-2:8080", "http://kv-3:8080"}})
//	if err != nil {
//		return err
//	}
//	defer client.Close()
//
//	_, err = client.Put(ctx, "greeting", []byte("hello"), kv.WithTTL(time.Hour))
//
// # Retries
//
// The client moves on to another node when one fails or hangs. It repeats a write only if that write was certainly not
// applied, or if its condition is [IfVersion]. So a write that fails matches either [ErrNotApplied] or
// [ErrOutcomeUnknown]. Repeat it yourself only after the first.
//
// # Contexts
//
// A call ends when its context does, and at the latest after [Config.Timeout]. If the context has ended it, the error
// also matches the context's own. That says nothing about a write, which may have been sent already.
package kv
