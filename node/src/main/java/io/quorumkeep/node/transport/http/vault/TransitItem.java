// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeResult;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One computation: what the gateway is asked, and how Vault would say the outcome.
 *
 * @param result makes the fields of the result from the response; it may refuse the response
 * @param forged the result if the gateway finds the input forged; null if that is an error
 */
record TransitItem(
    Message request,
    Function<Message, Consumer<JsonOutput>> result,
    @Nullable Consumer<JsonOutput> forged) {

  static <A extends Message> TransitItem of(
      Message request, Class<A> answer, Function<A, Consumer<JsonOutput>> result) {
    return new TransitItem(request, result.compose(answer::cast), null);
  }

  CompletableFuture<HttpApiResponse> askAlone(TransitCall call, String reference) {
    Consumer<JsonOutput> echo =
        reference.isEmpty() ? out -> {} : out -> out.text("reference", reference);
    CompletableFuture<HttpApiResponse> asked =
        call.ask(
            request,
            (Message answer) -> VaultResponses.transit(echo.andThen(result.apply(answer))));
    Consumer<JsonOutput> outcome = forged;
    return outcome == null
        ? asked
        : VaultResponses.recover(
            asked,
            Set.of(VaultResponses.INPUT_REFUSED),
            () -> CompletableFuture.completedFuture(VaultResponses.transit(echo.andThen(outcome))));
  }

  ComputeItem inBatch() {
    for (FieldDescriptor field : ComputeItem.getDescriptor().getFields()) {
      if (field.getMessageType().equals(request.getDescriptorForType())) {
        return ComputeItem.newBuilder().setField(field, request).build();
      }
    }
    throw new IllegalStateException("Compute does not take this request");
  }

  /** The fields of the result. An error of the gateway is thrown. */
  Consumer<JsonOutput> resultInBatch(ComputeResult outcome) {
    if (!outcome.hasError()) {
      int number = outcome.getOutcomeCase().getNumber();
      return result.apply(
          (Message) outcome.getField(ComputeResult.getDescriptor().findFieldByNumber(number)));
    }
    if (forged != null
        && VaultResponses.reason(outcome.getError()).equals(VaultResponses.INPUT_REFUSED)) {
      return forged;
    }
    throw new HttpRefusal(outcome.getError());
  }
}
