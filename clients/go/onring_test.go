//go:build ring

// These tests need a ring, which the KV_ variables name: go test -tags ring

package kv

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"
)

// onRing returns a client, and a prefix that no other test uses. The prefix needs escaping in a URL and in JSON.
func onRing(t *testing.T) (*Client, string) {
	if os.Getenv("KV_URL") == "" {
		t.Fatal("set KV_URL to the nodes of a ring")
	}
	config := Config{Timeout: time.Minute, AttemptTimeout: 20 * time.Second}
	return newQuietClient(t, config), "go/" + rand.Text() + " +&%\"é/"
}

func TestRingKeepsValuesAndConditions(t *testing.T) {
	c, key := onRing(t)
	ctx := t.Context()
	wantErr(t, errOf(c.Get(ctx, key)), ErrNotFound)
	wantErr(t, errOf(c.Put(ctx, key, nil, IfExists())), ErrConflict, ErrNotApplied)

	for _, size := range []int{0, 1, smallBody + 1, 1 << 20} {
		value := make([]byte, size)
		rand.Read(value)
		version := must(c.Put(ctx, key, value))(t)
		entry := must(c.Get(ctx, key))(t)
		want(t, "version", entry.Version, version)
		want(t, "the value is equal", bytes.Equal(entry.Value, value), true)
	}

	version := must(c.Put(ctx, key, []byte("v")))(t)
	conflict, _ := errors.AsType[*Error](errOf(c.Put(ctx, key, nil, IfVersion(0))))
	want(t, "version of the conflict", conflict.Version, version)
	wantErr(t, c.Delete(ctx, key, IfVersion(version-1)), ErrConflict)
	wantOK(t, c.Delete(ctx, key, IfVersion(version)))
	wantErr(t, errOf(c.Get(ctx, "")), ErrRefused)
}

func TestRingKeepsAndChangesExpiries(t *testing.T) {
	c, key := onRing(t)
	ctx := t.Context()
	wantErr(t, errOf(c.Expire(ctx, key, time.Hour)), ErrNotFound)
	must(c.Put(ctx, key, nil, WithTTL(time.Hour)))(t)
	expiry := must(c.Get(ctx, key))(t).ExpiresAt
	want(t, "hours left", time.Until(expiry).Round(time.Hour), time.Hour)

	want(t, "expiry after an update", must(c.Update(ctx, key, appendByte))(t).ExpiresAt, expiry)
	updated := must(c.Update(ctx, key, appendByte, WithTTL(2*time.Hour)))(t)
	want(t, "hours left", time.Until(updated.ExpiresAt).Round(time.Hour), 2*time.Hour)

	must(c.Expire(ctx, key, Forever, IfVersion(updated.Version)))(t)
	want(t, "expiry", must(c.Get(ctx, key))(t).ExpiresAt, time.Time{})
}

func TestRingCountsWithinBounds(t *testing.T) {
	c, key := onRing(t)
	ctx := t.Context()
	want(t, "sum", must(c.Add(ctx, key, math.MaxInt64))(t), math.MaxInt64)

	_, err := c.Add(ctx, key, -2, WithMin(math.MaxInt64-1))

	wantErr(t, err, ErrConflict)
	conflict, _ := errors.AsType[*Error](err)
	want(t, "counter", conflict.Counter, math.MaxInt64)
}

func TestRingUpdatesSkipAndDelete(t *testing.T) {
	c, key := onRing(t)
	ctx := t.Context()
	returning := func(err error) UpdateFunc { return func(Entry) ([]byte, error) { return nil, err } }
	want(t, "exists", must(c.Update(ctx, key, returning(DeleteKey)))(t).Exists(), false)
	created := must(c.Update(ctx, key, appendByte))(t)

	want(t, "version", must(c.Update(ctx, key, returning(SkipWrite)))(t).Version, created.Version)
	want(t, "exists", must(c.Update(ctx, key, returning(DeleteKey)))(t).Exists(), false)
	wantErr(t, errOf(c.Get(ctx, key)), ErrNotFound)
}

