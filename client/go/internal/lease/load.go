// SPDX-License-Identifier: Apache-2.0

package lease

import (
	"context"
	"maps"
	"time"
	"unique"

	"google.golang.org/grpc/codes"

	"quorumkeep.io/quorumkeep.git/client/go/internal/fault"
)

// A load is one request for a data key. Callers share it, so it outlives the context of the one that began it.
type load struct {
	slot
	sent time.Duration
	done chan struct{}
	err  error
}

// BatchSize is how many keys [Cache.Preload] takes.
func (c *Cache) BatchSize() int { return min(c.maxKeys, maxBatch) }

// Preload gets the missing ones of these data keys together.
func (c *Cache) Preload(ctx context.Context, p unique.Handle[Policy], encrypted []string) error {
	slots := make([]slot, len(encrypted))
	for i, each := range encrypted {
		slots[i] = slot{p, each}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.refusal(ctx); err != nil {
		return err
	}
	now := c.clock.Now()
	return c.load(ctx, slots, now, now)
}

// load takes one slot that encrypts, or several of one policy that decrypt. A key may be missing again when it returns.
func (c *Cache) load(ctx context.Context, slots []slot, start, now time.Duration) error {
	var begun, awaited []*load
	// During an outage, one request at a time goes on without its caller, because a decision ends the outage.
	mayBegin := !c.outage.certain || len(c.loads) == 0
	for _, s := range slots {
		if c.has(s, now) {
			continue
		}
		c.outage.missed = now
		if !mayBegin {
			return c.outage.refusal()
		}
		if c.loads[s] == nil {
			c.loads[s] = &load{slot: s, sent: now, done: make(chan struct{})}
			begun = append(begun, c.loads[s])
		}
		awaited = append(awaited, c.loads[s])
	}
	if len(begun) > 0 {
		c.send(context.WithoutCancel(ctx), begun)
		if c.outage.certain {
			return c.outage.refusal()
		}
	}
	for _, l := range awaited {
		if err := c.await(ctx, l, start); err != nil {
			return err
		}
	}
	return nil
}

func (c *Cache) await(ctx context.Context, l *load, start time.Duration) error {
	until := start + c.timeout
	if l.sent <= start {
		until = Never // It ends in time by itself, and with a better error.
	}
	c.wait(ctx, l.done, until)
	if err := c.refusal(ctx); err != nil {
		return err
	}
	select {
	case <-l.done:
		return l.err
	default:
		return c.timedOut()
	}
}

func (c *Cache) send(ctx context.Context, loads []*load) {
	done := func(i int, g Grant, err error) {
		c.mu.Lock()
		defer c.mu.Unlock()
		l := loads[i]
		wanted := c.loads[l.slot] == l
		if wanted {
			delete(c.loads, l.slot)
		}
		if e := c.finish(l, g, err); e != nil && wanted {
			c.add(e)
		} else if e != nil {
			e.key.Wipe()
		}
	}
	p := loads[0].policy.Value()
	if loads[0].encrypted == "" {
		c.source.Generate(ctx, p, func(g Grant, err error) { done(0, g, err) })
		return
	}
	encrypted := make([][]byte, len(loads))
	for i, l := range loads {
		encrypted[i] = []byte(l.encrypted)
	}
	c.source.Decrypt(ctx, p, encrypted, done)
}

// finish returns the load's key, or nil if it has failed.
func (c *Cache) finish(l *load, g Grant, err error) (e *entry) {
	defer close(l.done)
	c.observe(err)
	if err == nil {
		e, err = newEntry(l.slot, g, l.sent)
	}
	if l.err = err; err != nil {
		return nil
	}
	return e
}

// Refresh returns the current version, and forgets the keys that encrypt under earlier ones (L12).
func (c *Cache) Refresh(ctx context.Context, p unique.Handle[Policy]) (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.refusal(ctx); err != nil {
		return "", err
	}
	var current *entry
	l := &load{policy: p, sent: c.clock.Now(), done: make(chan struct{})}
	c.source.Generate(context.WithoutCancel(ctx), p.Value(), func(g Grant, err error) {
		c.mu.Lock()
		defer c.mu.Unlock()
		if current = c.finish(l, g, err); current != nil {
			c.advanceTo(current)
		}
	})
	if err := c.await(ctx, l, l.sent); err != nil {
		return "", err
	}
	return current.version, nil
}

func (c *Cache) advanceTo(current *entry) {
	key := current.policy.Value().Key
	encrypts := func(s slot) bool { return s.encrypted == "" && s.policy.Value().Key == key }
	// A request in flight may have been evaluated before the rotation.
	maps.DeleteFunc(c.loads, func(s slot, _ *load) bool { return encrypts(s) })
	c.dropIf(func(e *entry) bool { return encrypts(e.slot) && e.number < current.number })
	if c.has(current.slot, c.clock.Now()) {
		current.key.Wipe() // Every data key costs each reader a call, so the one in use stays.
	} else {
		c.add(current)
	}
}

// An outage is suspected when a load finds the cluster unavailable, and certain when a check then fails too (L13).
type outage struct {
	suspected        error
	certain, probing bool
	missed           time.Duration // when a call last needed the cluster
}

func (o *outage) refusal() error {
	return fault.New(codes.Unavailable, "the cluster is unavailable, so this call did not wait for it; the last failure was: %v", o.suspected)
}

func (c *Cache) observe(err error) {
	if !fault.IsOutage(err) {
		c.outage.suspected, c.outage.certain = nil, false
	} else if c.timeout >= time.Second {
		c.outage.suspected, c.outage.missed = err, c.clock.Now()
		if !c.outage.probing {
			c.probe()
		}
	}
}

// probe learns whether there is a quorum. It does not matter which lease the check names.
func (c *Cache) probe() {
	if c.outage.probing = c.outage.suspected != nil && !c.closed; !c.outage.probing {
		return
	}
	c.source.Check([]int64{1}, slowCheckTimeout, func(check Check) {
		c.mu.Lock()
		defer c.mu.Unlock()
		if check.Confirmed || c.outage.suspected == nil || c.clock.Now()-c.outage.missed >= idleAfter {
			c.outage = outage{}
			return
		}
		c.outage.certain = true
		c.after(outageInterval, c.probe)
	})
}
