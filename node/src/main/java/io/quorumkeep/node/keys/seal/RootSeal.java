// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The seal of a node: a random root key that any one of several providers opens.
 *
 * <p>Everything that is sealed carries the root key with it, in one envelope for each provider. So
 * what is sealed, and who can open it, always change together: there is no second file that could
 * be lost, or be of another time.
 *
 * <p>If the configured providers are others than those of the envelopes, the next sealing draws a
 * new root key. So a provider that was taken away opens nothing that is written from then on.
 */
public final class RootSeal implements Seal {
  private static final Logger LOG = LoggerFactory.getLogger(RootSeal.class);
  private static final int MAX_ENVELOPE_BYTES =
      MAX_OVERHEAD_BYTES - AesGcm.NONCE_BYTES - AesGcm.TAG_BYTES;

  private final List<Provider> providers;
  private final EntropySource entropy;
  private @Nullable Root root;
  private volatile List<String> openers = List.of();

  /** Whether what was unsealed last is of a build that knew no root key. */
  private boolean older;

  /**
   * One that can open the root key.
   *
   * @param label identifies it for as long as it has the same secret, and is no secret itself
   */
  public record Provider(Supplier<String> label, Seal seal) {
    public Provider(String name, Seal seal) {
      this(() -> name, seal);
    }

    String name() {
      return label.get();
    }
  }

  /** A root key that is open, and the envelopes that it is in. */
  private record Root(RootKey key, RootKeyEnvelopes envelopes) {}

  /**
   * Asks no provider for anything yet.
   *
   * @param providers in the order in which they are asked; at least one
   */
  public RootSeal(List<Provider> providers, EntropySource entropy) {
    if (providers.isEmpty()) {
      throw new IllegalArgumentException("a root key needs a provider");
    }
    if (providers.stream().map(Provider::name).distinct().count() < providers.size()) {
      throw new IllegalArgumentException("two providers of the root key have the same name");
    }
    this.providers = List.copyOf(providers);
    this.entropy = entropy;
  }

  @Override
  public synchronized void prepare() {
    var unused = ready();
  }

  private Root ready() {
    return isOutdated() || root == null ? renew() : root;
  }

  @Override
  public synchronized byte[] seal(SecretBytes plaintext, byte[] associatedData) {
    Root now = ready();
    byte[] head = now.envelopes().encoded();
    byte[] nonce = entropy.bytes(AesGcm.NONCE_BYTES);
    byte[] bound = concat(head, associatedData);
    byte[] ciphertext =
        now.key()
            .lendCipherKey(key -> plaintext.lend(clear -> AesGcm.seal(key, nonce, bound, clear)));
    return concat(concat(head, nonce), ciphertext);
  }

