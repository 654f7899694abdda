package kv

import (
	"encoding/json"
	"time"
)

// An EventType says what to do with your copy of the watched entries.
type EventType string

const (
	// EventReset starts an empty copy. An EventPut for each key follows. It may come at any time.
	EventReset EventType = "reset"

	// EventPut stores the entry.
	EventPut EventType = "put"

	// EventDelete removes the key, which your copy may not have.
	EventDelete EventType = "delete"

	// EventSynced says that the copy is complete and current.
	EventSynced EventType = "synced"

	// EventDisconnected says that the copy may be stale until the next EventSynced. The watch reconnects by itself.
	EventDisconnected EventType = "disconnected"
)

// An Event is one step of a watch. Ignore a type that you do not know.
type Event struct {
	Type EventType
	// Entry is that of an EventPut. An EventDelete has only the key.
	Entry
	// Expired marks the EventDelete of an expired value. False proves nothing, since a node does not always know.
	Expired bool
	// At is the ring time of an EventSynced, or zero. Every write that was acknowledged before it has been delivered.
	At time.Time
	// Err is the reason for an EventDisconnected.
	Err error
}

// decodeEvent returns an event without a type for one of a later release.
func decodeEvent(m message) (Event, error) {
	switch kind := EventType(m.event); kind {
	case EventReset:
		return Event{Type: kind}, nil
	case EventPut, EventDelete, EventSynced:
		var data struct {
			wireEntry
			Expired bool
			At      int64
		}
		err := json.Unmarshal(m.data, &data)
		return Event{Type: kind, Entry: data.entry(), Expired: data.Expired, At: timeOf(data.At)}, err
	}
	return Event{}, nil
}
