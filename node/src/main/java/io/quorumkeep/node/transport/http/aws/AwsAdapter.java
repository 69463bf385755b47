// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.node.transport.http.ProtocolAdapter;
import java.util.concurrent.CompletableFuture;

/** What the services of AWS have in common: an account, and requests that are signed. */
abstract class AwsAdapter implements ProtocolAdapter {
  private final Authenticator authentication;
  private final TimeSource time;

  /** The one that ARNs name. */
  final String account;

  AwsAdapter(Authenticator authentication, TimeSource time, String account) {
    this.authentication = authentication;
    this.time = time;
    this.account = account;
  }

  @Override
  public final String name() {
    return "aws";
  }

  @Override
  public final String requestIdHeader() {
    return "x-amzn-RequestId";
  }

  final SigV4Request signature(HttpCall call, String service) {
    return SigV4Request.of(call, service, time.now());
  }

  final CompletableFuture<CallerIdentity> signer(HttpCall call, SigV4Request signed) {
    return authentication.ofSignature(signed.accessKeyId(), signed::isMadeWith, call.caller());
  }
}
