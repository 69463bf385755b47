// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** Serves the clients of AWS KMS. */
public final class AwsKmsAdapter extends AwsAdapter {
  private static final String TARGET = "X-Amz-Target";

  private final KmsActions actions = new KmsActions();

  public AwsKmsAdapter(Authenticator authentication, TimeSource time, String account) {
    super(authentication, time, account);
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
    SigV4Request signed = signature(call, "kms");
    return signer(call, signed)
        .thenCompose(who ->
            actions.answer(
                call.header(TARGET),
                new KmsCall(call, who, account, signed.region(), JsonValue.parse(call.body()))));
  }

  @Override
  public HttpApiResponse refusal(HttpRefusal refusal) {
    return AwsError.answer(refusal);
  }

  @Override
  public String callName(HttpCall call) {
    return call.header("X-Amz-Target");
  }

  @Override
  public RejectionReason reasonOf(HttpRefusal refusal) {
    return switch (AwsError.of(refusal)) {
      case DISABLED, INVALID_STATE -> RejectionReason.KEY_STATE_FORBIDS;
      case INVALID_KEY_USAGE -> RejectionReason.KEY_USAGE_FORBIDS;
      case NOT_FOUND -> RejectionReason.KEY_NOT_FOUND;
      default -> RejectionReason.INVALID_ARGUMENT;
    };
  }
}