func TestRingRunsBatchesOfAnySizeAndKeepsAKeysOrder(t *testing.T) {
	c, prefix := onRing(t)
	ops := []Op{OpPut(prefix+"n", []byte("1")), OpAdd(prefix+"n", 2), OpGet(prefix + "n"), OpGet(prefix + "none")}
	ops = append(ops, OpGet(""), OpGet("\xff"), OpDelete(prefix+"n", IfAbsent()))
	for i := range 6 {
		key := prefix + strconv.Itoa(i)
		ops = append(ops, OpPut(key, make([]byte, 1<<20)), OpGet(key))
	}

	results, err := c.Batch(t.Context(), ops...)

	wantErr(t, err, ErrIncomplete)
	want(t, "the batch has one outcome", errors.Is(err, ErrNotApplied), false)
	want(t, "sum", results[1].Counter, 3)
	want(t, "value", string(results[2].Value), "3")
	want(t, "a missing key exists or fails", results[3].Exists() || results[3].Err != nil, false)
	wantErr(t, results[4].Err, ErrRefused)
	wantErr(t, results[5].Err, ErrRefused)
	wantErr(t, results[6].Err, ErrConflict)
	for pair := range slices.Chunk(results[7:], 2) {
		wantOK(t, errors.Join(pair[0].Err, pair[1].Err))
		want(t, "length", len(pair[1].Value), 1<<20)
	}
	must(c.DeletePrefix(t.Context(), prefix))(t)
}

func TestRingAppliesATransactionWhollyOrNotAtAll(t *testing.T) {
	c, prefix := onRing(t)
	ctx, a, b := t.Context(), prefix+"a", prefix+"b"
	must(c.Transact(ctx, OpPut(a, nil, IfAbsent()), OpAdd(b, 5)))(t)

	_, err := c.Transact(ctx, OpDelete(a), OpAdd(b, -6, WithMin(0)))

	wantErr(t, err, ErrConflict)
	conflict, _ := errors.AsType[*Error](err)
	want(t, "operation", conflict.Op, 1)
	results := must(c.Transact(ctx, OpCheck(a, IfValue(nil)), OpGet(b)))(t)
	want(t, "value", string(results[1].Value), "5")
}

func TestRingListsAndDeletesManyPages(t *testing.T) {
	c, prefix := onRing(t)
	ctx := t.Context()
	var ops []Op
	var keys []string
	for i := range 1200 {
		keys = append(keys, fmt.Sprintf("%s%04d", prefix, i))
		ops = append(ops, OpPut(keys[i], []byte(keys[i])))
	}
	must(c.Batch(ctx, ops...))(t)

	var values []string
	for entry, err := range c.List(ctx, prefix) {
		values = append(values, string(must(entry, err)(t).Value))
	}
	want(t, "all values are listed in order", slices.Equal(values, keys), true)
	for key, err := range c.Keys(ctx, prefix, StartAfter(keys[7]), WithPageSize(2)) {
		want(t, "first key", must(key, err)(t), keys[8])
		break
	}
	want(t, "deleted", must(c.DeletePrefix(ctx, prefix))(t), len(keys))
	wantErr(t, errOf(c.DeletePrefix(ctx, "")), ErrRefused)
}

func TestRingDeliversChangesToAWatch(t *testing.T) {
	c, prefix := onRing(t)
	ctx := t.Context()
	large := bytes.Repeat([]byte("v"), 1<<20)
	must(c.Put(ctx, prefix, large))(t)

	var value []byte
	for event, err := range c.Watch(ctx, prefix) {
		switch must(event, err)(t).Type {
		case EventPut:
			value = event.Value
			wantOK(t, c.Delete(ctx, event.Key))
		case EventDelete:
			want(t, "the value was delivered", bytes.Equal(value, large), true)
			return
		}
	}
}

func TestRingGivesALockToOneHolderAtATimeAndFencesTheOthers(t *testing.T) {
	c, prefix := onRing(t)
	rival, _ := onRing(t)
	ctx := t.Context()
	var holders sync.WaitGroup
	var holding sync.Mutex
	var last *Lock
	for _, client := range slices.Repeat([]*Client{c, rival}, 5) {
		holders.Go(func() {
			lock, err := client.Lock(ctx, prefix+"lock", WithTTL(time.Hour))
			if err != nil || !holding.TryLock() {
				t.Errorf("the lock has failed, or has two holders: %v", err)
				return
			}
			wantOK(t, errOf(client.Transact(lock.Context(), lock.Fence(), OpAdd(prefix+"n", 1))))
			if last != nil {
				want(t, "the token rises", lock.Token() > last.Token(), true)
				wantErr(t, errOf(client.Transact(ctx, last.Fence(), OpAdd(prefix+"n", 1))), ErrConflict)
			}
			last = lock
			holding.Unlock()
			wantOK(t, lock.Unlock(ctx))
		})
	}
	holders.Wait()
	want(t, "counter", string(must(c.Get(ctx, prefix+"n"))(t).Value), "10")
}
