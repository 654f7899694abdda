package kv

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Each [*Error] matches exactly one of these, by [errors.Is].
var (
	// ErrNotFound means that the key has no value: it was never written, was deleted, or has expired.
	ErrNotFound = errors.New("kv: the key has no value")

	// ErrConflict means that a condition is false, or that a counter would pass its bound.
	ErrConflict = errors.New("kv: the key's state rules the write out")

	// ErrRefused means that the request is invalid or forbidden, or that the client is closed. A repeat will not help.
	ErrRefused = errors.New("kv: the request is refused")

	// ErrUnavailable means that the call ran out of time, or that its context ended, before anything was written.
	// You may repeat it.
	ErrUnavailable = errors.New("kv: no node has served the request")

	// ErrOutcomeUnknown means that a write may have been applied, or may apply later. A repeat could apply it twice.
	ErrOutcomeUnknown = errors.New("kv: the write may or may not be applied")
)

// An [*Error] may match these as well.
var (
	// ErrNotApplied matches each [*Error] but those of [ErrOutcomeUnknown]. Nothing was written, or ever will be.
	ErrNotApplied = errors.New("kv: nothing was written")

	// ErrClosed means that [Client.Close] has ended the call or the lock.
	ErrClosed = errors.New("kv: the client is closed")

	// ErrLocked is the conflict of [Client.TryLock]: another holds the lock, or is next in line.
	ErrLocked = errors.New("kv: the lock is taken")
)

// An Error has the details of a failed call. Get it with [errors.As] or [errors.AsType].
type Error struct {
	// Status is the HTTP status, or 0 if there was no answer.
	Status int
	// Code is the type of the node's problem, such as "forbidden", or empty.
	Code string
	// Op is the index of the operation that has made a transaction fail, or -1.
	Op int
	// Version is the key's version after a false condition, or 0 if the key has no value.
	Version Version
	// Counter is the unchanged counter, if Code is "counter-out-of-bounds".
	Counter int64

	kind    error
	message string
	// cause is never an *Error, whose outcome errors.Is would mistake for this one's.
	cause      error
	retryAfter time.Duration
	problem    *problem
	// final marks an ErrUnavailable that is no node's fault, and that the call does not repeat.
	final bool
}

// Error says what has happened, and where.
func (e *Error) Error() string { return "kv: " + e.message }

// Is reports whether target is the error's kind, or is [ErrNotApplied] and nothing was written.
func (e *Error) Is(target error) bool {
	return target == e.kind || (target == ErrNotApplied && e.kind != ErrOutcomeUnknown)
}

// Unwrap returns the error of the network or the context, [ErrClosed], [ErrLocked], or nil.
func (e *Error) Unwrap() error { return e.cause }

func newError(kind, cause error, format string, args ...any) *Error {
	return &Error{Op: -1, kind: kind, cause: cause, message: fmt.Sprintf(format, args...)}
}

func refusal(format string, args ...any) *Error { return newError(ErrRefused, nil, format, args...) }

// recast returns a copy of another kind, whose message begins with the summary.
func (e *Error) recast(kind error, summary string) *Error {
	other := *e
	other.kind, other.message = kind, summary+": "+e.message
	return &other
}

// transient reports whether another attempt, or another node, might end differently.
func (e *Error) transient() bool {
	return e.kind == ErrOutcomeUnknown || (e.kind == ErrUnavailable && !e.final)
}

func hasCode(err error, code string) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == code
}

// interruption returns why a call must end early, or nil. The context's cause is only quoted, since it may be the
// error of another call, as in an errgroup.
func interruption(ctx, life context.Context) *Error {
	if err := ctx.Err(); err != nil && context.Cause(ctx) != ErrClosed {
		return newError(ErrUnavailable, err, "%v", context.Cause(ctx))
	} else if err != nil || life.Err() != nil {
		return newError(ErrRefused, ErrClosed, "the client is closed")
	}
	return nil
}
