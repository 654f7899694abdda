package kv

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"
)

// Config holds the settings of a [Client]. A field that is zero gets its default.
type Config struct {
	// URLs are nodes of one ring. The default is KV_URL, a list with commas, or else http://localhost:8080.
	URLs []string

	// APIKey is sent only over HTTPS, or to loopback. The default is KV_API_KEY.
	APIKey string

	// AllowPlainAPIKey sends the API key over plain HTTP too, as to a service mesh. So does KV_PLAIN_API_KEY=on.
	AllowPlainAPIKey bool

	// CAFile names a PEM file with the only CAs to trust. The default is KV_CA, or else the system's CAs.
	CAFile string

	// Timeout is the time for a call with all its retries, or for one page of a listing. The default is 15 s.
	// The wait behind the client's other calls does not count while those succeed.
	Timeout time.Duration

	// AttemptTimeout is the time that one node has to answer. The default is 5 s, and a transaction gets up to 2.5
	// times as much. An answer whose bytes keep arriving may take longer, while Timeout leaves room for another
	// attempt.
	AttemptTimeout time.Duration

	// WatchIdleTimeout is the silence after which a watch moves to another node. The default is 15 s, which is three
	// heartbeats.
	WatchIdleTimeout time.Duration

	// MaxCalls limits the requests in flight to each node. Further calls queue. The default is 64.
	// Watches, waits for a lock and its renewals do not count.
	MaxCalls int

	// MaxUploadBytes limits the bytes of the request bodies in flight to each node. Further writes queue, and a larger
	// body goes alone. The default is 16 MiB. On a slow link, set it to what the link carries in a second, divided by
	// the number of URLs, or a burst of writes will time out. A batch cuts its requests to this size too.
	MaxUploadBytes int

	// FollowNewRing lets the client go on when its URLs lead to a new ring, as after a restore. That ring may be empty,
	// so set it only if the program can bear to lose all its keys.
	FollowNewRing bool

	// Logger gets failed attempts at the level Debug, and a lost lock or a change of ring at Warn. The default is
	// [slog.Default].
	Logger *slog.Logger
}

func (c Config) withDefaults() (Config, error) {
	if min(c.Timeout, c.AttemptTimeout, c.WatchIdleTimeout) < 0 || min(c.MaxCalls, c.MaxUploadBytes) < 0 {
		return c, errors.New("kv: the timeouts and limits of a Config must not be negative")
	}
	if len(c.URLs) == 0 {
		c.URLs = []string{cmp.Or(os.Getenv("KV_URL"), "http://localhost:8080")}
	}
	c.APIKey = cmp.Or(c.APIKey, os.Getenv("KV_API_KEY"))
	if strings.ContainsFunc(c.APIKey, func(r rune) bool { return r < '!' || r > '~' }) {
		return c, errors.New("kv: the API key must be printable ASCII, without spaces or line breaks")
	}
	c.AllowPlainAPIKey = c.AllowPlainAPIKey || os.Getenv("KV_PLAIN_API_KEY") == "on"
	c.CAFile = cmp.Or(c.CAFile, os.Getenv("KV_CA"))
	// Sums and multiples of Forever would overflow.
	const year = 365 * 24 * time.Hour
	c.Timeout = min(cmp.Or(c.Timeout, 15*time.Second), year)
	c.AttemptTimeout = min(cmp.Or(c.AttemptTimeout, 5*time.Second), year)
	c.WatchIdleTimeout = cmp.Or(c.WatchIdleTimeout, 15*time.Second)
	c.MaxCalls = cmp.Or(c.MaxCalls, 64)
	c.MaxUploadBytes = cmp.Or(c.MaxUploadBytes, 16<<20)
	c.Logger = cmp.Or(c.Logger, slog.Default())
	return c, nil
}

// parseURLs sorts the URLs, so that all clients with the same nodes choose the same one for a key.
func parseURLs(lists []string) ([]url.URL, error) {
	var urls []url.URL
	for text := range strings.SplitSeq(strings.Join(lists, ","), ",") {
		if text = strings.TrimSpace(text); text == "" {
			continue
		}
		u, err := url.Parse(strings.TrimRight(text, "/"))
		if err != nil || u.Hostname() == "" || (u.Scheme != "http" && u.Scheme != "https") {
			return nil, fmt.Errorf("kv: %q is not the URL of a node; write it like http://localhost:8080", text)
		}
		if u.User != nil || u.RawQuery != "" || u.Fragment != "" {
			return nil, fmt.Errorf("kv: the URL of %s must have no user name, password, query or fragment", u.Host)
		}
		urls = append(urls, url.URL{Scheme: u.Scheme, Host: strings.ToLower(u.Host), Path: u.Path})
	}
	if len(urls) == 0 {
		return nil, errors.New("kv: no node is configured; pass a URL, such as http://localhost:8080")
	}
	slices.SortFunc(urls, func(a, b url.URL) int { return cmp.Compare(a.String(), b.String()) })
	return slices.Compact(urls), nil
}

func loadTrust(caFile string) (*tls.Config, error) {
	if caFile == "" {
		return &tls.Config{}, nil
	}
	pem, err := os.ReadFile(caFile)
	if err != nil {
		return nil, fmt.Errorf("kv: reading the CA: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(pem) {
		return nil, fmt.Errorf("kv: %s has no certificate; name the ring's ca.pem", caFile)
	}
	return &tls.Config{RootCAs: roots}, nil
}
