// The driver of the Go client: docs/use/client-contract.md describes its protocol.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"os"
	"strconv"
	"sync"
	"time"

	kv "akka.kv/client"
)

// A request is a line of the input, or one of its operations. Each op has only some of the fields.
type request struct {
	ID                             int64
	Op, Client, Key, Prefix, Value string
	By                             int64
	IfVersion                      kv.Version
	IfExists                       *bool
	Operations                     []request

	URLs                                            []string
	TimeoutMs, AttemptTimeoutMs, WatchIdleTimeoutMs milliseconds
	MaxUploadBytes                                  int
	FollowNewRing                                   bool

	Wait                                   bool
	TTLMs, RenewIntervalMs, SafetyMarginMs milliseconds
}

type milliseconds int64

func (ms milliseconds) duration() time.Duration { return time.Duration(ms) * time.Millisecond }

type object = map[string]any

var (
	output   sync.Mutex
	sessions sync.Map
)

func main() {
	for input := json.NewDecoder(os.Stdin); ; {
		var r request
		if err := input.Decode(&r); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		s, _ := sessions.LoadOrStore(r.Client, &session{name: r.Client})
		go func() {
			answer := answerOf(s.(*session).serve(context.Background(), r))
			answer["id"] = r.ID
			write(answer)
		}()
	}
}

func write(line object) {
	output.Lock()
	defer output.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(line); err != nil {
		log.Fatal(err)
	}
}

func answerOf(value any, err error) object {
	outcome := "crashed"
	switch {
	case err == nil:
		return object{"outcome": "ok", "value": value}
	case errors.Is(err, kv.ErrConflict):
		outcome = "conflict"
	case errors.Is(err, kv.ErrRefused):
		outcome = "refused"
	case errors.Is(err, kv.ErrUnavailable):
		outcome = "unavailable"
	case errors.Is(err, kv.ErrOutcomeUnknown):
		outcome = "unknown"
	}
	return object{"outcome": outcome, "error": err.Error()}
}

// A session is one client.
type session struct {
	name   string
	client *kv.Client

	mu      sync.Mutex
	held    *kv.Lock
	unwatch func()
}

func (s *session) serve(ctx context.Context, r request) (any, error) {
	switch r.Op {
	case "open":
		return nil, s.open(r)
	case "close":
		sessions.Delete(s.name)
		return nil, s.client.Close()
	case "get":
		entry, err := s.client.Get(ctx, r.Key)
		if errors.Is(err, kv.ErrNotFound) {
			return nil, nil
		}
		return string(entry.Value), err
	case "put":
		_, err := s.client.Put(ctx, r.Key, []byte(r.Value), r.condition()...)
		return nil, err
	case "delete":
		return nil, s.client.Delete(ctx, r.Key, r.condition()...)
	case "add":
		sum, err := s.client.Add(ctx, r.Key, r.By)
		return strconv.FormatInt(sum, 10), err
	case "update":
		appendValue := func(e kv.Entry) ([]byte, error) { return append(e.Value, r.Value...), nil }
		_, err := s.client.Update(ctx, r.Key, appendValue)
		return nil, err
	case "list":
		return s.list(ctx, r)
	case "deletePrefix":
		_, err := s.client.DeletePrefix(ctx, r.Prefix)
		return nil, err
	case "transact":
		return s.transact(ctx, r)
	case "batch":
		return s.batch(ctx, r), nil
	case "lock":
		return s.lock(ctx, r)
	case "unlock":
		return nil, s.unlock(ctx)
	case "watch":
		s.watch(ctx, r)
		return nil, nil
	case "unwatch":
		s.unwatch()
		return nil, nil
	}
	return nil, fmt.Errorf("the driver has no op %q", r.Op)
}

func (s *session) open(r request) (err error) {
	s.client, err = kv.New(kv.Config{
		URLs:             r.URLs,
		Timeout:          r.TimeoutMs.duration(),
		AttemptTimeout:   r.AttemptTimeoutMs.duration(),
		WatchIdleTimeout: r.WatchIdleTimeoutMs.duration(),
		MaxUploadBytes:   r.MaxUploadBytes,
		FollowNewRing:    r.FollowNewRing,
		Logger:           slog.New(slog.DiscardHandler),
	})
	return err
}

