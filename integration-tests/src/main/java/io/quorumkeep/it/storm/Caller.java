// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.UseReceipt;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.storm.Call.Outcome;
import io.quorumkeep.it.storm.Call.Result;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ReactivateKeyRequest;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Sends operations to a fixed set of nodes: changes as the administrator, uses as a service. */
final class Caller implements AutoCloseable {
  static final String SERVICE = "service";

  private static final Duration DEADLINE = Duration.ofSeconds(6);
  private static final byte[] NO_CONTEXT = {};
  private static final Set<ErrorCode> DECISIONS =
      EnumSet.of(
          ErrorCode.NOT_FOUND,
          ErrorCode.ALREADY_EXISTS,
          ErrorCode.PERMISSION_DENIED,
          ErrorCode.FAILED_PRECONDITION,
          ErrorCode.INVALID_ARGUMENT);

  private final QuorumkeepClient administrator;
  private final QuorumkeepClient service;
  private final Map<String, byte[]> ciphertexts;

  /** All callers share {@code ciphertexts}, the latest of each key. */
  Caller(LocalCluster cluster, String addresses, Map<String, byte[]> ciphertexts) {
    this.administrator = cluster.client(LocalCluster.ADMIN, addresses);
    this.service = cluster.client(SERVICE, addresses);
    this.ciphertexts = ciphertexts;
  }

  static String fingerprint(RetrievedKey key) {
    return key.mapMaterial(bytes -> HexFormat.of().formatHex(Hashing.sha256(bytes), 0, Long.BYTES));
  }

  Result send(UUID requestId, Operation operation, String key) {
    QuorumkeepClient client = operation.isUse() ? service : administrator;
    try {
      return send(client.withDeadline(DEADLINE).withRequestId(requestId), operation, key);
    } catch (QuorumkeepException e) {
      if (DECISIONS.contains(e.code())) {
        return Result.error(Outcome.REFUSED, e.reason());
      }
      return Result.error(e.outcomeUnknown() ? Outcome.UNKNOWN : Outcome.FAILED, e.reason());
    }
  }

  private Result send(QuorumkeepClient client, Operation operation, String key) {
    QuorumkeepAdmin admin = client.admin();
    return switch (operation) {
      case CREATE_KEY -> changed(admin.createKey(CommonRequests.createKey(key)).getKey());
      case ROTATE_KEY -> changed(admin.rotateKey(CommonRequests.rotateKey(key)).getKey());
      case SUSPEND_KEY ->
          changed(admin.suspendKey(SuspendKeyRequest.newBuilder().setName(key).build()).getKey());
      case REACTIVATE_KEY ->
          changed(
              admin.reactivateKey(ReactivateKeyRequest.newBuilder().setName(key).build()).getKey());
      case REVOKE_KEY -> {
        RevocationReason reason = RevocationReason.REVOCATION_REASON_KEY_COMPROMISE;
        yield changed(admin.revokeKey(CommonRequests.revokeKey(key, reason)).getKey());
      }
      case CREATE_GRANT -> {
        admin.createGrant(grant(key));
        yield Result.changed(0);
      }
      case REVOKE_GRANT -> {
        admin.revokeGrant(
            RevokeGrantRequest.newBuilder().setName("grants/" + lastSegment(key)).build());
        yield Result.changed(0);
      }
      case RETRIEVE_KEY -> {
        try (RetrievedKey retrieved = client.retrieve(key)) {
          yield released(retrieved.receipt(), fingerprint(retrieved));
        }
      }
      case ENCRYPT -> encrypt(client, key);
      case DECRYPT -> decrypt(client, Objects.requireNonNull(ciphertexts.get(key)));
    };
  }

  private Result encrypt(QuorumkeepClient client, String key) {
    List<UseReceipt> receipts = new ArrayList<>();
    ciphertexts.put(
        key, client.withReceipts(receipts::add).encrypt(key, key.getBytes(UTF_8), NO_CONTEXT));
    return released(receipts.get(0), "");
  }

  private static Result decrypt(QuorumkeepClient client, byte[] ciphertext) {
    List<UseReceipt> receipts = new ArrayList<>();
    byte[] plaintext = client.withReceipts(receipts::add).decrypt(ciphertext, NO_CONTEXT);
    return released(receipts.get(0), new String(plaintext, UTF_8));
  }

  private static CreateGrantRequest grant(String key) {
    CreateGrantRequest uses =
        CommonRequests.allow(
            SERVICE,
            key,
            Permission.PERMISSION_RETRIEVE_KEY,
            Permission.PERMISSION_ENCRYPT,
            Permission.PERMISSION_DECRYPT);
    return uses.toBuilder().setGrantId(lastSegment(key)).build();
  }

  private static Result changed(Key key) {
    return Result.changed(key.getCurrentVersion());
  }

  private static Result released(UseReceipt receipt, String value) {
    int version = Integer.parseInt(lastSegment(receipt.keyVersion()));
    return Result.released(version, receipt.auditSequence(), value.intern());
  }

  private static String lastSegment(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  @Override
  public void close() {
    administrator.close();
    service.close();
  }
}
