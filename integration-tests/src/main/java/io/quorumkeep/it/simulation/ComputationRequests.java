// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.operations.TimeMessages;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.v1.AgreeKeyRequest;
import io.quorumkeep.v1.AgreeKeyResponse;
import io.quorumkeep.v1.CheckLeasesRequest;
import io.quorumkeep.v1.DecapsulateRequest;
import io.quorumkeep.v1.DecapsulateResponse;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.DeriveKeyRequest;
import io.quorumkeep.v1.DeriveKeyResponse;
import io.quorumkeep.v1.EncapsulateRequest;
import io.quorumkeep.v1.EncapsulateResponse;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.ExportKeyResponse;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.GenerateDataKeyPairResponse;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GenerateMacResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.ReEncryptResponse;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.UnwrapKeyRequest;
import io.quorumkeep.v1.UnwrapKeyResponse;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.VerifyMacResponse;
import io.quorumkeep.v1.VerifyRequest;
import io.quorumkeep.v1.VerifyResponse;
import io.quorumkeep.v1.WrapKeyRequest;
import io.quorumkeep.v1.WrapKeyResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Generates the requests of the crypto service. What one of them makes, a later one gives back: it
 * must decrypt, verify or unwrap after any number of crashes, rotations and erasures.
 */
final class ComputationRequests {
  /** What an Ed25519 data key pair counts against a budget. */
  private static final int DATA_KEY_PAIR_BYTES = 256;

  private static final int REMEMBERED = 20;
  private static final int LEASES_IN_A_CHECK = 4;
  private static final ByteString CONTEXT = ByteString.copyFromUtf8("context=1");
  private static final com.google.protobuf.Duration LEASE = TimeMessages.of(Duration.ofMinutes(5));

  /** Those that need nothing that the cluster made before. */
  private static final List<KeyUseModel> FIRST_USES =
      List.of(
          KeyUseModel.ENCRYPT,
          KeyUseModel.GENERATE_DATA_KEY,
          KeyUseModel.WRAP_KEY,
          KeyUseModel.SIGN,
          KeyUseModel.GENERATE_MAC,
          KeyUseModel.DERIVE_KEY,
          KeyUseModel.AGREE_KEY,
          KeyUseModel.ENCAPSULATE,
          KeyUseModel.GET_PUBLIC_KEY,
          KeyUseModel.EXPORT_KEY);

  private final RequestFactory calls;
  private final SimulationPlan plan;
  private final TargetVersionPicker targets;
  private final SeededRandom random;
  private final KeyTransferRequests transfers;
  private final List<Supplier<SimRequest>> later = new ArrayList<>();
  private final Map<Principal, List<Long>> leases = new LinkedHashMap<>();
  private final Map<String, ByteString> results = new HashMap<>();
  private final Set<ByteString> ciphertexts = new HashSet<>();

  ComputationRequests(
      RequestFactory calls, SimulationPlan plan, TargetVersionPicker targets, SeededRandom random) {
    this.calls = calls;
    this.plan = plan;
    this.targets = targets;
    this.random = random;
    this.transfers = new KeyTransferRequests(calls, targets, random);
  }

  /** By an application, so that grants with conditions decide. Its items share a record. */
  SimRequest encrypt() {
    KeyVersionName active = random.chance(850) ? targets.active(random) : null;
    KeyName key = active == null ? calls.key() : active.key();
    int items = random.chance(700) ? 1 : random.between(2, 9);
    return checked(KeyUseModel.ENCRYPT, key, encrypt(SimOperation.ENCRYPT, key, items));
  }

  SimRequest any() {
    if (!later.isEmpty() && random.chance(450)) {
      return giveBack();
    }
    KeyVersionName active = random.chance(900) ? targets.active(random) : null;
    KeyName key = active == null ? calls.key() : active.key();
    KeyKindModel kind = targets.kindOf(key);
    List<KeyUseModel> suitable =
        FIRST_USES.stream()
            .filter(
                use -> kind.computes(use) && (use != KeyUseModel.EXPORT_KEY || random.chance(300)))
            .toList();
    KeyUseModel use = random.pick(suitable.isEmpty() || random.chance(80) ? FIRST_USES : suitable);
    return checked(use, key, first(use, key, kind));
  }

