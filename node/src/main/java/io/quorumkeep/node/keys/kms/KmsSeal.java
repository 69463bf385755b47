// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.kms;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.keys.seal.Seal;
import io.quorumkeep.node.keys.seal.StoredRootKey;
import io.quorumkeep.node.keys.seal.UnsealException;
import io.quorumkeep.node.runtime.config.KmsSettings;
import io.quorumkeep.node.runtime.time.TimeSource;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Seals with a key in an external KMS, by envelope encryption: the KMS sees only a random data key.
 *
 * <p>Sealing succeeds only after the KMS has decrypted its own ciphertext. Otherwise a node that
 * may encrypt but not decrypt would work until its first restart.
 */
public final class KmsSeal implements Seal {
  /** Cluster formation retries several times a second, which a failing KMS should not see. */
  private static final Duration BACKOFF = Duration.ofSeconds(2);

  private final String name;
  private final KmsClient client;
  private final EntropySource entropy;
  private final TimeSource time;
  private @Nullable UnsealException lastFailure;
  private long lastFailureNanos;

  /** How the stored root key relates to a KMS key that works. */
  public enum State {
    CURRENT,
    OLD_VERSION,
    NO_ENVELOPE,
    UNDECRYPTABLE
  }

  /**
   * The result of {@link #check}, with a description for the operator.
   *
   * @param expiry why the login will stop working; empty if nothing says so
   */
  public record Status(State state, String description, Optional<String> expiry) {
    Status(State state, String description) {
      this(state, description, Optional.empty());
    }
  }

  private KmsSeal(String name, KmsClient client, EntropySource entropy, TimeSource time) {
    this.name = name;
    this.client = client;
    this.entropy = entropy;
    this.time = time;
  }

  /** Returns a seal for each configured key. Calls no service yet. */
  public static List<KmsSeal> allOf(
      KmsSettings settings,
      Map<String, String> environment,
      EntropySource entropy,
      TimeSource time) {
    CredentialSource source = new CredentialSource(environment);
    return settings.keys().stream()
        .map(key ->
            new KmsSeal(
                key.providerName(), client(key, settings.timeout(), source, time), entropy, time))
        .toList();
  }

  private static KmsClient client(
      KmsSettings.Key key, Duration timeout, CredentialSource source, TimeSource time) {
    if (key instanceof KmsSettings.Aws aws) {
      boolean fips = Boolean.parseBoolean(source.optional("AWS_USE_FIPS_ENDPOINT"));
      return new AwsKmsClient(fips ? aws.withFips() : aws, timeout, source, time);
    }
    if (key instanceof KmsSettings.Gcp gcp) {
      return new GcpKmsClient(gcp, timeout, source);
    }
    if (key instanceof KmsSettings.Azure azure) {
      return new AzureKeyVaultClient(azure, timeout, source);
    }
    return new TransitClient((KmsSettings.Transit) key, timeout);
  }

  public String name() {
    return name;
  }

  @Override
  public synchronized byte[] seal(SecretBytes plaintext, byte[] associatedData) {
    if (lastFailure != null && time.nanos() - lastFailureNanos < BACKOFF.toNanos()) {
      throw new UnsealException(String.valueOf(lastFailure.getMessage()), lastFailure);
    }
    try (KmsClient.Session session = client.login();
        SecretBytes dataKey = newDataKey()) {
      return KmsEnvelope.encrypt(
          wrapVerified(session, dataKey), dataKey, plaintext, associatedData);
    } catch (UnsealException e) {
      // Without the cause: the message is complete, and commands print a line for each cause.
      lastFailure = new UnsealException(name + ": " + e.getMessage());
      lastFailureNanos = time.nanos();
      throw lastFailure;
    }
  }

  @Override
  public SecretBytes unseal(byte[] sealed, byte[] associatedData) {
    KmsEnvelope envelope = KmsEnvelope.decode(sealed);
    try (KmsClient.Session session = client.login()) {
      return envelope.decrypt(session, associatedData);
    }
  }

  /**
   * Checks whether this key would unseal the node after a restart. Changes nothing.
   *
   * @throws UnsealException if the KMS cannot encrypt and decrypt now
   */
  public Status check(StoredRootKey stored) {
    try (KmsClient.Session session = client.login();
        SecretBytes probe = newDataKey()) {
      String currentVersion = wrapVerified(session, probe).version();
      byte[] sealed = stored.envelopeOf(name);
      Status found =
          sealed == null
              ? new Status(State.NO_ENVELOPE, "works, but does not protect the root key yet")
              : checkEnvelope(session, sealed, currentVersion);
      return new Status(found.state(), found.description(), session.expiry());
    }
  }

  private static Status checkEnvelope(
      KmsClient.Session session, byte[] sealed, String currentVersion) {
    try {
      KmsEnvelope envelope = KmsEnvelope.decode(sealed);
      envelope.decrypt(session, StoredRootKey.associatedData()).close();
      String version = envelope.wrappedKey().version();
      String text = "decrypts the root key" + (version.isEmpty() ? "" : " with version " + version);
      return version.equals(currentVersion)
          ? new Status(State.CURRENT, text)
          : new Status(State.OLD_VERSION, text + ", but the current version is " + currentVersion);
    } catch (KmsUnavailableException e) {
      throw e;
    } catch (UnsealException e) {
      return new Status(
          State.UNDECRYPTABLE, "works, but does not decrypt the root key: " + e.getMessage());
    }
  }

  private static KmsClient.WrappedKey wrapVerified(KmsClient.Session session, SecretBytes dataKey) {
    KmsClient.WrappedKey wrapped = session.wrap(dataKey);
    try (SecretBytes returned = session.unwrap(wrapped)) {
      boolean same = dataKey.lend(sent -> returned.lend(got -> MessageDigest.isEqual(sent, got)));
      if (!same) {
        throw new UnsealException("the KMS does not decrypt what it encrypted");
      }
    }
    return wrapped;
  }

  private SecretBytes newDataKey() {
    return SecretBytes.takeOwnership(entropy.bytes(AesGcm.KEY_BYTES));
  }

  /** There is nothing to forget: no key or credential outlives a call. */
  @Override
  public void close() {}

  @Override
  public String toString() {
    return "KmsSeal(" + name + ", redacted)";
  }
}
