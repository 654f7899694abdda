package kv

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
)

// An Op is one operation of [Client.Batch] or [Client.Transact].
type Op struct {
	wire wireOp
	// err says why the options are invalid.
	err error
}

// A Result is what an operation has found or written.
type Result struct {
	// Entry always has the key. A get adds the rest if the key has a value, and a put or a check adds the version.
	// Of concurrent adds to one key, only the last gets a version.
	Entry
	// Counter is the sum of an add.
	Counter int64
	// Err is the [*Error] of an operation that has failed in a batch.
	Err error
}

// OpGet reads the key. A key without a value is no failure: check [Entry.Exists]. In a transaction, it takes a
// condition.
func OpGet(key string, opts ...Option) Op { return newOp("get", key, opts, conditions...) }

// OpCheck makes a transaction depend on a condition, without reading or writing the key's value.
func OpCheck(key string, condition Option) Op {
	return newOp("check", key, options{condition}, conditions...)
}

// OpPut is like [Client.Put]. In a transaction, it also takes [IfValue]. It does not copy the value.
func OpPut(key string, value []byte, opts ...Option) Op {
	op := newOp("put", key, opts, optTTL, optIfVersion, optIfExists, optIfAbsent, optIfValue)
	if op.wire.Value = value; value == nil {
		op.wire.Value = []byte{}
	}
	return op
}

// OpDelete is like [Client.Delete]. In a transaction, it also takes [IfValue].
func OpDelete(key string, opts ...Option) Op { return newOp("delete", key, opts, conditions...) }

// OpAdd is like [Client.Add].
func OpAdd(key string, delta int64, opts ...Option) Op {
	op := newOp("add", key, opts, optTTL, optMin, optMax)
	op.wire.By = strconv.FormatInt(delta, 10)
	return op
}

var conditions = []string{optIfVersion, optIfExists, optIfAbsent, optIfValue}

type wireOp struct {
	Op          string `json:"op"`
	Key         string `json:"key"`
	Value       []byte `json:"value,omitzero"`
	TTL         string `json:"ttl,omitzero"`
	By          string `json:"by,omitzero"`
	Min         string `json:"min,omitzero"`
	Max         string `json:"max,omitzero"`
	IfMatch     string `json:"ifMatch,omitzero"`
	IfNoneMatch string `json:"ifNoneMatch,omitzero"`
	IfValue     []byte `json:"ifValue,omitzero"`
}

type wireResult struct {
	wireEntry
	Status  int
	Problem *problem
	counter int64
}

func newOp(name, key string, opts options, allowed ...string) Op {
	wire := wireOp{Op: name, Key: key, TTL: opts.ttl(), Min: opts.text(optMin), Max: opts.text(optMax)}
	wire.IfMatch, wire.IfNoneMatch = opts.condition()
	if o, ok := opts.find(optIfValue); ok {
		wire.IfValue = append([]byte{}, o.text...)
	}
	return Op{wire, opts.check("the operation "+name, key, allowed...)}
}

func (op Op) effect() effect {
	if op.wire.Op == "get" || op.wire.Op == "check" {
		return reads
	}
	return effectOfWrite(op.wire.IfMatch)
}

func (op Op) encode() []byte {
	encoded, _ := json.Marshal(op.wire) // Strings and bytes cannot fail.
	return encoded
}

func (op Op) resultOf(w wireResult) Result {
	w.Key = op.wire.Key
	return Result{Entry: w.entry(), Counter: w.counter}
}

// operationsRequest posts a batch or a transaction, and decodes a result for each operation.
func operationsRequest(path string, ops []Op, encoded [][]byte, results *[]wireResult) request {
	body := fmt.Appendf(nil, `{"operations":[%s]}`, bytes.Join(encoded, []byte(",")))
	r := request{method: http.MethodPost, path: path, body: body}
	r.accept = func(a *answer) error {
		var document struct{ Results []wireResult }
		err := json.Unmarshal(a.body, &document)
		if err == nil && len(document.Results) != len(ops) {
			err = fmt.Errorf("it has %d results for %d operations", len(document.Results), len(ops))
		}
		for i := 0; err == nil && i < len(ops); i++ {
			if result := &document.Results[i]; ops[i].wire.Op == "add" && result.Status < 300 {
				result.counter, err = parseCounter(result.Value)
			}
		}
		*results = document.Results
		return err
	}
	return r
}
