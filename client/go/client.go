// SPDX-License-Identifier: Apache-2.0

// Package quorumkeep is the client of Quorumkeep, a replicated key management service.
//
// Create one [Client] per process. It fails over between the nodes, and follows renewed certificates and tokens.
// An [Envelope] encrypts in your process, with cached data keys that a revocation removes within a second.
//
// The name pay/card is short for namespaces/pay/keys/card, and pay/card/3 is its version 3. Results have full names.
package quorumkeep

import (
	"cmp"
	"context"
	"net"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"quorumkeep.io/quorumkeep.git/client/go/internal/cluster"
	"quorumkeep.io/quorumkeep.git/client/go/internal/fault"
	"quorumkeep.io/quorumkeep.git/client/go/internal/lease"
	pb "quorumkeep.io/quorumkeep.git/client/go/quorumkeepv1"
)

// Version is the release of Quorumkeep that this library belongs to.
const Version = "0.5.0"

// A Client is safe for concurrent use. It is also the connection for the generated stubs:
//
//	keys := quorumkeepv1.NewKeyServiceClient(client)
type Client struct {
	cluster *cluster.Cluster
	crypto  pb.CryptoServiceClient
	cache   *lease.Cache
}

var _ grpc.ClientConnInterface = (*Client)(nil)

func init() {
	lease.NewClient = func(cache *lease.Cache) *Client { return &Client{cache: cache} }
}

// FromEnvironment is [New] with [ConfigFromEnvironment].
func FromEnvironment() (*Client, error) {
	config, err := ConfigFromEnvironment()
	if err != nil {
		return nil, err
	}
	return New(config)
}

// New checks the configuration and reads its files. The client connects with its first call.
func New(config Config) (*Client, error) {
	if err := config.prepare(); err != nil {
		return nil, err
	}
	timeout := cmp.Or(config.Timeout, 10*time.Second)
	nodes, err := cluster.New(cluster.Options{
		Nodes:  config.Nodes,
		CAFile: config.CAFile, CertFile: config.CertFile, KeyFile: config.KeyFile, TokenFile: config.TokenFile,
		Timeout: timeout, RetrievalTimeout: cmp.Or(config.Timeout, 2*time.Second),
		Discover:   !config.DisableDiscovery,
		UserAgent:  "quorumkeep-go/" + Version,
		Site:       config.Site,
		Trace:      config.Trace,
		LookupHost: net.DefaultResolver.LookupHost,
	})
	if err != nil {
		return nil, err
	}
	c := &Client{cluster: nodes}
	c.crypto = pb.NewCryptoServiceClient(c)
	c.cache = lease.New(&lease.SystemClock{}, leaseSource{c}, cmp.Or(config.MaxDataKeys, 10_000), timeout)
	return c, nil
}

// Close wipes the cached data keys, and closes the connections. Running and later calls fail with [ErrClosed].
func (c *Client) Close() error {
	c.cache.Close()
	c.cluster.Close()
	return nil
}

// Invoke serves the generated stubs, with failover. If the request has an empty request_id, all attempts get the
// same new one. A call may have several attempts and need not use gRPC, so call options are refused.
func (c *Client) Invoke(ctx context.Context, method string, args, reply any, opts ...grpc.CallOption) error {
	for _, option := range opts {
		if _, ok := option.(grpc.StaticMethodCallOption); !ok {
			return fault.Invalid("the call option %T is not supported; use the context for deadlines and headers", option)
		}
	}
	request, _ := args.(proto.Message)
	response, _ := reply.(proto.Message)
	if request == nil || response == nil {
		return fault.Invalid("%T and %T must be protobuf messages", args, reply)
	}
	return c.cluster.Invoke(ctx, method, request, response)
}

// NewStream serves the stub of StreamRetrieveKeys, and needs a certificate. The result is a plain gRPC stream
// to one node, without retries, timeout or trace hook.
func (c *Client) NewStream(ctx context.Context, desc *grpc.StreamDesc, method string, opts ...grpc.CallOption) (grpc.ClientStream, error) {
	return c.cluster.NewStream(ctx, desc, method, opts...)
}
