// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.api.operations.TimeMessages;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateGrantResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.ForgetBackupArchiveRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.RevokeGrantResponse;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.RevokeKeyResponse;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateRootKeysRequest;
import io.quorumkeep.v1.RotationPolicy;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.ScheduleDestructionResponse;
import io.quorumkeep.v1.SealRequest;
import io.quorumkeep.v1.SealResponse;
import io.quorumkeep.v1.SuspendKeyRequest;
import io.quorumkeep.v1.SuspendKeyResponse;
import io.quorumkeep.v1.WaiveOffsitePolicyRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Adds, uses and restricts keys. It lifts no restriction, so each must hold from then on. */
final class DisasterWorkload {
  private static final String NAMESPACE = "pay";
  private static final int ATTEMPTS = 5;

  private final SimAdminClient client;
  private final SeededRandom random;
  private final DisasterInvariants invariants;
  private final StateReader committed;
  private final List<KeyName> keys = new ArrayList<>();
  private int requests;
  private int responses;

  DisasterWorkload(SimAdminClient client, DisasterInvariants invariants) {
    this.client = client;
    this.random = client.random();
    this.invariants = invariants;
    this.committed = client.world().truth().state();
  }

  int requests() {
    return requests;
  }

  int responses() {
    return responses;
  }

  /** Aims at the newest committed versions, which no real caller would know of yet. */
  void next() {
    requests++;
    List<Key> existing = keys.stream().map(committed::key).filter(Objects::nonNull).toList();
    if (existing.isEmpty() || random.chance(80)) {
      create();
      return;
    }
    Key key = random.chance(500) ? existing.get(existing.size() - 1) : random.pick(existing);
    KeyVersionName any = new KeyVersionName(key.name(), random.between(1, key.currentVersion()));
    switch (random.below(24)) {
      case 0, 1, 2, 3, 4 ->
          send(
              RotateKeyRequest.newBuilder()
                  .setName(key.name().toString())
                  .addAllAttributes(nameOf(key.name())));
      case 5, 6, 7 -> retrieve(new KeyVersionName(key.name(), key.currentVersion()));
      case 8 -> suspend(any);
      case 9 -> revoke(any);
      case 10, 11 -> changeGrant();
      case 12 -> destroy(any);
      default -> encrypt(key.name());
    }
  }

  void erase() {
    send(FinalizeDestructionRequest.newBuilder());
  }

  void rotateRootKeys() {
    invariants.count("root key rotations");
    send(RotateRootKeysRequest.newBuilder());
  }

  /** The archiver registers the archive again, and until then nothing new may be used. */
  void forgetArchive() {
    sendApproved(
        "forget",
        GuardedAction.ofOffsite(GuardedOperation.FORGET_BACKUP_ARCHIVE, "archives/main"),
        ForgetBackupArchiveRequest.newBuilder()
            .setArchive("main")
            .setProposal("proposals/forget")
            .build());
  }

  /** Only what is recorded as waived may be lost afterward. */
  void waive() {
    Duration duration = Duration.ofMinutes(5);
    sendApproved(
        "waive",
        GuardedAction.ofOffsite(GuardedOperation.WAIVE_OFFSITE_POLICY, duration.toString()),
        WaiveOffsitePolicyRequest.newBuilder()
            .setDuration(TimeMessages.of(duration))
            .setProposal("proposals/waive")
            .setReason("the bucket is down")
            .build());
  }

  /** Proposes the action, has an officer approve it, and then sends the request. */
  private void sendApproved(String id, GuardedAction action, Message request) {
    Principal officer = new Principal(RequestFactory.OFFICERS + "officer-0");
    Message grant =
        CreateGrantRequest.newBuilder()
            .setGrantId("officer-" + id)
            .setPrincipal(officer.uri())
            .setResource("*")
            .addPermissions(Permission.PERMISSION_APPROVE_PROPOSAL)
            .setEffect(Effect.EFFECT_ALLOW)
            .build();
    Message proposal =
        ApiRequests.message(new GovernanceCommand.CreateProposal(id, action, "", null));
    Message approval = ApiRequests.message(new GovernanceCommand.ApproveProposal(id, ""));
    var unused =
        retry(Simulation.ADMIN, grant, ATTEMPTS)
            .thenCompose(granted -> retry(Simulation.ADMIN, proposal, ATTEMPTS))
            .thenCompose(proposed -> retry(officer, approval, ATTEMPTS))
            .thenCompose(approved -> retry(Simulation.ADMIN, request, ATTEMPTS));
  }