func (s *session) list(ctx context.Context, r request) ([]string, error) {
	values := []string{}
	for entry, err := range s.client.List(ctx, r.Prefix) {
		if err != nil {
			return nil, err
		}
		values = append(values, string(entry.Value))
	}
	return values, nil
}

func (s *session) transact(ctx context.Context, r request) (values []any, err error) {
	results, err := s.client.Transact(ctx, r.ops()...)
	for i, result := range results {
		values = append(values, r.Operations[i].valueOf(result))
	}
	return values, err
}

func (s *session) batch(ctx context.Context, r request) (answers []object) {
	results, _ := s.client.Batch(ctx, r.ops()...) // Each result has its own error.
	for i, result := range results {
		answers = append(answers, answerOf(r.Operations[i].valueOf(result), result.Err))
	}
	return answers
}

func (s *session) lock(ctx context.Context, r request) (any, error) {
	opts := []kv.Option{kv.WithTTL(r.TTLMs.duration())}
	if r.RenewIntervalMs > 0 {
		opts = append(opts, kv.WithRenewInterval(r.RenewIntervalMs.duration()))
	}
	if r.SafetyMarginMs > 0 {
		opts = append(opts, kv.WithSafetyMargin(r.SafetyMarginMs.duration()))
	}
	acquire := s.client.TryLock
	if r.Wait {
		acquire = s.client.Lock
	}
	lock, err := acquire(ctx, r.Key, opts...)
	if errors.Is(err, kv.ErrLocked) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.held = lock
	context.AfterFunc(lock.Context(), func() { s.report(object{"event": "lost"}) })
	return strconv.FormatUint(lock.Token(), 10), nil
}

func (s *session) unlock(ctx context.Context) error {
	s.mu.Lock()
	lock := s.held
	s.mu.Unlock()
	return lock.Unlock(ctx)
}

func (s *session) watch(ctx context.Context, r request) {
	ctx, cancel := context.WithCancel(ctx)
	var watching sync.WaitGroup
	s.unwatch = func() {
		cancel()
		watching.Wait()
	}
	watching.Go(func() {
		for event, err := range s.client.Watch(ctx, r.Prefix) {
			if err == nil && event.Type != kv.EventDisconnected {
				s.report(lineOf(event))
			} else if err != nil && !errors.Is(err, context.Canceled) && !errors.Is(err, kv.ErrClosed) {
				s.report(object{"event": "failed", "error": err.Error()})
			}
		}
	})
}

func lineOf(event kv.Event) object {
	line := object{"event": event.Type, "key": event.Key, "value": string(event.Value), "expired": event.Expired}
	if !event.At.IsZero() {
		line["at"] = event.At.UnixMilli()
	}
	return line
}

func (s *session) report(event object) {
	event["client"] = s.name
	write(event)
}

func (r request) condition() []kv.Option {
	switch {
	case r.IfVersion != 0:
		return []kv.Option{kv.IfVersion(r.IfVersion)}
	case r.IfExists == nil:
		return nil
	case *r.IfExists:
		return []kv.Option{kv.IfExists()}
	}
	return []kv.Option{kv.IfAbsent()}
}

func (r request) ops() (ops []kv.Op) {
	for _, o := range r.Operations {
		ops = append(ops, map[string]kv.Op{
			"get":    kv.OpGet(o.Key, o.condition()...),
			"put":    kv.OpPut(o.Key, []byte(o.Value), o.condition()...),
			"delete": kv.OpDelete(o.Key, o.condition()...),
			"add":    kv.OpAdd(o.Key, o.By),
		}[o.Op])
	}
	return ops
}

func (r request) valueOf(result kv.Result) any {
	switch {
	case r.Op == "add":
		return strconv.FormatInt(result.Counter, 10)
	case r.Op == "get" && result.Exists():
		return string(result.Value)
	}
	return nil
}
