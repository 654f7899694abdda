package kv

import (
	"crypto/tls"
	"errors"
)

// A retryRule applies the rule for retries of docs/use/guarantees.md to the attempts of one operation.
type retryRule struct {
	effect effect
	// telling is the failure that explains most, and doubt is the first one that may have written.
	telling, doubt *Error
}

func (r *retryRule) failed(e *Error) {
	if e.kind == ErrOutcomeUnknown && r.effect != reads && r.doubt == nil {
		r.doubt = e
	}
	if r.telling == nil || weightOf(e) >= weightOf(r.telling) {
		r.telling = e
	}
}

func (r *retryRule) mayRepeat() bool {
	return (r.doubt == nil || r.effect == writesOnce) && (r.telling == nil || r.telling.transient())
}

// verdict returns the error of the whole operation. If the call was interrupted, stop says why.
func (r *retryRule) verdict(stop *Error) *Error {
	var e *Error
	switch {
	// Even after a false condition, which may be the doing of the attempt in doubt.
	case r.doubt != nil:
		e = r.doubt.recast(ErrOutcomeUnknown, "the write may or may not be applied")
	case r.telling != nil && !r.telling.transient():
		return r.telling
	case r.telling == nil && stop != nil:
		return stop
	case r.telling == nil:
		return newError(ErrUnavailable, nil, "the time ran out before the request could be sent")
	case stop != nil:
		e = r.telling.recast(stop.kind, stop.message)
	default:
		e = r.telling.recast(ErrUnavailable, "no node has served the request")
	}
	if stop != nil {
		e.cause = stop.cause
	}
	return e
}

// weightOf ranks an answer above a refused certificate, and that above a node that is out of reach.
func weightOf(e *Error) int {
	switch {
	case e.Status != 0, !e.transient():
		return 2
	case isCertificateError(e):
		return 1
	}
	return 0
}

func isCertificateError(e *Error) bool {
	_, ok := errors.AsType[*tls.CertificateVerificationError](e.cause)
	return ok
}
