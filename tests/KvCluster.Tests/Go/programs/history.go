// History reads and writes two keys, and records each call for the checker of linearizability.
//
// It repeats each line of its input once every worker has had further writes acknowledged, and ends with its input.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"sync"
	"sync/atomic"
	"time"

	kv "akka.kv/client"
)

const writesPerStep = 40

var (
	epoch    = time.Now()
	finished atomic.Bool
)

type call struct {
	Client, Status     int `json:",omitzero"`
	Kind, Key, Outcome string
	Value              string     `json:",omitzero"`
	IfVersion, Version kv.Version `json:",omitzero"`
	Start, End         int64
}

type worker struct {
	calls  []call
	writes atomic.Int64
}

func ticks() int64 { return time.Since(epoch).Nanoseconds() / 100 }

func (w *worker) record(c call, run func(*call) error) call {
	c.Start = ticks()
	err := run(&c)
	c.End = ticks()
	switch e, _ := errors.AsType[*kv.Error](err); {
	case err == nil, errors.Is(err, kv.ErrNotFound):
		c.Outcome = "Acknowledged"
	case errors.Is(err, kv.ErrConflict):
		c.Outcome, c.Status, c.Version = "Refused", e.Status, e.Version
	case errors.Is(err, kv.ErrNotApplied):
		c.Outcome = "Refused"
	case errors.Is(err, kv.ErrOutcomeUnknown):
		c.Outcome = "Unknown"
	default:
		log.Fatalf("an error without an outcome: %v", err)
	}
	if c.Kind != "Get" && c.Outcome == "Acknowledged" {
		w.writes.Add(1)
	}
	w.calls = append(w.calls, c)
	return c
}

func (w *worker) work(ctx context.Context, client *kv.Client, number int) {
	for turn := 0; !finished.Load(); turn++ {
		key := fmt.Sprintf("register/%d", turn%2)
		seen := w.record(call{Client: number, Kind: "Get", Key: key}, func(c *call) error {
			entry, err := client.Get(ctx, key)
			c.Value, c.Version = string(entry.Value), entry.Version
			return err
		})
		if turn%7 == 6 {
			w.record(call{Client: number, Kind: "Delete", Key: key}, func(*call) error {
				return client.Delete(ctx, key)
			})
			continue
		}

		put := call{Client: number, Kind: "Put", Key: key, Value: fmt.Sprintf("%d-%d", number, turn)}
		var condition []kv.Option
		if seen.Version != 0 && turn%3 > 0 {
			put.IfVersion, condition = seen.Version, []kv.Option{kv.IfVersion(seen.Version)}
		}
		w.record(put, func(c *call) (err error) {
			c.Version, err = client.Put(ctx, key, []byte(c.Value), condition...)
			return err
		})
	}
}

func followInput(workers []worker) {
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		goals := make([]int64, len(workers))
		for i := range workers {
			goals[i] = workers[i].writes.Load() + writesPerStep
		}
		for i, goal := range goals {
			for workers[i].writes.Load() < goal {
				time.Sleep(20 * time.Millisecond)
			}
		}
		fmt.Println(input.Text())
	}
}

func main() {
	client, err := kv.New(kv.Config{})
	if err != nil {
		log.Fatal(err)
	}
	workers := make([]worker, 4)
	var running sync.WaitGroup
	for i := range workers {
		running.Go(func() { workers[i].work(context.Background(), client, i) })
	}
	followInput(workers)
	finished.Store(true)
	running.Wait()

	var calls []call
	for i := range workers {
		calls = append(calls, workers[i].calls...)
	}
	history, err := json.Marshal(calls)
	if err == nil {
		err = os.WriteFile("history.json", history, 0o644)
	}
	if err != nil {
		log.Fatal(err)
	}
}
