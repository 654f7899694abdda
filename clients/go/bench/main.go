//go:build unix

// Bench compares the rate and the CPU time of the client with those of plain net/http on kept-alive connections.
//
// Usage, with a single node: KV_URL=http://127.0.0.1:8080 go run ./bench
package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/url"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	kv "akka.kv/client"
)

const (
	prefix     = "go-bench/"
	maxCallers = 64
)

var (
	rounds = flag.Int("rounds", 7, "the measured pairs of turns for each row, after one that warms up")
	turn   = flag.Duration("turn", time.Second, "the length of a turn")
)

type request func(key string) error

// A sample is what one turn has measured.
type sample struct {
	rate float64 // requests a second
	cpu  float64 // microseconds for each request
}

func main() {
	flag.Parse()
	node := strings.TrimRight(cmp.Or(os.Getenv("KV_URL"), "http://localhost:8080"), "/")
	if *rounds < 1 || strings.Contains(node, ",") {
		log.Fatal("the benchmark needs at least one round, and a single URL in KV_URL")
	}
	client, err := kv.New(kv.Config{URLs: []string{node}})
	check(err)
	defer client.Close()
	plain := plainClient{&http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: maxCallers}}, node}
	// As in a service, the context can be cancelled, which costs both sides a little.
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	fmt.Println("| request | bytes | callers | net/http | client | rate | net/http, CPU | client, CPU | CPU time |")
	fmt.Println("|---|--:|--:|--:|--:|--:|--:|--:|--:|")
	for _, size := range []int{100, 100_000} {
		value := make([]byte, size)
		rand.Read(value)
		put := func(key string) error { _, err := client.Put(ctx, key, value); return err }
		get := func(key string) error { _, err := client.Get(ctx, key); return err }
		for _, callers := range []int{1, maxCallers} {
			compare("PUT", size, callers, func(key string) error { return plain.send(ctx, "PUT", key, value) }, put)
			compare("GET", size, callers, func(key string) error { return plain.send(ctx, "GET", key, nil) }, get)
		}
	}
	_, err = client.DeletePrefix(ctx, prefix)
	check(err)
}

// compare prints the medians of the turns, and those of the ratios within each pair.
func compare(method string, size, callers int, withHTTP, withClient request) {
	var pairs [][2]sample
	for range 1 + *rounds {
		pairs = append(pairs, [2]sample{measure(callers, withHTTP), measure(callers, withClient)})
	}
	median := func(of func(plain, client sample) float64) float64 {
		var values []float64
		for _, pair := range pairs[1:] {
			values = append(values, of(pair[0], pair[1]))
		}
		slices.Sort(values)
		return values[len(values)/2]
	}
	fmt.Printf("| %s | %d | %d | %.0f/s | %.0f/s | %.2f | %.0f µs | %.0f µs | %.2f |\n", method, size, callers,
		median(func(plain, _ sample) float64 { return plain.rate }),
		median(func(_, client sample) float64 { return client.rate }),
		median(func(plain, client sample) float64 { return client.rate / plain.rate }),
		median(func(plain, _ sample) float64 { return plain.cpu }),
		median(func(_, client sample) float64 { return client.cpu }),
		median(func(plain, client sample) float64 { return client.cpu / plain.cpu }))
}

// measure gives each caller its own key, and at least one request.
func measure(callers int, send request) sample {
	runtime.GC()
	var count atomic.Int64
	var running sync.WaitGroup
	start, cpuBefore := time.Now(), cpuTime()
	for caller := range callers {
		key := fmt.Sprint(prefix, caller)
		running.Go(func() {
			for more := true; more; more = time.Since(start) < *turn {
				check(send(key))
				count.Add(1)
			}
		})
	}
	running.Wait()
	requests := float64(count.Load())
	return sample{requests / time.Since(start).Seconds(), float64((cpuTime() - cpuBefore).Microseconds()) / requests}
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

type plainClient struct {
	http *http.Client
	node string
}

// send reads the answer into a slice of its own, and allocates that once if the length is known.
func (c plainClient) send(ctx context.Context, method, key string, body []byte) error {
	target := c.node + "/v0/entity?id=" + url.QueryEscape(key)
	req, err := http.NewRequestWithContext(ctx, method, target, bytes.NewReader(body))
	if err != nil {
		return err
	}
	response, err := c.http.Do(req)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode >= 300 {
		return fmt.Errorf("%s %s was answered with %s", method, target, response.Status)
	}
	if response.ContentLength < 0 {
		_, err = io.ReadAll(response.Body)
	} else {
		_, err = io.ReadFull(response.Body, make([]byte, response.ContentLength))
	}
	return err
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
