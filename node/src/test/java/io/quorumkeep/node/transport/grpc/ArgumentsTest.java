// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.rpc.BadRequest;
import io.grpc.Status;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Wrong fields that the JSON of a script cannot say, or not in one line. */
class ArgumentsTest {
  private static ApiFixture api;
  private static KeyServiceGrpc.KeyServiceBlockingStub keys;

  @BeforeAll
  static void start() {
    api = ApiFixture.start();
    keys = KeyServiceGrpc.newBlockingStub(api.admin());
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static CreateKeyRequest.Builder key() {
    return CreateKeyRequest.newBuilder()
        .setParent("namespaces/a")
        .setKeyId("b")
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256);
  }

  private static void assertRefused(String reason, String field, ThrowingCallable call) {
    ApiFixture.Refusal refusal = refusal(call);
    assertThat(refusal.code()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(refusal.reason()).isEqualTo(reason);
    assertThat(refusal.detail(BadRequest.class).getFieldViolations(0).getField()).isEqualTo(field);
    assertThat(refusal.detail(BadRequest.class).getFieldViolations(0).getDescription())
        .isNotEmpty();
  }

  private static void assertKeyRefused(
      String reason, String field, CreateKeyRequest.Builder request) {
    assertRefused(reason, field, () -> keys.createKey(request.build()));
  }

  @Test
  void givenEditThatCannotBe_whenSent_thenRefused() {
    UpdateKeyRequest.Builder request = UpdateKeyRequest.newBuilder();
    request.getKeyBuilder().setName("namespaces/a/keys/b");
    request.getUpdateMaskBuilder().addPaths("Labels");
    assertRefused("INVALID_ARGUMENT", "update_mask", () -> keys.updateKey(request.build()));

    request.getUpdateMaskBuilder().setPaths(0, "scheduled_activation_time");
    for (long seconds : new long[] {0, -1, 253_402_300_800L}) {
      request.getKeyBuilder().getScheduledActivationTimeBuilder().setSeconds(seconds);
      assertRefused(
          "INVALID_ARGUMENT",
          "key.scheduled_activation_time",
          () -> keys.updateKey(request.build()));
    }
  }

  @Test
  void givenPeriods_whenOutOfRange_thenRefused() {
    assertKeyRefused(
        "INVALID_ARGUMENT", "originator_usage_period", key().setOriginatorUsagePeriod(seconds(0)));
    assertKeyRefused(
        "INVALID_ARGUMENT", "originator_usage_period", key().setOriginatorUsagePeriod(seconds(-5)));
    assertKeyRefused(
        "INVALID_ARGUMENT",
        "originator_usage_period",
        key().setOriginatorUsagePeriod(seconds(Long.MAX_VALUE)));
    assertKeyRefused(
        "INVALID_ARGUMENT",
        "originator_usage_period",
        key().setOriginatorUsagePeriod(Duration.newBuilder().setSeconds(5).setNanos(-1)));
    assertKeyRefused(
        "INVALID_ARGUMENT",
        "originator_usage_period",
        key().setOriginatorUsagePeriod(Duration.newBuilder().setNanos(Integer.MIN_VALUE)));
    assertKeyRefused(
        "INVALID_ARGUMENT",
        "recipient_usage_period",
        key().setOriginatorUsagePeriod(seconds(10)).setRecipientUsagePeriod(seconds(5)));
    assertKeyRefused(
        "INVALID_ARGUMENT", "originator_usage_period", key().setRecipientUsagePeriod(seconds(5)));
  }

  private static Duration seconds(long seconds) {
    return Duration.newBuilder().setSeconds(seconds).build();
  }

  @Test
  void givenTimes_whenOutOfRangeOrOutOfPlace_thenRefused() {
    RevokeKeyRequest.Builder compromise =
        RevokeKeyRequest.newBuilder()
            .setName("namespaces/a/keys/b")
            .setReason(RevocationReason.REVOCATION_REASON_KEY_COMPROMISE);
    for (Timestamp wrong :
        new Timestamp[] {
          Timestamp.getDefaultInstance(),
          Timestamp.newBuilder().setSeconds(-1).build(),
          Timestamp.newBuilder().setSeconds(Long.MAX_VALUE).build(),
          Timestamp.newBuilder().setSeconds(Long.MIN_VALUE).build(),
          Timestamp.newBuilder().setSeconds(253_402_300_800L).build(),
          Timestamp.newBuilder().setSeconds(5).setNanos(-1).build(),
          Timestamp.newBuilder().setSeconds(5).setNanos(1_000_000_000).build()
        }) {
      assertRefused(
          "INVALID_ARGUMENT",
          "compromise_time",
          () -> keys.revokeKey(compromise.setCompromiseTime(wrong).build()));
    }
    assertRefused(
        "INVALID_ARGUMENT",
        "compromise_time",
        () ->
            keys.revokeKey(
                compromise
                    .setCompromiseTime(Timestamp.newBuilder().setSeconds(5))
                    .setReason(RevocationReason.REVOCATION_REASON_SUPERSEDED)
                    .build()));
  }

  @Test
  void givenLabels_whenTooMany_thenRefused() {
    CreateKeyRequest.Builder many = key();
    for (int i = 0; i < 51; i++) {
      many.putLabels("l" + i, "");
    }
    assertKeyRefused("INVALID_ARGUMENT", "labels", many);
  }

  @Test
  void givenFieldOfLaterSchema_whenSent_thenRefusedSayingSo() {
    UnknownFieldSet later =
        UnknownFieldSet.newBuilder()
            .addField(
                999,
                UnknownFieldSet.Field.newBuilder()
                    .addLengthDelimited(ByteString.copyFromUtf8("later"))
                    .build())
            .build();

    ApiFixture.Refusal refusal =
        refusal(() -> keys.createKey(key().setKeyId("later").setUnknownFields(later).build()));

    assertThat(refusal.reason()).isEqualTo("FEATURE_NOT_ENABLED");
    assertThat(refusal.status().getMessage()).contains("field 999");
  }
}
