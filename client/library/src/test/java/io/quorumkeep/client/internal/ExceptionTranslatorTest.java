// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.grpc.protobuf.StatusProto;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.QuorumkeepException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExceptionTranslatorTest {
  @ParameterizedTest
  @CsvSource({"OUTCOME_UNKNOWN, DEADLINE_EXCEEDED, true", "SEALED, UNAVAILABLE, false"})
  void givenResponseAfterTheDeadline_whenTranslated_thenOnlyAnUnknownOutcomeIsATimeout(
      String reason, ErrorCode code, boolean isUnknown) {
    ErrorInfo info = ErrorInfo.newBuilder().setDomain("quorumkeep.io").setReason(reason).build();
    Status status =
        Status.newBuilder().setCode(Code.UNAVAILABLE_VALUE).addDetails(Any.pack(info)).build();

    QuorumkeepException failure =
        ExceptionTranslator.ofLateCall(StatusProto.toStatusRuntimeException(status), "id");

    assertThat(failure.code()).isEqualTo(code);
    assertThat(failure.outcomeUnknown()).isEqualTo(isUnknown);
  }
}
