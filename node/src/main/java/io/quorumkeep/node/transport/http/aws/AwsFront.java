// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.auth.Authentication;
import io.quorumkeep.node.runtime.time.Time;
import io.quorumkeep.node.transport.http.Front;
import io.quorumkeep.node.transport.http.HttpAnswer;
import io.quorumkeep.node.transport.http.HttpCall;
import java.util.concurrent.CompletableFuture;

/** Serves the clients of AWS KMS. */
public final class AwsFront implements Front {
  private static final String TARGET = "X-Amz-Target";

  private final KmsActions actions = new KmsActions();
  private final Authentication authentication;
  private final Time time;

  public AwsFront(Authentication authentication, Time time) {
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
  public CompletableFuture<HttpAnswer> answer(HttpCall call) {
    if (!call.verb().equals("POST") || !call.rawPath().equals("/") || !call.rawQuery().isEmpty()) {
      throw AwsError.UNKNOWN_OPERATION.because(
          "requests must be a POST to /: set the endpoint without a path");
    }
    SignedRequest signed;
    try {
      signed = SignedRequest.of(call, time.now());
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
  public HttpAnswer refusal(HttpRefusal refusal) {
    return AwsError.answer(refusal);
  }
}
