// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.Permission;
import java.time.Duration;

/** The requests that several scripts send. The administrator makes the changes. */
record ScriptRequests(RequestFactory calls) {
  /** Every aimed run has this key. It is the one that the generators of requests name. */
  static final KeyName KEY = new KeyName("ns0", "key-0");

  static final KeyName OTHER = named("other");
  static final Principal APP = new Principal(RequestFactory.APPS + "app-2");

  static KeyName named(String id) {
    return new KeyName("ns0", id);
  }

  /** An AES key that can be retrieved and destroyed, and that never ends. */
  static CreateKeyRequest.Builder newKey(KeyName name) {
    return CreateKeyRequest.newBuilder()
        .setParent("namespaces/" + name.namespace())
        .setKeyId(name.key())
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
        .addUsages(KeyUsage.KEY_USAGE_ENCRYPT)
        .addUsages(KeyUsage.KEY_USAGE_DECRYPT)
        .setExportable(true)
        .setDeletable(true)
        .setWithoutEnd(true);
  }

  SimRequest create(KeyName name) {
    return create(newKey(name));
  }

  SimRequest create(CreateKeyRequest.Builder key) {
    return of(SimOperation.CREATE, key.build());
  }

  SimRequest rotate(KeyName key) {
    return of(SimOperation.ROTATE, KeyRequests.rotation(key));
  }

  SimRequest suspend(KeyName key) {
    return change(SimOperation.SUSPEND, new KeyCommand.Suspend(key, 0, ""));
  }

  /** The key is destroyed after seven days. */
  SimRequest scheduleDestruction(KeyName key) {
    return change(
        SimOperation.SCHEDULE_DESTRUCTION,
        new KeyCommand.ScheduleDestruction(key, 0, Duration.ofDays(7), ""));
  }

  SimRequest erase() {
    return of(SimOperation.FINALIZE, FinalizeDestructionRequest.getDefaultInstance());
  }

  /** Lets the application encrypt, which no other grant does. */
  SimRequest grantEncryption(String id, GrantConditions.Builder conditions) {
    return of(
        SimOperation.CHANGE_CONDITIONS,
        CreateGrantRequest.newBuilder()
            .setGrantId(id)
            .setPrincipal(APP.uri())
            .setResource("*")
            .setEffect(Effect.EFFECT_ALLOW)
            .addPermissions(Permission.PERMISSION_ENCRYPT)
            .setConditions(conditions)
            .build());
  }

  SimRequest revokeGrant(String id) {
    return of(SimOperation.UNGRANT, ApiRequests.message(new PolicyCommand.Revoke(id)));
  }

  /** Revokes the grant with which applications retrieve keys. */
  SimRequest revokeFirstGrant() {
    return revokeGrant("g0");
  }

  /** The application retrieves the key for two operations. */
  SimRequest retrieve(KeyName key) {
    calls.beginNext();
    return new SimRequest(
        SimOperation.RETRIEVE, APP, calls.newId(), new KeyVersionName(key, 0), 2, 0, null);
  }

  /** The application encrypts one byte with the first key. */
  SimRequest encrypt(String associatedData) {
    calls.beginNext();
    Message request =
        EncryptRequest.newBuilder()
            .setName(KEY.toString())
            .setPlaintext(ByteString.copyFromUtf8("x"))
            .setAssociatedData(ByteString.copyFromUtf8(associatedData))
            .build();
    return new SimRequest(
        SimOperation.ENCRYPT, APP, calls.newId(), new KeyVersionName(KEY, 0), 1, 1, request);
  }

  SimRequest change(SimOperation operation, KeyCommand command) {
    return of(operation, ApiRequests.message(command));
  }

  SimRequest of(SimOperation operation, Message request) {
    return by(Simulation.ADMIN, operation, request);
  }

  SimRequest by(Principal caller, SimOperation operation, Message request) {
    calls.beginNext();
    return calls.call(operation, caller, request);
  }
}