  /** Completes normally in any case, because a call that failed may have taken effect. */
  private CompletableFuture<Void> retry(Principal caller, Message request, int attempts) {
    return attempts == 0
        ? CompletableFuture.completedFuture(null)
        : client
            .call(caller, request, Message.class)
            .thenAccept(response -> {})
            .exceptionallyCompose(failure -> retry(caller, request, attempts - 1));
  }

  void seal() {
    send(
        SealRequest.newBuilder(),
        SealResponse.class,
        response ->
            invariants.restricted(
                response.getOffsite(), "the seal", state -> state.seal().inForce()));
  }

  /** Asks for one more key, and returns its name. */
  KeyName createNext() {
    requests++;
    create();
    return keys.get(keys.size() - 1);
  }

  private void create() {
    KeyName name = new KeyName(NAMESPACE, "k" + requests);
    keys.add(name);
    send(
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/" + NAMESPACE)
            .setKeyId(name.key())
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
            .addAllAttributes(nameOf(name))
            .setExportable(true)
            .setDeletable(true)
            .setRotationPolicy(RotationPolicy.newBuilder().setMaxOperations(random.below(4))));
  }

  /** A Name that moves with each rotation, so that the index changes too. */
  private List<Attribute> nameOf(KeyName key) {
    return !Feature.VERSION_ATTRIBUTES.isEnabledAt(committed.features().level())
        ? List.of()
        : List.of(Attribute.newBuilder().setName("Name").setValue(key.key()).build());
  }

  void encrypt(KeyName key) {
    String plaintext = "message " + requests;
    send(
        EncryptRequest.newBuilder()
            .setName(key.toString())
            .setPlaintext(ByteString.copyFromUtf8(plaintext)),
        EncryptResponse.class,
        response -> invariants.encrypted(response, plaintext));
  }

  private void retrieve(KeyVersionName name) {
    send(
        RetrieveKeyRequest.newBuilder().setName(name.toString()),
        RetrieveKeyResponse.class,
        response -> invariants.released(response));
  }

  void suspend(KeyVersionName name) {
    send(
        SuspendKeyRequest.newBuilder().setName(name.toString()),
        SuspendKeyResponse.class,
        response ->
            invariants.restricted(
                response.getOffsite(),
                "the suspension of " + name,
                has(name, version -> version.state() != KeyState.ACTIVE)));
  }

  void revoke(KeyVersionName name) {
    send(
        RevokeKeyRequest.newBuilder()
            .setName(name.toString())
            .setReason(RevocationReason.REVOCATION_REASON_KEY_COMPROMISE),
        RevokeKeyResponse.class,
        response ->
            invariants.restricted(
                response.getOffsite(),
                "the revocation of " + name,
                has(
                    name,
                    version ->
                        version.state() == KeyState.COMPROMISED
                            || version.state() == KeyState.DESTROYED)));
  }

  private void destroy(KeyVersionName name) {
    send(
        ScheduleDestructionRequest.newBuilder().setName(name.toString()),
        ScheduleDestructionResponse.class,
        response ->
            invariants.restricted(
                response.getOffsite(),
                "the destruction of " + name,
                has(name, version -> version.destruction() != null || version.material() == null)));
  }

  private void changeGrant() {
    String id = "g" + requests;
    Predicate<StateReader> exists =
        state ->
            state.grants("", Integer.MAX_VALUE).stream().anyMatch(grant -> grant.id().equals(id));
    boolean denies = random.chance(300);
    send(
        CreateGrantRequest.newBuilder()
            .setGrantId(id)
            .setPrincipal("spiffe://example.org/app")
            .setResource("*")
            .addPermissions(Permission.PERMISSION_DECRYPT)
            .setEffect(denies ? Effect.EFFECT_DENY : Effect.EFFECT_ALLOW),
        CreateGrantResponse.class,
        created -> {
          if (denies) {
            invariants.restricted(created.getOffsite(), "the deny " + id, exists);
          } else {
            send(
                RevokeGrantRequest.newBuilder().setName("grants/" + id),
                RevokeGrantResponse.class,
                revoked ->
                    invariants.restricted(
                        revoked.getOffsite(), "the revocation of " + id, exists.negate()));
          }
        });
  }

  private static Predicate<StateReader> has(KeyVersionName name, Predicate<KeyVersion> expected) {
    return state -> {
      KeyVersion version = state.version(name.key(), name.version());
      return version != null && expected.test(version);
    };
  }

  private void send(Message.Builder request) {
    send(request, Message.class, response -> {});
  }

  /**
   * A failed call promises nothing. The callback is an event, so no future hides what it throws.
   */
  private <A extends Message> void send(Message.Builder request, Class<A> type, Consumer<A> then) {
    var unused =
        client
            .call(request.build(), type)
            .thenAccept(response -> {
              responses++;
              client.world().loop().after(0, client.life(), () -> then.accept(response));
            });
  }
}