  /**
   * {@inheritDoc}
   *
   * <p>The root key stays open afterwards, unless this fails.
   */
  @Override
  public synchronized SecretBytes unseal(byte[] sealed, byte[] associatedData) {
    if (!RootKeyEnvelopes.isAtStartOf(sealed)) {
      SecretBytes opened = ask(provider -> sealed, associatedData, "data sealed by an older build");
      older = true;
      return opened;
    }
    RootKeyEnvelopes envelopes = RootKeyEnvelopes.decode(sealed);
    Root known = root;
    if (known != null && Arrays.equals(known.envelopes().encoded(), envelopes.encoded())) {
      return open(known.key(), envelopes, sealed, associatedData);
    }
    RootKey key = open(envelopes);
    try {
      SecretBytes opened = open(key, envelopes, sealed, associatedData);
      become(new Root(key, envelopes));
      return opened;
    } catch (UnsealException e) {
      key.close();
      throw e;
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>What an older build sealed stays as it is under the only provider that it knew, so that an
   * upgrade can be taken back.
   */
  @Override
  public synchronized boolean isOutdated() {
    return root == null
        ? older && providers.size() > 1
        : !root.envelopes().byProvider().keySet().equals(new HashSet<>(names()));
  }

  @Override
  public synchronized void rotate() {
    providers.forEach(provider -> provider.seal().rotate());
    draw();
  }

  /**
   * Like {@link #rotate}, but does not adopt replaced files: only an operator may ask for that.
   *
   * @throws UnsealException if a provider fails; the root key stays then
   */
  public synchronized void replaceRootKey() {
    draw();
  }

  @Override
  public synchronized void forget() {
    become(null);
    providers.forEach(provider -> provider.seal().forget());
  }

  @Override
  public synchronized void close() {
    become(null);
    providers.forEach(provider -> provider.seal().close());
  }

  /** By the envelopes, and not by the configuration: the two differ until the next sealing. */
  @Override
  public List<String> openers() {
    return openers;
  }

  @Override
  public String toString() {
    return "RootSeal(" + names() + ", redacted)";
  }

  private void become(@Nullable Root next) {
    if (root != null) {
      root.key().close();
    }
    root = next;
    if (next != null) {
      openers = List.copyOf(next.envelopes().byProvider().keySet());
    }
  }

  /**
   * Draws a new root key, for all providers. If one of them cannot be reached, the present key
   * stays, because it is better that the others can open what is written now.
   */
  private Root renew() {
    try {
      return draw();
    } catch (UnsealException e) {
      if (root == null) {
        throw e;
      }
      LOG.warn("the providers of the root key did not change: one cannot be reached", e);
      return root;
    }
  }

  private Root draw() {
    RootKey key = RootKey.random(entropy);
    try {
      Map<String, byte[]> byProvider = new LinkedHashMap<>();
      for (Provider provider : providers) {
        provider.seal().prepare();
        try (SecretBytes copy = key.copy()) {
          byProvider.put(
              provider.name(), provider.seal().seal(copy, RootKeyEnvelopes.ASSOCIATED_DATA));
        }
      }
      Root fresh = new Root(key, new RootKeyEnvelopes(key.fingerprint(), byProvider));
      if (fresh.envelopes().encoded().length > MAX_ENVELOPE_BYTES) {
        throw new UnsealException(
            "the envelopes of " + names() + " do not fit the epoch file: remove a provider");
      }
      become(fresh);
      LOG.info(
          "generated a new root key, {}, which {} can unwrap", name(fresh.envelopes()), names());
      return fresh;
    } catch (UnsealException e) {
      key.close();
      throw e;
    }
  }

  private RootKey open(RootKeyEnvelopes envelopes) {
    List<String> removed = new ArrayList<>(envelopes.byProvider().keySet());
    removed.removeAll(names());
    String hint = removed.isEmpty() ? "" : ", which is wrapped for the unconfigured " + removed;
    RootKey key =
        RootKey.take(
            ask(
                provider -> envelopes.byProvider().get(provider.name()),
                RootKeyEnvelopes.ASSOCIATED_DATA,
                "the root key " + name(envelopes) + hint));
    if (!MessageDigest.isEqual(key.fingerprint(), envelopes.fingerprint())) {
      key.close();
      throw new UnsealException("the root key does not match " + name(envelopes));
    }
    return key;
  }

  /** Lets one provider after the other try to open what is sealed for it. */
  private SecretBytes ask(
      Function<Provider, byte @Nullable []> sealedFor, byte[] associatedData, String what) {
    List<String> reasons = new ArrayList<>();
    for (Provider provider : providers) {
      byte[] sealed = sealedFor.apply(provider);
      if (sealed == null) {
        reasons.add(provider.name() + " has no envelope");
        continue;
      }
      try {
        return provider.seal().unseal(sealed, associatedData);
      } catch (UnsealException e) {
        LOG.debug("a root key provider failed", e);
        reasons.add(provider.name() + ": " + e.getMessage());
      }
    }
    throw new UnsealException(
        "no provider can decrypt " + what + " (" + String.join("; ", reasons) + ")");
  }

  private static SecretBytes open(
      RootKey key, RootKeyEnvelopes envelopes, byte[] sealed, byte[] associatedData) {
    int nonceAt = envelopes.encoded().length;
    int ciphertextAt = nonceAt + AesGcm.NONCE_BYTES;
    if (sealed.length < ciphertextAt + AesGcm.TAG_BYTES) {
      throw new UnsealException("the sealed bytes are too short");
    }
    byte[] nonce = Arrays.copyOfRange(sealed, nonceAt, ciphertextAt);
    byte[] bound = concat(envelopes.encoded(), associatedData);
    try {
      return key.lendCipherKey(bytes ->
          SecretBytes.takeOwnership(AesGcm.open(bytes, nonce, bound, sealed, ciphertextAt)));
    } catch (UnwrapException e) {
      throw new UnsealException("the sealed bytes were changed or moved", e);
    }
  }

  /** Of the configured providers. */
  public List<String> names() {
    return providers.stream().map(Provider::name).toList();
  }

  /** The first digits of the fingerprint, by which people compare keys. */
  private static String name(RootKeyEnvelopes envelopes) {
    return HexFormat.of().formatHex(envelopes.fingerprint(), 0, Long.BYTES);
  }

  private static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
