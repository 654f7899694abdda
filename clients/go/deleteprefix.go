package kv

import (
	"context"
	"errors"
	"fmt"
	"net/http"
)

// maxDeleteAttempts is for a key whose delete a node could not confirm. Repeating that is safe here, since the call may
// delete whatever is written while it runs.
const maxDeleteAttempts = 4

// DeletePrefix deletes the keys under a prefix, which must not be empty, and returns how many deletes were confirmed.
// It is not atomic. If it fails after it has deleted anything, the error is [ErrOutcomeUnknown]; repeat the call for
// the rest.
func (c *Client) DeletePrefix(ctx context.Context, prefix string) (int, error) {
	if err := options(nil).check("DeletePrefix", prefix); err != nil {
		return 0, err
	}
	deleted, inDoubt := 0, false
	for pages := (pager{client: c, method: http.MethodDelete, prefix: prefix}); !pages.done; {
		page, err := pages.fetch(ctx, "")
		if err == nil {
			deleted += *page.Deleted
			continue
		}
		e, _ := errors.AsType[*Error](err)
		if e.Code == "partly-deleted" && e.problem.Deleted+len(e.problem.Unconfirmed) > 0 {
			// The repeated page may not list the unconfirmed keys, although most replicas still have their values.
			inDoubt = true
			deleted += e.problem.Deleted
			e = c.deleteKeys(ctx, e.problem.Unconfirmed, &deleted)
		}
		if e != nil && (deleted > 0 || inDoubt) {
			return deleted, e.recast(ErrOutcomeUnknown, fmt.Sprintf("the deletion ended early, after %d keys", deleted))
		} else if e != nil {
			return 0, e
		}
	}
	return deleted, nil
}

func (c *Client) deleteKeys(ctx context.Context, keys []string, deleted *int) *Error {
	var ops []Op
	for _, key := range keys {
		ops = append(ops, OpDelete(key))
	}
	var final *Error
	for attempt := 1; len(ops) > 0 && final == nil; attempt++ {
		results, _ := c.Batch(ctx, ops...) // Each result has its own error.
		ops = nil
		for _, result := range results {
			switch e, failed := errors.AsType[*Error](result.Err); {
			case !failed:
				*deleted++
			// Only if a node says so. A delete without any answer could yet start after a successful repeat.
			case e.kind == ErrOutcomeUnknown && e.problem != nil && attempt < maxDeleteAttempts:
				ops = append(ops, OpDelete(result.Key))
			default:
				final = e
			}
		}
	}
	return final
}
