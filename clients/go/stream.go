package kv

import (
	"bufio"
	"bytes"
	"time"
)

// A message is a server-sent event as nodes write it, with one line of data.
type message struct {
	event, id string
	data      []byte
}

// readMessage never returns a message that was cut off before its blank line.
func readMessage(lines *bufio.Reader) (message, error) {
	var m message
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return message{}, err
		}
		name, value, _ := bytes.Cut(line, []byte(":"))
		switch value = bytes.TrimSpace(value); string(name) {
		case "event":
			m.event = string(value)
		case "id":
			m.id = string(value)
		case "data":
			m.data = value
		case "\n", "\r\n":
			if m.event != "" {
				return m, nil
			}
			m = message{}
		}
	}
}

// An idleReader ends its transfer when a read gets no bytes in time. The time between reads is the consumer's, and so
// is not the node's silence.
type idleReader struct {
	transfer *transfer
	timeout  time.Duration
}

func (r idleReader) Read(p []byte) (int, error) {
	r.transfer.timer.Reset(r.timeout)
	defer r.transfer.timer.Stop()
	return r.transfer.body.Read(p)
}
