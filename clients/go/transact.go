package kv

import "context"

// Transact applies operations on up to 128 different keys, all at one moment or not at all, and returns their results
// in order. After [ErrConflict], [Error.Op] is the index of the cause.
func (c *Client) Transact(ctx context.Context, ops ...Op) ([]Result, error) {
	encoded := make([][]byte, len(ops))
	for i, op := range ops {
		if op.err != nil {
			e := *op.err.(*Error)
			e.Op = i
			return nil, &e
		}
		encoded[i] = op.encode()
	}

	var answers []wireResult
	r := operationsRequest("/v0/transaction", ops, encoded, &answers)
	// A usual attempt covers two of a node's deadlines, and a transaction may take five. But reads can be repeated, so
	// there a node that hangs must leave time for another.
	forWrites := c.config.AttemptTimeout / 2 * 5
	r.attemptTimeout = min(forWrites, max(c.config.AttemptTimeout, c.config.Timeout/2))
	for _, op := range ops {
		if op.effect() != reads {
			r.effect, r.contendedKey, r.attemptTimeout = writes, op.wire.Key, forWrites
			break
		}
	}
	if _, err := c.send(ctx, r); err != nil {
		return nil, err
	}

	results := make([]Result, len(ops))
	for i, op := range ops {
		results[i] = op.resultOf(answers[i])
	}
	return results, nil
}