  /** Decrypts, verifies or unwraps what an earlier request made. */
  SimRequest giveBack() {
    return random.pick(later).get();
  }

  SimRequest checkLeases() {
    if (leases.isEmpty() || !Feature.ACCOUNTS.isEnabledAt(calls.level())) {
      return any();
    }
    Principal holder = random.pick(List.copyOf(leases.keySet()));
    List<Long> all = leases.getOrDefault(holder, List.of());
    List<Long> newest = all.subList(Math.max(0, all.size() - LEASES_IN_A_CHECK), all.size());
    return calls.call(
        SimOperation.CHECK_LEASES,
        holder,
        CheckLeasesRequest.newBuilder().addAllAuditSequences(newest).build());
  }

  private SimRequest checked(KeyUseModel use, KeyName key, SimRequest request) {
    return targets.kindOf(key).computes(use) ? request : request.expecting(Expectation.NONE);
  }

  private SimRequest first(KeyUseModel use, KeyName key, KeyKindModel kind) {
    KeyVersionName current = new KeyVersionName(key, 0);
    return switch (use) {
      case ENCRYPT -> encrypt(SimOperation.COMPUTE, key, 1);
      case GENERATE_DATA_KEY ->
          kind.has("derived") || random.chance(750) ? dataKey(key) : dataKeyPair(key);
      case WRAP_KEY -> wrap(key);
      case SIGN -> sign(key);
      case GENERATE_MAC -> mac(key);
      case ENCAPSULATE -> encapsulate(key);
      case DERIVE_KEY ->
          protect(key, 32, DeriveKeyRequest.newBuilder().setLength(32))
              .expecting(
                  Expectation.of(
                      DeriveKeyResponse.class,
                      made -> isAsBefore(use, made.getName(), made.getDerivedKey())));
      case AGREE_KEY ->
          process(
                  current,
                  AgreeKeyRequest.newBuilder().setPeerPublicKey(transfers.peerKeyFor(kind)))
              .expecting(
                  Expectation.of(
                      AgreeKeyResponse.class,
                      made -> isAsBefore(use, made.getName(), made.getSharedSecret())));
      case EXPORT_KEY ->
          process(current, transfers.export())
              .expecting(
                  Expectation.of(
                      ExportKeyResponse.class,
                      made ->
                          isAsBefore(
                              use, made.getName(), transfers.open(made.getWrappedMaterial()))));
      default -> publicKey(key, kind);
    };
  }

  /** Whether a computation without randomness gives what it gave before for this version. */
  private boolean isAsBefore(KeyUseModel use, String version, ByteString result) {
    return result.equals(results.computeIfAbsent(use + " " + version, first -> result));
  }

  private SimRequest encrypt(SimOperation operation, KeyName key, int items) {
    ByteString plaintext = random.bytes(random.between(1, 32));
    ByteString data = ConditionalGrantGenerator.associatedData(random);
    KeyKindModel kind = targets.kindOf(key);
    boolean namesVersion =
        plan.broad() && Feature.EXPECTED_VERSIONS.isEnabledAt(calls.level()) && random.chance(150);
    int version = namesVersion ? random.between(1, 3) : 0;
    Message request =
        EncryptRequest.newBuilder()
            .setName(key.toString())
            .setKeyVersion(version)
            .setPlaintext(plaintext)
            .setAssociatedData(data)
            .setContext(contextOf(key))
            .setAllowCompact(kind.has("standard_aead"))
            .build();
    return new SimRequest(
            operation,
            calls.principal(operation),
            calls.newId(),
            new KeyVersionName(key, version),
            items,
            (long) items * plaintext.size(),
            request)
        .expecting(
            Expectation.of(
                EncryptResponse.class,
                made -> {
                  decryptLater(
                      new Encrypted(made.getName(), made.getCiphertext(), data, plaintext));
                  // Equal ciphertexts of equal plaintexts show that a nonce was used twice.
                  return ciphertexts.add(made.getCiphertext()) || kind.has("convergent");
                }));
  }

