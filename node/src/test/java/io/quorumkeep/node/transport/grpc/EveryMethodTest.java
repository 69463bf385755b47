// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.BatchCreateKeysResponse;
import io.quorumkeep.v1.BatchRetrieveKeysResponse;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.RetrieveKeyResult;
import io.quorumkeep.v1.StreamRetrieveKeysResponse;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for every method of the schema, also for those that are still to come. */
class EveryMethodTest {
  private static ApiFixture api;

  @BeforeAll
  static void start() {
    api = ApiFixture.start();
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  static Stream<String> methods() {
    return ApiMethods.all().stream().map(MethodDescriptor::getFullMethodName);
  }

  /** Without those that a node answers alone, because they must work without a leader. */
  static Stream<String> methodsThatTheLogJudges() {
    return methods()
        .filter(name ->
            !name.matches(".*/(Unseal|GetSealStatus|GetNodeStatus|ReadBackup|CheckLeases)"));
  }

  /** Without what a caller does with its own identity and token. */
  static Stream<String> methodsThatNeedAGrant() {
    return methodsThatTheLogJudges()
        .filter(name -> !name.matches(".*/((Create|Get|Renew)Token|GetCaller)"));
  }

  private static MethodDescriptor<?, ?> method(String name) {
    return ApiMethods.all().stream()
        .filter(method -> method.getFullMethodName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void givenSchema_whenRead_thenEveryPermissionIsAskedForSomewhere() {
    List<Permission> asked = new ArrayList<>();
    methods().forEach(name -> asked.addAll(permissions(name)));

    assertThat(EnumSet.copyOf(asked)).isEqualTo(EnumSet.allOf(Permission.class));
  }

  private static List<Permission> permissions(String method) {
    return OperationRegistry.permissionsOf(GrpcServices.schema(method(method)));
  }

  @ParameterizedTest
  @MethodSource("methodsThatNeedAGrant")
  void givenNoGrant_whenCalled_thenDeniedAndRecordedUnderItsPermission(String name) {
    MethodDescriptor<?, ?> method = method(name);

    ApiFixture.Refusal denial = denial(method, ApiMethods.wellFormed(method));

    assertThat(denial.reason()).isEqualTo("PERMISSION_DENIED");
    assertThat(denial.code()).isEqualTo(Status.Code.PERMISSION_DENIED);
    AuditRecord record = lastRecordOf("spiffe://quorumkeep.test/nobody");
    assertThat(record.getDecision()).isEqualTo(Decision.DECISION_DENIED);
    assertThat(permissions(name)).extracting(Enum::name).contains(record.getOperation());
  }

  /** The denial of a call, or of the one item in it. */
  private static ApiFixture.Refusal denial(MethodDescriptor<?, ?> method, byte[] request) {
    try {
      Object answer = ApiMethods.call(api.client("nobody"), method, request);
      if (answer instanceof ComputeResponse many) {
        return refusal(many.getResults(0).getError());
      }
      if (answer instanceof BatchCreateKeysResponse many) {
        return refusal(many.getResults(0).getError());
      }
      RetrieveKeyResult result =
          answer instanceof BatchRetrieveKeysResponse batch
              ? batch.getResults(0)
              : ((StreamRetrieveKeysResponse) answer).getResult();
      return refusal(result.getError());
    } catch (StatusRuntimeException e) {
      return refusal(e);
    }
  }

  private static AuditRecord lastRecordOf(String principal) {
    AuditServiceGrpc.AuditServiceBlockingStub audit = AuditServiceGrpc.newBlockingStub(api.admin());
    AuditRecord last = AuditRecord.getDefaultInstance();
    List<AuditRecord> records =
        audit
            .listAuditRecords(ListAuditRecordsRequest.newBuilder().setPageSize(1_000).build())
            .getRecordsList();
    for (AuditRecord record : records) {
      last = record.getPrincipal().equals(principal) ? record : last;
    }
    return last;
  }

  @ParameterizedTest
  @MethodSource("methods")
  void givenBytesThatAreNoMessage_whenSent_thenRefusedWithReason(String name) {
    byte[] garbage = {(byte) 0x0a, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 1};

    ApiFixture.Refusal refusal = refusal(() -> ApiMethods.call(api.admin(), method(name), garbage));

    assertThat(refusal.reason()).isEqualTo("MALFORMED_MESSAGE");
    assertThat(refusal.code()).isEqualTo(Status.Code.INVALID_ARGUMENT);
  }

  @ParameterizedTest
  @MethodSource("methods")
  void givenEmptyRequest_whenSent_thenAnsweredOrRefusedWithReason(String name) {
    try {
      Object answer = ApiMethods.call(api.admin(), method(name), new byte[0]);
      assertThat(answer).isNotNull();
    } catch (StatusRuntimeException e) {
      // Without a level the highest is meant, and the cluster may have that already.
      // Without an id the caller's own token is meant, and the caller has none.
      assertThat(refusal(e).reason().matches("FEATURE_LEVEL_NOT_HIGHER|TOKEN_NOT_FOUND"))
          .isEqualTo(refusal(e).code() != Status.Code.INVALID_ARGUMENT);
    }
  }

  @ParameterizedTest
  @MethodSource("methods")
  void givenUnaryMethod_whenCalledWithoutOrWithTwoMessages_thenRefused(String name) {
    MethodDescriptor<?, ?> method = method(name);
    if (!method.getType().clientSendsOneMessage()) {
      assertThat(ApiMethods.<Object>call(api.admin(), anyAnswer(method))).isNull();
      return;
    }
    byte[] request = ApiMethods.wellFormed(method);

    assertThat(refusal(() -> ApiMethods.call(api.admin(), method)).reason())
        .isEqualTo("MALFORMED_MESSAGE");
    // gRPC ends such a call by itself, and the endpoint hears nothing of it.
    assertThatThrownBy(() -> ApiMethods.call(api.admin(), method, request, request))
        .hasMessageStartingWith("CANCELLED");
  }

  @SuppressWarnings("unchecked") // what is answered is looked at as an object only
  private static MethodDescriptor<?, Object> anyAnswer(MethodDescriptor<?, ?> method) {
    return (MethodDescriptor<?, Object>) method;
  }

  @ParameterizedTest
  @MethodSource("methodsThatTheLogJudges")
  void givenNodeThatIsStopping_whenCalled_thenUnavailable(String name) {
    MethodDescriptor<?, ?> method = method(name);
    api.node().refuse(io.quorumkeep.node.state.commit.RequestFailure.SHUTTING_DOWN);
    try {
      ApiFixture.Refusal refusal = denial(method, ApiMethods.wellFormed(method));

      assertThat(refusal.reason()).isEqualTo("SHUTTING_DOWN");
      assertThat(refusal.code()).isEqualTo(Status.Code.UNAVAILABLE);
    } finally {
      api.node().refuse(null);
    }
  }
}
