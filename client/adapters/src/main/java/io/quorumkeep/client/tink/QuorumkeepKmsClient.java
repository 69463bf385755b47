// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.tink;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KmsClient;
import io.quorumkeep.client.QuorumkeepClient;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives Tink the keys of a cluster, by URIs such as {@code quorumkeep://namespaces/pay/keys/card}.
 *
 * <pre>{@code
 * Aead aead = new QuorumkeepKmsClient(client).getAead("quorumkeep://namespaces/pay/keys/card");
 * Aead forMuchData = KmsEnvelopeAead.create(PredefinedAeadParameters.AES256_GCM, aead);
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class QuorumkeepKmsClient implements KmsClient {
  private static final String SCHEME = "quorumkeep://";
  private static final Pattern KEY = Pattern.compile("namespaces/[^/]+/keys/[^/]+");

  private final QuorumkeepClient client;

  /** Over the connection of a client, which stays the caller's to close. */
  public QuorumkeepKmsClient(QuorumkeepClient client) {
    this.client = client;
  }

  @Override
  public boolean doesSupport(@Nullable String keyUri) {
    return keyUri != null && keyUri.toLowerCase(Locale.ROOT).startsWith(SCHEME);
  }

  /** The credentials are those of the client, so there are no others to load. */
  @Override
  public KmsClient withCredentials(@Nullable String credentialPath)
      throws GeneralSecurityException {
    if (credentialPath != null) {
      throw new GeneralSecurityException(
          "give the certificate to QuorumkeepClient.builder(), and that client to this class");
    }
    return this;
  }

  @Override
  public KmsClient withDefaultCredentials() {
    return this;
  }

  /**
   * An {@link Aead} that has the cluster encrypt, with the current version of the key. Nothing is
   * asked of the cluster yet.
   */
  @Override
  public Aead getAead(@Nullable String keyUri) throws GeneralSecurityException {
    if (keyUri == null || !doesSupport(keyUri)) {
      throw new GeneralSecurityException("unsupported key URI: " + keyUri);
    }
    String key = keyUri.substring(SCHEME.length());
    if (!KEY.matcher(key).matches()) {
      throw new GeneralSecurityException(
          "not a key URI: " + keyUri + "; use quorumkeep://namespaces/pay/keys/card");
    }
    return new RemoteAead(client, key);
  }
}