  private SimRequest dataKey(KeyName key) {
    GenerateDataKeyRequest.Builder request =
        GenerateDataKeyRequest.newBuilder().setLength(32).setContext(contextOf(key));
    SimRequest call = protect(key, 32, random.chance(700) ? request.setLease(LEASE) : request);
    if (request.hasLease() && !targets.kindOf(key).isSecretKey()) {
      // The node refuses this after the log has allowed the use, like any computation that the
      // algorithm lacks.
      return call.expecting(Expectation.NONE);
    }
    return call.expecting(
        Expectation.remembering(
            GenerateDataKeyResponse.class,
            made -> {
              decryptLater(
                  new Encrypted(
                      made.getName(), made.getCiphertext(), ByteString.EMPTY, made.getPlaintext()));
              if (made.hasLease()) {
                leased(call.principal(), made.getAuditSequence());
              }
            }));
  }

  private SimRequest dataKeyPair(KeyName key) {
    return protect(
            key,
            DATA_KEY_PAIR_BYTES,
            GenerateDataKeyPairRequest.newBuilder()
                .setAlgorithmValue(KeyAlgorithm.ED25519.number()))
        .expecting(
            Expectation.remembering(
                GenerateDataKeyPairResponse.class,
                made ->
                    decryptLater(
                        new Encrypted(
                            made.getName(),
                            made.getCiphertext(),
                            ByteString.EMPTY,
                            made.getPrivateKey()))));
  }

  private record Encrypted(
      String version, ByteString ciphertext, ByteString associatedData, ByteString plaintext) {}

  private void decryptLater(Encrypted made) {
    later(() -> random.chance(250) ? reEncrypt(made) : decrypt(made));
  }

  private SimRequest decrypt(Encrypted made) {
    KeyVersionName version = KeyVersionName.parse(made.version());
    DecryptRequest.Builder request =
        DecryptRequest.newBuilder()
            .setCiphertext(made.ciphertext())
            .setAssociatedData(made.associatedData())
            .setContext(contextOf(version.key()));
    if (isForged()) {
      return process(version, request.setCiphertext(changed(made.ciphertext())))
          .expecting(Expectation.REFUSAL);
    }
    SimRequest call = process(version, random.chance(400) ? request.setLease(LEASE) : request);
    return call.expecting(
        Expectation.of(
            DecryptResponse.class,
            opened -> {
              if (opened.hasLease()) {
                leased(call.principal(), opened.getAuditSequence());
              }
              return opened.getPlaintext().equals(made.plaintext());
            }));
  }

  /** Under the current version of the same key. */
  private SimRequest reEncrypt(Encrypted made) {
    KeyVersionName version = KeyVersionName.parse(made.version());
    ByteString data = ConditionalGrantGenerator.associatedData(random);
    ByteString context = contextOf(version.key());
    Message request =
        ReEncryptRequest.newBuilder()
            .setSource(made.version())
            .setCiphertext(made.ciphertext())
            .setAssociatedData(made.associatedData())
            .setNewAssociatedData(data)
            .setContext(context)
            .setNewContext(context)
            .build();
    return new SimRequest(
            SimOperation.COMPUTE,
            calls.principal(SimOperation.COMPUTE),
            calls.newId(),
            version,
            1,
            made.ciphertext().size(),
            request)
        .expecting(
            Expectation.remembering(
                ReEncryptResponse.class,
                again ->
                    decryptLater(
                        new Encrypted(
                            again.getName(), again.getCiphertext(), data, made.plaintext()))));
  }

  private void leased(Principal holder, long sequence) {
    leases.computeIfAbsent(holder, first -> new ArrayList<>()).add(sequence);
    calls.soon(this::checkLeases);
  }

  private SimRequest wrap(KeyName key) {
    ByteString target = random.bytes(32);
    Expectation same =
        Expectation.of(UnwrapKeyResponse.class, opened -> opened.getKey().equals(target));
    return protect(key, target.size(), WrapKeyRequest.newBuilder().setKey(target))
        .expecting(
            Expectation.remembering(
                WrapKeyResponse.class,
                made ->
                    giveBackLater(
                        made.getName(),
                        made.getWrappedKey(),
                        given -> UnwrapKeyRequest.newBuilder().setWrappedKey(given),
                        same)));
  }

