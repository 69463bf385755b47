// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.node.transport.http.ProtocolAdapter;
import java.util.concurrent.CompletableFuture;

/** Serves the clients of AWS KMS. */
public final class AwsKmsAdapter implements ProtocolAdapter {
  private static final String TARGET = "X-Amz-Target";

  private final KmsActions actions = new KmsActions();
  private final Authenticator authentication;
  private final TimeSource time;

  public AwsKmsAdapter(Authenticator authentication, TimeSource time) {
    this.authentication = authentication;
    this.time = time;
  }

  @Override
  public String name() {
    return "aws";
  }

  @Override
  public boolean takes(HttpCall call) {
    return !call.header(TARGET).isEmpty();
  }

  @Override
  public CompletableFuture<HttpApiResponse> answer(HttpCall call) {
    if (!call.verb().equals("POST") || !call.rawPath().equals("/") || !call.rawQuery().isEmpty()) {
      throw AwsError.UNKNOWN_OPERATION.because(
          "requests must be a POST to /: set the endpoint without a path");
    }
    SigV4Request signed;
    try {
      signed = SigV4Request.of(call, time.now());
    } catch (HttpRefusal refusal) {
      call.loginFailed(refusal.status().getMessage());
      throw refusal;
    }
    return authentication
        .ofSignature(signed.accessKeyId(), signed::isMadeWith, call.caller())
        .thenCompose(
            who ->
                actions.answer(
                    call.header(TARGET),
                    new KmsCall(call, who, signed.region(), JsonValue.parse(call.body()))));
  }

  @Override
  public HttpApiResponse refusal(HttpRefusal refusal) {
    return AwsError.answer(refusal);
  }
}
