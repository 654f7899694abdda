package main

import (
	"context"
	"log/slog"
	"time"

	kv "akka.kv/client"
)

// A Leader works until its term ends. It puts the fence into each transaction that only the leader may make.
type Leader func(term context.Context, fence kv.Op)

// Campaign calls lead whenever this process has won the lock on the key, and returns when ctx ends.
func Campaign(ctx context.Context, client *kv.Client, key string, lead Leader) {
	for ctx.Err() == nil {
		if err := serveTerm(ctx, client, key, lead); err != nil && ctx.Err() == nil {
			slog.Warn("the election has failed", "error", err)
			pause(ctx, time.Second)
		}
	}
}

func serveTerm(ctx context.Context, client *kv.Client, key string, lead Leader) error {
	lock, err := client.Lock(ctx, key)
	if err != nil {
		return err
	}
	// The term ends with the lock, or with the program.
	term, end := context.WithCancel(lock.Context())
	defer end()
	defer context.AfterFunc(ctx, end)()

	slog.Info("leading", "token", lock.Token())
	lead(term, lock.Fence())
	slog.Info("stepping down")
	return lock.Unlock(ctx)
}
