// SPDX-License-Identifier: Apache-2.0

package lease

import (
	"container/list"
	"context"
	"sync"
	"time"
	"unique"

	"google.golang.org/grpc/codes"

	"quorumkeep.io/quorumkeep.git/client/go/internal/fault"
	"quorumkeep.io/quorumkeep.git/client/go/internal/format"
)

const maxBatch = 256

// A Cache holds the data keys of one client. Its unexported methods need the lock.
type Cache struct {
	clock   Clock
	source  Source
	maxKeys int
	timeout time.Duration

	mu      sync.Mutex
	entries map[slot]*entry
	recent  list.List // of *entry, the most recently used first
	loads   map[slot]*load
	closed  bool
	watch
	outage outage
}

// New returns an empty cache. The timeout limits each call, and the source must end each load within it.
func New(clock Clock, source Source, maxKeys int, timeout time.Duration) *Cache {
	return &Cache{
		clock: clock, source: source, maxKeys: maxKeys, timeout: timeout,
		entries: map[slot]*entry{}, loads: map[slot]*load{},
		polled: -pollInterval, silentSince: Never, disconnectedAt: Never, changed: make(chan struct{}),
	}
}

// Take copies the data key for one message to out. If encrypted is empty, that is the key which encrypts length bytes.
func (c *Cache) Take(ctx context.Context, p unique.Handle[Policy], encrypted []byte, length int, out *format.DataKey) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	start := c.clock.Now()
	for now := start; ; now = c.clock.Now() {
		if err := c.refusal(ctx); err != nil {
			return err
		}
		c.lastUse = now
		switch e := c.entries[slot{p, string(encrypted)}]; {
		case e != nil && (e.ended(now) || !e.hasRoom(length)):
			c.drop(e)
		case e != nil && (e.fresh(start) || c.disconnected(now) && e.fresh(c.disconnectedAt)):
			e.used = true
			e.messagesLeft--
			e.bytesLeft -= int64(length)
			c.recent.MoveToFront(e.element)
			*out = e.key
			return nil
		case now-start >= c.timeout:
			return c.timedOut()
		case e != nil:
			if now-c.polled >= pollInterval {
				c.poll(now)
			}
			c.wait(ctx, c.changed, start+c.timeout)
		default:
			if err := c.load(ctx, []slot{{p, string(encrypted)}}, start, now); err != nil {
				return err
			}
		}
	}
}

// Count returns how many data keys of a key are cached. That is no use of the cache.
func (c *Cache) Count(key string) (n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.clock.Now()
	for _, e := range c.entries {
		if !e.ended(now) && e.policy.Value().Key == key {
			n++
		}
	}
	return n
}

// Close wipes all keys.
func (c *Cache) Close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
	c.dropIf(func(*entry) bool { return true })
	c.wake()
}

func (c *Cache) refusal(ctx context.Context) error {
	switch {
	case c.closed:
		return fault.Closed()
	case ctx.Err() != nil:
		return fault.OfContext(ctx)
	}
	return nil
}

func (c *Cache) timedOut() error {
	return fault.New(codes.DeadlineExceeded,
		"no data key was granted or confirmed within %v; check the cluster, or raise the timeout or the envelope's limits", c.timeout)
}

// wait releases the lock meanwhile.
func (c *Cache) wait(ctx context.Context, event <-chan struct{}, until time.Duration) {
	c.mu.Unlock()
	defer c.mu.Lock()
	c.clock.Wait(ctx, event, until)
}

// has also counts as a use for eviction, so that a batch does not evict the keys that it needs.
func (c *Cache) has(s slot, now time.Duration) bool {
	e := c.entries[s]
	if e == nil || e.ended(now) {
		return false
	}
	c.recent.MoveToFront(e.element)
	return true
}

func (c *Cache) add(e *entry) {
	if c.closed {
		e.key.Wipe()
		return
	}
	if old := c.entries[e.slot]; old != nil {
		c.drop(old)
	}
	if len(c.entries) == c.maxKeys {
		c.drop(c.recent.Back().Value.(*entry))
	}
	c.entries[e.slot], e.element = e, c.recent.PushFront(e)
	c.startWatch()
}

// drop accepts an entry that was dropped or replaced before.
func (c *Cache) drop(e *entry) {
	if c.entries[e.slot] == e {
		delete(c.entries, e.slot)
		c.recent.Remove(e.element)
		e.key.Wipe()
	}
}

func (c *Cache) dropIf(matches func(*entry) bool) {
	for _, e := range c.entries {
		if matches(e) {
			c.drop(e)
		}
	}
}
