package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math"
	mathrand "math/rand/v2"
	"slices"
	"strings"
	"time"

	kv "akka.kv/client"
)

const (
	claimTime   = 30 * time.Second
	maxPause    = 10 * time.Minute // between two attempts
	maxAttempts = 5
	maxJobSize  = 65_536 // bytes
	choice      = 100    // the due jobs among which a worker picks
)

// A Queue is that of docs/use/queue.md, which explains its steps and what it guarantees.
type Queue struct {
	client       *kv.Client
	jobs, failed string
}

// A Job is the value of a key under the queue's prefix.
type Job struct {
	Payload  json.RawMessage `json:"payload"`
	Attempts int             `json:"attempts"`
	// Wait is the seconds for which workers must leave this version alone.
	Wait  float64 `json:"wait"`
	Error string  `json:"error,omitzero"`

	id jobID
}

type jobID struct {
	key     string
	version kv.Version
}

// A Handler does a job's work. The writes that it returns apply exactly once, with the job's deletion.
type Handler func(ctx context.Context, job *Job) ([]kv.Op, error)

// NewQueue returns the queue whose keys begin with the name.
func NewQueue(client *kv.Client, name string) *Queue {
	return &Queue{client: client, jobs: name + "/jobs/", failed: name + "/failed/"}
}

// Add stores a job whose payload is JSON, in one transaction with any further operations.
func (q *Queue) Add(ctx context.Context, payload any, with ...kv.Op) error {
	value, err := json.Marshal(map[string]any{"payload": payload, "attempts": 0, "wait": 0})
	if err != nil {
		return err
	}
	if len(value) > maxJobSize {
		return fmt.Errorf("the job has %d bytes, and the limit is %d", len(value), maxJobSize)
	}
	key := fmt.Sprintf("%s%d-%s", q.jobs, time.Now().UnixNano(), rand.Text())
	if len(with) > 0 {
		_, err = q.client.Transact(ctx, append([]kv.Op{kv.OpPut(key, value)}, with...)...)
	} else {
		_, err = q.client.Put(ctx, key, value)
	}
	return err
}

// Work handles one job after another. When ctx ends, it finishes the present job and returns.
func (q *Queue) Work(ctx context.Context, handle Handler) {
	firstSeen := map[jobID]time.Time{}
	for ctx.Err() == nil {
		due, err := q.findDue(ctx, firstSeen)
		if err == nil && len(due) == 0 {
			pause(ctx, time.Second/2)
		} else if err == nil {
			err = q.attemptAll(ctx, due, handle)
		}
		// After a conflict, another worker was faster, so list again.
		if err != nil && !errors.Is(err, kv.ErrConflict) && ctx.Err() == nil {
			slog.Warn("a request has failed", "queue", q.jobs, "error", err)
			pause(ctx, time.Second)
		}
	}
}

// Claim fails with [kv.ErrConflict] if the job has changed. A handler that may take longer than claimTime calls it
// between its steps.
func (q *Queue) Claim(ctx context.Context, job *Job) error {
	// The time is random: if one job kills the process, the jobs that ran beside it should not meet it again.
	return q.hold(ctx, job, claimTime+mathrand.N(claimTime))
}

// hold keeps all workers away from the job for this long.
func (q *Queue) hold(ctx context.Context, job *Job, d time.Duration) error {
	job.Wait = d.Seconds()
	value, err := json.Marshal(job)
	if err != nil {
		return err
	}
	version, err := q.client.Put(ctx, job.id.key, value, kv.IfVersion(job.id.version))
	if err == nil {
		job.id.version = version
	}
	return err
}

// findDue also updates firstSeen, which has the time at which this worker first saw each version.
func (q *Queue) findDue(ctx context.Context, firstSeen map[jobID]time.Time) ([]*Job, error) {
	var due []*Job
	listed := map[jobID]bool{}
	// The page has room for the claimed jobs.
	for entry, err := range q.client.List(ctx, q.jobs, kv.WithPageSize(choice+25)) {
		if err != nil {
			return nil, err
		}
		job := parseJob(entry)
		listed[job.id] = true
		if firstSeen[job.id].IsZero() {
			firstSeen[job.id] = time.Now()
		}
		if time.Since(firstSeen[job.id]).Seconds() >= job.Wait {
			due = append(due, job)
		}
		if len(due) == choice {
			break
		}
	}
	maps.DeleteFunc(firstSeen, func(id jobID, _ time.Time) bool { return !listed[id] })
	return due, nil
}

// attemptAll starts at a random job, since workers that all began at the first would only race.
func (q *Queue) attemptAll(ctx context.Context, due []*Job, handle Handler) error {
	start := mathrand.N(len(due))
	for _, job := range slices.Concat(due[start:], due[:start]) {
		if ctx.Err() != nil {
			break
		}
		if err := q.attempt(context.WithoutCancel(ctx), job, handle); err != nil {
			return err
		}
	}
	return nil
}

func (q *Queue) attempt(ctx context.Context, job *Job, handle Handler) error {
	job.Attempts++
	if err := q.Claim(ctx, job); err != nil {
		return err
	}
	if job.Attempts > maxAttempts {
		handle = q.copyToFailed
	}
	writes, err := handle(ctx, job)
	if err == nil {
		err = q.finish(ctx, job, writes)
	}
	if err == nil {
		return nil
	}

	slog.Warn("an attempt has failed", "job", job.id.key, "attempt", job.Attempts, "error", err)
	job.Error = fmt.Sprintf("%.200s", err)
	seconds := min(math.Exp2(float64(job.Attempts)), maxPause.Seconds())
	return q.hold(ctx, job, time.Duration(seconds)*time.Second)
}

func (q *Queue) finish(ctx context.Context, job *Job, writes []kv.Op) error {
	unchanged := kv.IfVersion(job.id.version)
	if len(writes) == 0 {
		return q.client.Delete(ctx, job.id.key, unchanged)
	}
	_, err := q.client.Transact(ctx, append([]kv.Op{kv.OpDelete(job.id.key, unchanged)}, writes...)...)
	return err
}

func (q *Queue) copyToFailed(ctx context.Context, job *Job) ([]kv.Op, error) {
	value, err := json.Marshal(map[string]any{"payload": job.Payload, "error": job.Error})
	if err == nil {
		_, err = q.client.Put(ctx, q.failed+strings.TrimPrefix(job.id.key, q.jobs), value)
	}
	return nil, err
}

// parseJob leaves a malformed job no attempt, so it goes straight to failed/.
func parseJob(entry kv.Entry) *Job {
	id := jobID{entry.Key, entry.Version}
	job := &Job{Attempts: -1, Wait: -1, id: id}
	err := json.Unmarshal(entry.Value, job)
	if err == nil && (job.Payload == nil || job.Attempts < 0 || job.Wait < 0) {
		err = errors.New("it lacks a valid payload, attempts or wait")
	}
	if err != nil {
		text, _ := json.Marshal(string(entry.Value)) // A string cannot fail.
		return &Job{Payload: text, Attempts: maxAttempts, Error: fmt.Sprintf("not a job: %.200s", err), id: id}
	}
	return job
}
