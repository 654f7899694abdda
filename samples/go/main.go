// Mailer pretends to send mail. All its instances work on one queue, and their leader adds a job each second.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"net/mail"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	kv "akka.kv/client"
)

const workers = 4

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	client, err := kv.New(kv.Config{})
	if err != nil {
		return err
	}
	defer client.Close()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	var settings Settings
	queue := NewQueue(client, "mail")
	var tasks sync.WaitGroup
	for range workers {
		tasks.Go(func() { queue.Work(ctx, send) })
	}
	tasks.Go(func() {
		Campaign(ctx, client, "mail/leader", func(term context.Context, fence kv.Op) {
			for pause(term, time.Second) {
				if err := schedule(term, queue, fence, settings.Get("to")); err != nil && term.Err() == nil {
					slog.Warn("scheduling has failed", "error", err)
				}
			}
		})
	})

	err = settings.Follow(ctx, client, "mail/config/", func() { slog.Info("configured", "to", settings.Get("to")) })
	stop()
	tasks.Wait()
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}

// schedule adds a job and counts it. The fence stops a former leader that does not yet know of its successor.
func schedule(ctx context.Context, queue *Queue, fence kv.Op, to string) error {
	if to == "" {
		return nil
	}
	return queue.Add(ctx, to, fence, kv.OpAdd("mail/scheduled", 1))
}

// send may run twice for a job, but counts it once.
func send(_ context.Context, job *Job) ([]kv.Op, error) {
	var to string
	if err := json.Unmarshal(job.Payload, &to); err != nil {
		return nil, err
	}
	if _, err := mail.ParseAddress(to); err != nil {
		return nil, fmt.Errorf("%q is not an address: %w", to, err)
	}
	slog.Info("sent", "to", to)
	return []kv.Op{kv.OpAdd("mail/sent", 1)}, nil
}

// pause reports false if ctx has ended.
func pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}
