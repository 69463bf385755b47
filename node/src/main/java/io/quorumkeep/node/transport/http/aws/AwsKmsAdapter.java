// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.node.transport.http.ProtocolAdapter;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** Serves the clients of AWS KMS. */
public final class AwsKmsAdapter implements ProtocolAdapter {
  static final String REQUEST_ID = "x-amzn-RequestId";
  private static final String TARGET = "X-Amz-Target";

  private final KmsActions actions = new KmsActions();
  private final Authenticator authentication;
  private final TimeSource time;
  private final String account;

  public AwsKmsAdapter(Authenticator authentication, TimeSource time, String account) {
    this.authentication = authentication;
    this.time = time;
    this.account = account;
  }

  @Override
  public String name() {
    return "aws";
  }

  @Override
  public String requestIdHeader() {
    return REQUEST_ID;
  }

  @Override
  public boolean takes(HttpCall call) {
    return !call.header(TARGET).isEmpty();
  }

  @Override
  public CompletableFuture<HttpApiResponse> answer(HttpCall call) {
    // The SDKs send the same id with each attempt, so a change that is tried again acts once.
    String invocation = call.header("amz-sdk-invocation-id").toLowerCase(Locale.ROOT);
    if (KmsCall.isUuid(invocation)) {
      call.useRequestId(RequestId.parse(invocation));
    }
    SigV4Request signed = SigV4Request.of(call, "kms", time.now());
    return authentication
        .ofSignature(signed.accessKeyId(), signed::isMadeWith, call.caller())
        .thenCompose(
            who ->
                actions.answer(
                    call.header(TARGET),
                    new KmsCall(
                        call, who, account, signed.region(), JsonValue.parse(call.body()))));
  }

  @Override
  public HttpApiResponse refusal(HttpRefusal refusal) {
    return AwsError.answer(refusal);
  }
}
