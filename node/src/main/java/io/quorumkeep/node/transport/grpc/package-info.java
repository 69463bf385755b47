// SPDX-License-Identifier: Apache-2.0
/**
 * The client plane: {@code quorumkeep.v1} over gRPC with mutual TLS 1.3.
 *
 * <p>{@link io.quorumkeep.node.transport.grpc.GrpcServer} listens; {@link
 * io.quorumkeep.node.transport.grpc.GrpcServices} makes the endpoints, which hand each request to
 * the gateway. No rule is decided here. Around every call lies the guard ({@code
 * InterceptedService}): it turns away who has no identity and messages that are too large or none
 * at all, and ensures that no error leaves without {@code google.rpc.ErrorInfo} whose reason is in
 * {@link io.quorumkeep.node.api.operations.ErrorCatalog}.
 *
 * <p>Never uses the log or the store.
 */
@NullMarked
package io.quorumkeep.node.transport.grpc;

import org.jspecify.annotations.NullMarked;
