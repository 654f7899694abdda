package kv

import (
	"fmt"
	"strconv"
	"time"
)

// An Entry is a key with its value, as it was read or written.
type Entry struct {
	Key   string
	Value []byte
	// Version is 0 if the key has no value.
	Version Version
	// ExpiresAt is by the ring's clock. It is zero if the value does not expire.
	ExpiresAt time.Time
}

// Exists reports whether the key has a value, which may be empty.
func (e Entry) Exists() bool { return e.Version != 0 }

// A Version names one write of a key. A key's versions only rise, and none is 0.
type Version uint64

// String returns 16 hexadecimal digits, which is how the HTTP API and the other clients write a version.
func (v Version) String() string { return fmt.Sprintf("%016x", uint64(v)) }

// MarshalText returns the digits of [Version.String].
func (v Version) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText reads the digits of [Version.String].
func (v *Version) UnmarshalText(text []byte) error {
	parsed, ok := parseVersion(string(text))
	if !ok {
		return fmt.Errorf("kv: %q is not a version, which has 16 hexadecimal digits", text)
	}
	*v = parsed
	return nil
}

func parseVersion(text string) (Version, bool) {
	if len(text) != 16 {
		return 0, false
	}
	number, err := strconv.ParseUint(text, 16, 64)
	return Version(number), err == nil
}

// A wireEntry is an entry in the JSON of the HTTP API.
type wireEntry struct {
	Key       string
	Value     []byte
	Version   Version
	ExpiresAt int64
}

func (w wireEntry) entry() Entry { return Entry{w.Key, w.Value, w.Version, timeOf(w.ExpiresAt)} }

func timeOf(unixMilli int64) time.Time {
	if unixMilli == 0 {
		return time.Time{}
	}
	return time.UnixMilli(unixMilli)
}