  private SimRequest sign(KeyName key) {
    ByteString message = random.bytes(16);
    ByteString context = contextOf(key);
    return protect(key, 0, SignRequest.newBuilder().setMessage(message).setContext(context))
        .expecting(
            Expectation.remembering(
                SignResponse.class,
                made ->
                    giveBackLater(
                        made.getName(),
                        message,
                        given ->
                            VerifyRequest.newBuilder()
                                .setMessage(given)
                                .setSignature(made.getSignature())
                                .setContext(context),
                        Expectation.of(VerifyResponse.class, verified -> true))));
  }

  private SimRequest mac(KeyName key) {
    ByteString data = random.bytes(16);
    return protect(key, data.size(), GenerateMacRequest.newBuilder().setData(data))
        .expecting(
            Expectation.remembering(
                GenerateMacResponse.class,
                made ->
                    giveBackLater(
                        made.getName(),
                        made.getMac(),
                        given -> VerifyMacRequest.newBuilder().setData(data).setMac(given),
                        Expectation.of(VerifyMacResponse.class, verified -> true))));
  }

  /** Nothing is forged here, because a KEM answers a changed ciphertext with another secret. */
  private SimRequest encapsulate(KeyName key) {
    return protect(key, 0, EncapsulateRequest.newBuilder())
        .expecting(
            Expectation.remembering(
                EncapsulateResponse.class, made -> later(() -> decapsulate(made))));
  }

  private SimRequest decapsulate(EncapsulateResponse made) {
    return process(
            KeyVersionName.parse(made.getName()),
            DecapsulateRequest.newBuilder().setCiphertext(made.getCiphertext()))
        .expecting(
            Expectation.of(
                DecapsulateResponse.class,
                opened -> opened.getSharedSecret().equals(made.getSharedSecret())));
  }

  private SimRequest publicKey(KeyName key, KeyKindModel kind) {
    return process(
            new KeyVersionName(key, 0), GetPublicKeyRequest.newBuilder().setContext(contextOf(key)))
        .expecting(
            Expectation.of(
                GetPublicKeyResponse.class,
                shown -> {
                  if (kind.computes(KeyUseModel.IMPORT_MATERIAL)) {
                    calls.soon(() -> transfers.importMaterial(shown));
                  }
                  return isAsBefore(
                      KeyUseModel.GET_PUBLIC_KEY, shown.getName(), shown.getPublicKey());
                }));
  }

  /** Has a later request give {@code genuine} back to the version, now and then changed. */
  private void giveBackLater(
      String version,
      ByteString genuine,
      Function<ByteString, Message.Builder> request,
      Expectation expected) {
    KeyVersionName name = KeyVersionName.parse(version);
    later(() ->
        isForged()
            ? process(name, request.apply(changed(genuine))).expecting(Expectation.REFUSAL)
            : process(name, request.apply(genuine)).expecting(expected));
  }

  private void later(Supplier<SimRequest> request) {
    if (later.size() == REMEMBERED) {
      later.remove(random.below(REMEMBERED));
    }
    later.add(request);
    // The key may not stay usable for long.
    if (plan.broad() && random.chance(250)) {
      calls.soon(request);
    }
  }

  private boolean isForged() {
    return random.chance(150);
  }

  private static ByteString changed(ByteString genuine) {
    byte[] bytes = genuine.toByteArray();
    bytes[bytes.length - 1] ^= 1;
    return ByteString.copyFrom(bytes);
  }

  private ByteString contextOf(KeyName key) {
    return targets.kindOf(key).has("derived") ? CONTEXT : ByteString.EMPTY;
  }

  private SimRequest protect(KeyName key, int bytes, Message.Builder request) {
    return compute(new KeyVersionName(key, 0), 1, bytes, request);
  }

  private SimRequest process(KeyVersionName version, Message.Builder request) {
    return compute(version, 0, 0, request);
  }

  private SimRequest compute(KeyVersionName name, int uses, int bytes, Message.Builder request) {
    request.setField(request.getDescriptorForType().findFieldByName("name"), name.toString());
    return new SimRequest(
        SimOperation.COMPUTE,
        calls.principal(SimOperation.COMPUTE),
        calls.newId(),
        name,
        uses,
        bytes,
        request.build());
  }
}
