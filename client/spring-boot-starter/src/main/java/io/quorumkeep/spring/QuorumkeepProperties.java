// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code quorumkeep.*} properties. An empty value is unset.
 *
 * @param nodes Addresses of all nodes, as host:port. If unset, the settings of the command line are
 *     used.
 * @param ca Path of a PEM file with the CA certificates of the nodes.
 * @param cert Path of a PEM file with the client certificate.
 * @param key Path of a PEM file with the private key of the client certificate.
 * @param sslBundle Name of an SSL bundle to use instead of ca, cert and key.
 * @param tokenFile Path of a file with a JWT or login token to use instead of a client certificate.
 *     The nodes must then be given by their HTTP addresses.
 * @param timeout Deadline of a call, including retries. If unset, 2 seconds for retrievals and
 *     health checks, and 10 seconds for other calls.
 * @param siteName Data center or availability zone whose nodes are preferred.
 * @param failFast Whether the application fails to start while the cluster is unavailable.
 */
@ConfigurationProperties(prefix = "quorumkeep", ignoreUnknownFields = false)
public record QuorumkeepProperties(
    @DefaultValue List<String> nodes,
    @DefaultValue("") String ca,
    @DefaultValue("") String cert,
    @DefaultValue("") String key,
    @DefaultValue("") String sslBundle,
    @DefaultValue("") String tokenFile,
    @Nullable Duration timeout,
    @DefaultValue("") String siteName,
    boolean failFast,
    @DefaultValue Jpa jpa) {

  /**
   * The settings of encrypted attributes.
   *
   * @param key Name of the key that protects encrypted columns, such as pay/card.
   * @param keyContext Associated data of the data keys, for grants that require it, such as
   *     tenant=acme. Existing rows cannot be decrypted if it changes.
   * @param writePlaintext Columns, as table.column, in the first step of a migration: plaintext and
   *     ciphertext are read, and plaintext is written.
   * @param readPlaintext Columns, as table.column, in the second step of a migration: plaintext and
   *     ciphertext are read, and ciphertext is written.
   * @param decrypt Columns, as table.column, that go back to plaintext: as write-plaintext, and
   *     reEncrypt decrypts the stored values.
   * @param readRandomized Columns, as table.column, that are becoming searchable. Lookups are
   *     refused, because they would miss the randomized values.
   * @param readKeys Other keys whose values are read, while columns move from one key to another.
   * @param replaceLegacyKeys Whether reEncrypt replaces the column keys of release 0.4. Set it once
   *     no instance of 0.4 runs, and no rollback is needed.
   * @param skipStoredValueCheck Whether to start although a stored value does not match its
   *     declaration. Lookups miss such a value.
   */
  public record Jpa(
      @DefaultValue("") String key,
      @DefaultValue("") String keyContext,
      @DefaultValue List<String> writePlaintext,
      @DefaultValue List<String> readPlaintext,
      @DefaultValue List<String> decrypt,
      @DefaultValue List<String> readRandomized,
      @DefaultValue List<String> readKeys,
      boolean replaceLegacyKeys,
      boolean skipStoredValueCheck) {
    /** Binds the properties. */
    @ConstructorBinding
    public Jpa {
      writePlaintext = List.copyOf(writePlaintext);
      readPlaintext = List.copyOf(readPlaintext);
      decrypt = List.copyOf(decrypt);
      readRandomized = List.copyOf(readRandomized);
      readKeys = List.copyOf(readKeys);
    }

    /** With no migration but that from plaintext. */
    public Jpa(
        String key, String keyContext, List<String> writePlaintext, List<String> readPlaintext) {
      this(
          key,
          keyContext,
          writePlaintext,
          readPlaintext,
          List.of(),
          List.of(),
          List.of(),
          false,
          false);
    }

    /** Without a migration. */
    public Jpa(String key, String keyContext) {
      this(key, keyContext, List.of(), List.of());
    }
  }
}
