package kv

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// Forever is the time to live of a value that does not expire.
const Forever time.Duration = math.MaxInt64

// An Option modifies a call or an operation. Each of those names the options that it takes, and fails with
// [ErrRefused] if it gets another. The options whose names begin with If are conditions, of which it takes one.
type Option struct {
	name   string
	number int64
	text   string
}

const (
	optIfVersion     = "IfVersion"
	optIfExists      = "IfExists"
	optIfAbsent      = "IfAbsent"
	optIfValue       = "IfValue"
	optTTL           = "WithTTL"
	optMin           = "WithMin"
	optMax           = "WithMax"
	optAfter         = "StartAfter"
	optPageSize      = "WithPageSize"
	optRenewInterval = "WithRenewInterval"
	optSafetyMargin  = "WithSafetyMargin"
	optOwner         = "WithOwner"
)

// IfVersion holds if the key's value has this version. IfVersion(0) is [IfAbsent], so the Version of any [Entry]
// requires that the key is as it was read.
func IfVersion(v Version) Option {
	if v == 0 {
		return IfAbsent()
	}
	return Option{name: optIfVersion, text: v.String()}
}

// IfExists holds if the key has a value.
func IfExists() Option { return Option{name: optIfExists} }

// IfAbsent holds if the key has no value.
func IfAbsent() Option { return Option{name: optIfAbsent} }

// IfValue holds if the key has exactly this value. Only the operations of a transaction take it.
func IfValue(value []byte) Option { return Option{name: optIfValue, text: string(value)} }

// WithTTL sets the time to live, which must be at least 1 ms. For a lock, it is how long the lock outlives its last
// renewal, and so the wait after a holder dies: 15 s by default, and at least 1 s.
func WithTTL(ttl time.Duration) Option { return Option{name: optTTL, number: int64(ttl)} }

// WithMin makes a subtraction fail with [ErrConflict] if the counter would end below the bound.
func WithMin(bound int64) Option { return Option{name: optMin, text: strconv.FormatInt(bound, 10)} }

// WithMax makes an addition fail with [ErrConflict] if the counter would end above the bound.
func WithMax(bound int64) Option { return Option{name: optMax, text: strconv.FormatInt(bound, 10)} }

// StartAfter makes a listing return only greater keys.
func StartAfter(key string) Option { return Option{name: optAfter, text: key} }

// WithPageSize sets how many entries a listing fetches at a time, up to 1,000. By default the first page has 100, and
// the others have 1,000.
func WithPageSize(entries int) Option { return Option{name: optPageSize, text: strconv.Itoa(entries)} }

// WithRenewInterval sets the time from one renewal of a lock to the next. The default is a quarter of its time to live.
func WithRenewInterval(d time.Duration) Option {
	return Option{name: optRenewInterval, number: int64(d)}
}

// WithSafetyMargin sets how long before a lock could expire its context ends. The default is a fifth of its time to
// live.
func WithSafetyMargin(d time.Duration) Option { return Option{name: optSafetyMargin, number: int64(d)} }

// WithOwner names the holder in a lock's value, for people to read. The default is the machine and the process.
func WithOwner(name string) Option { return Option{name: optOwner, text: name} }

type options []Option

// check refuses what would be ignored or changed in silence. JSON would replace the invalid bytes of a key, and a
// node takes a time to live of 0 for ever.
func (opts options) check(call, key string, allowed ...string) error {
	if !utf8.ValidString(key) {
		return refusal("the key or prefix %q is not UTF-8", key)
	}
	condition := ""
	for _, o := range opts {
		switch {
		case !slices.Contains(allowed, o.name):
			return refusal("%s does not take the option %q", call, o.name)
		case o.name == optTTL && time.Duration(o.number) < time.Millisecond:
			return refusal("the time to live is %v, but must be at least 1ms. A bare number counts nanoseconds, so "+
				"give a unit, as in 60*time.Second", time.Duration(o.number))
		case strings.HasPrefix(o.name, "If") && condition != "":
			return refusal("%s takes one condition, but has both %s and %s", call, condition, o.name)
		case strings.HasPrefix(o.name, "If"):
			condition = o.name
		}
	}
	return nil
}

// find returns the last option of this name.
func (opts options) find(name string) (Option, bool) {
	for _, o := range slices.Backward(opts) {
		if o.name == name {
			return o, true
		}
	}
	return Option{}, false
}

func (opts options) text(name string) string {
	o, _ := opts.find(name)
	return o.text
}

func (opts options) duration(name string, otherwise time.Duration) time.Duration {
	if o, ok := opts.find(name); ok {
		return time.Duration(o.number)
	}
	return otherwise
}

// ttl returns the time to live as the HTTP API writes it, or "" if there is none.
func (opts options) ttl() string {
	switch ttl := opts.duration(optTTL, 0); ttl {
	case 0:
		return ""
	case Forever:
		return "0ms"
	default:
		return milliseconds(ttl)
	}
}

// condition returns a version or "*" in one of its results, unless the write has no condition or has IfValue.
func (opts options) condition() (ifMatch, ifNoneMatch string) {
	if _, ok := opts.find(optIfExists); ok {
		return "*", ""
	}
	if _, ok := opts.find(optIfAbsent); ok {
		return "", "*"
	}
	return opts.text(optIfVersion), ""
}

// milliseconds rounds a positive duration up.
func milliseconds(d time.Duration) string {
	return strconv.FormatInt(int64((d-1)/time.Millisecond)+1, 10) + "ms"
}
