package kv

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"slices"
	"time"
)

// ErrIncomplete means that operations of a batch have failed. Each one's outcome is in its [Result.Err].
var ErrIncomplete = errors.New("kv: the batch is incomplete")

const (
	maxBatchOps = 256
	// maxBatchBytes is a quarter of the usual limit, since a node with little memory takes less.
	maxBatchBytes = 1 << 20
	// busyPause stands in for the Retry-After that an operation's 503 lacks.
	busyPause = time.Second
)

// Batch runs any number of gets, puts, deletes and adds in few requests. Each succeeds or fails alone, and only the
// operations of one key keep their order. It always returns a result for each operation, in order. If any has failed,
// it also returns [ErrIncomplete].
func (c *Client) Batch(ctx context.Context, ops ...Op) ([]Result, error) {
	items := make([]*batchItem, len(ops))
	results := make([]Result, len(ops))
	for i, op := range ops {
		results[i] = Result{Entry: Entry{Key: op.wire.Key}, Err: op.err}
		items[i] = &batchItem{op: op, result: &results[i], rule: retryRule{effect: op.effect()}, done: op.err != nil}
	}

	// At a ring that hangs, each further request would cost another timeout.
	inTime := true
	for chunk := range chunksOf(items, min(maxBatchBytes, c.config.MaxUploadBytes)) {
		inTime = inTime && c.sendChunk(ctx, chunk)
		for _, item := range chunk {
			if item.encoded = nil; !item.done {
				item.result.Err = item.rule.verdict(interruption(ctx, c.life))
			}
		}
	}
	return results, summarize(results, interruption(ctx, c.life))
}

// summarize does not wrap an operation's error, whose outcome would be mistaken for that of the whole batch.
func summarize(results []Result, stop *Error) error {
	first := slices.IndexFunc(results, func(r Result) bool { return r.Err != nil })
	if first < 0 {
		return nil
	}
	err := fmt.Errorf("%w: operation %d is the first that has failed: %v", ErrIncomplete, first, results[first].Err)
	if stop != nil {
		return errors.Join(err, stop.cause)
	}
	return err
}

// A batchItem is one operation, and what its attempts have brought so far.
type batchItem struct {
	op      Op
	encoded []byte
	rule    retryRule
	result  *Result
	// done says that the result is final without the rule's verdict.
	done bool
}

func (item *batchItem) settled() bool { return item.done || !item.rule.mayRepeat() }

// answered returns the error for which the operation is to be repeated after a pause, or nil.
func (item *batchItem) answered(n *node, w wireResult) *Error {
	if w.Status < 300 || w.Status == http.StatusNotFound {
		*item.result, item.done = item.op.resultOf(w), true
		return nil
	}
	e := errorOf(n, w.Status, w.Problem)
	// Other gets have filled the answer, and the next request is without them.
	if e.Code == "results-too-large" {
		return nil
	}
	if e.Op, e.Version = -1, max(e.Version, w.Version); w.Status == http.StatusServiceUnavailable {
		e.retryAfter = busyPause
	}
	if item.rule.failed(e); item.settled() {
		return nil
	}
	return e
}

// chunksOf cuts the items into requests, each of which may name a key only once. It takes the first operations of all
// keys, then the second ones, and so on.
func chunksOf(items []*batchItem, maxBytes int) iter.Seq[[]*batchItem] {
	var waves [][]*batchItem
	earlier := map[string]int{}
	for _, item := range slices.DeleteFunc(items, (*batchItem).settled) {
		wave := earlier[item.op.wire.Key]
		if earlier[item.op.wire.Key]++; wave == len(waves) {
			waves = append(waves, nil)
		}
		waves[wave] = append(waves[wave], item)
	}
	return func(yield func([]*batchItem) bool) {
		for _, wave := range waves {
			start, size := 0, 0
			for i, item := range wave {
				item.encoded = item.op.encode()
				if i > start && (i-start == maxBatchOps || size+len(item.encoded) > maxBytes) {
					if !yield(wave[start:i]) {
						return
					}
					start, size = i, 0
				}
				size += len(item.encoded) + len(",")
			}
			if !yield(wave[start:]) {
				return
			}
		}
	}
}

// sendChunk reports false if the call has ended without any operation being settled.
func (c *Client) sendChunk(ctx context.Context, chunk []*batchItem) bool {
	call := c.newCall(ctx, &request{})
	pending := slices.Clone(chunk)
	for len(pending) > 0 && attemptBatch(&call, pending) {
		pending = slices.DeleteFunc(pending, (*batchItem).settled)
	}
	return len(pending) < len(chunk)
}

// attemptBatch reports false if no attempt could be made.
func attemptBatch(call *call, items []*batchItem) bool {
	ops, encoded := make([]Op, len(items)), make([][]byte, len(items))
	for i, item := range items {
		ops[i], encoded[i] = item.op, item.encoded
	}
	var answers []wireResult
	r := operationsRequest("/v0/batch", ops, encoded, &answers)
	a, e := call.attempt(&r)
	switch {
	case e == nil && a == nil:
		return false
	case e == nil:
		var repeated *Error
		for i, item := range items {
			if e := item.answered(a.node, answers[i]); e != nil {
				repeated = e
			} else if item.settled() {
				call.deadline = call.client.newDeadline()
			}
		}
		if repeated != nil {
			call.schedule.failed(a.node, repeated, Forever)
		}
	// A node refuses a whole request for one invalid or forbidden operation. The others are then sent without it.
	case e.kind == ErrRefused && e.Op >= 0 && e.Op < len(items):
		culprit := items[e.Op]
		e.Op = -1
		culprit.rule.failed(e)
	default:
		for _, item := range items {
			item.rule.failed(e)
		}
	}
	return true
}
