// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import io.quorumkeep.it.referee.TransitComparison.Mismatch;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one list of what differs from Vault, from which docs/guides/vault.md is generated. Each entry
 * says which mismatches of {@link VaultDifferentialIT} it explains.
 */
@SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
enum VaultDifference {
  ONE_PURPOSE(
      "An RSA key created here only signs. For RSA encryption, use `quorumkeep key create"
          + " --usage`.",
      "A key has one purpose.",
      ofType("rsa")
          .and(refused("one purpose|no encryption-key").or(field("supports_(en|de)cryption")))),
  RSA_2048(
      "`rsa-2048` must be [allowed](dual-control.md#allow-a-key-type) for the mount first.",
      "It is below the default minimum strength."),
  NONCE(
      "`nonce` is refused. Use a convergent key for equal ciphertexts.",
      "A nonce must never repeat.",
      refused("nonce\" is not supported")),
  BACKUP(
      "There is no `allow_plaintext_backup`, `backup` or `restore`. Use `quorumkeep backup`.",
      "Backups are always encrypted.",
      refused("allow_plaintext_backup")),
  DESTRUCTION(
      "`trim` needs `deletion_allowed`. The name of a deleted key cannot be used again.",
      "Destruction waits and can be undone, and a name never means two keys.",
      of("trim")
          .and(refused("deletion is not allowed"))
          .or(
              refused("key with this name was deleted")
                  .or(of("encrypt").and(refused("scheduled for destruction")))
                  // Vault creates a cipher in place of a deleted signing key.
                  .or(
                      of("encrypt")
                          .and(mismatch -> mismatch.key().isMissingNode())
                          .and(refused("one purpose"))))),
  CIPHERTEXT(
      "Ciphertexts are longer, unless the key has [compact"
          + " ones](migrate-vault.md#ciphertext-length). Those of a real Vault decrypt only with"
          + " [migrated keys](migrate-vault.md).",
      "A header binds each ciphertext to its key, version and algorithm."),
  MIGRATED(
      "A migrated key shows `imported_key` and no `key_size`. Until it is rotated, a migrated"
          + " convergent key refuses to encrypt with `associated_data`.",
      "Its material was imported, and Vault's convergent format would repeat a nonce.",
      field("imported_key|imported_key_allow_rotation|key_size")
          .or(refused("would reuse a nonce"))
          .and(ofName("migrated-"))),
  CONTEXT(
      "For a key that is not derived, `context` counts as `associated_data`: decryption needs the"
          + " same value, and you cannot pass both. Signing refuses it.",
      "Vault ignores it, so the data is not bound as the caller expects.",
      has("context")
          .and(mismatch -> !mismatch.key().path("derived").asBoolean())
          .and(
              refused("not derived|authentication failed|context\" must be base64")
                  // The cluster has bound a compact ciphertext, and Vault was asked to open it.
                  .or(
                      accepted("authentication failed")
                          .and(ofName("migrated-"))
                          .and(has("associated_data").negate()))
                  .or(mismatch ->
                      mismatch.vault().error().contains("either in all the request blocks")))),
  ASSOCIATED_DATA(
      "`rewrap` and `datakey` use `associated_data`.",
      "Vault ignores it, so it cannot rewrap such ciphertexts.",
      of("rewrap")
          .and(has("associated_data"))
          .and(
              accepted("authentication failed")
                  .or(refused("authentication failed|associated_data")))),
  KEY_VERSION(
      "A `key_version` beside `batch_input` applies to all items. `rewrap` treats a `key_version`"
          + " that equals the ciphertext's version as absent.",
      "Vault ignores the first. The second comes from passing a response on as it is.",
      of("encrypt|rewrap")
          .and(mismatch -> mismatch.request().body().has("key_version"))
          .and(has("batch_input").or(of("rewrap")))
          .and(field("ciphertext|key_version").or(refused("version")).or(accepted("version")))),
  IGNORED_INPUT(
      "What Vault would ignore or guess is refused: unknown and query parameters, per-item values"
          + " outside `batch_input`, a body that contradicts the path, a `type` for `encrypt` that"
          + " is neither the default nor the key's, creating an existing key with other settings, a"
          + " hash or `prehashed` for Ed25519, a digest of the wrong length, a missing `input`, an"
          + " empty string for a number or flag, `vault:v0:`, and base64 with nonzero trailing"
          + " bits.",
      "Input is honored or refused, never changed.",
      refused(
          "is not supported here|differs from|exists with other settings|only with Ed25519|signs"
              + " the message itself|must be a digest|input\" is required|must be true or"
              + " false|must be a whole number|must begin with the version|are only for"
              + " signatures|must be pss or pkcs1v15|must be an HTTP status code|"
              + "must be platform or all")),
  EXPORTABLE(
      "`exportable=false` takes effect on an exportable key.",
      "Vault ignores it.",
      of("config").and(has("exportable")).and(field("exportable"))),
  HASHES(
      "The hash is SHA-2, and RSA encryption uses OAEP. There is no `sha1`, `sha3-…` or `none`.",
      "Only these [schemes](../reference/algorithms.md#schemes) are implemented.",
      refused("algorithm\" must be sha2")),
  SALT(
      "A new PSS salt is as long as the hash, also with `salt_length=auto`. Other explicit lengths"
          + " are refused; `auto` verifies them all.",
      "FIPS 186-5 allows no longer salt, and JWS requires this one.",
      has("salt_length")
          .and(refused("salt_length\" must be").or(ofType("rsa").and(field("valid"))))),
  ECDSA(
      "ECDSA gives equal signatures for equal input.",
      "With RFC 6979, a weak random number cannot reveal the key.",
      ofType("ecdsa")
          .and(field("signature"))
          .and(mismatch -> mismatch.cluster().value().equals("a repeated value"))),
  HMAC_SIZE(
      "`key_size` is 28, 32, 48 or 64, and 32 by default. Migrated keys may have other sizes.",
      "Each size is a key type.",
      of("create").and(refused("key_size").or(accepted("key.size")))),
  ROTATION(
      "`auto_rotate_period` may be shorter than an hour.",
      "The cluster's minimum is one second.",
      accepted("at least an hour")),
  NAMES(
      "A name has up to 63 characters, and starts with a letter or digit.",
      "All APIs share the names.",
      mismatch -> mismatch.cluster().error().contains("start with a letter or digit")),
  LIMITS(
      "Payloads have [size limits](crypto.md#size-limits). A batch has up to 1,000 items, a list"
          + " 10,000 keys, and `random` 1,024 bytes. Reading a key shows its latest 32 versions.",
      "No request may keep a node from answering others.",
      refused("must be from 1 to 1024")),
  ERRORS(
      "Bad input gets 400 where Vault has 500, and most messages differ. In a batch, a bad option"
          + " fails the call, and a bad item or version only the items. A malformed signature is"
          + " not valid, rather than an error. An empty `type`, `format` or other choice means the"
          + " default. A failed `encrypt` may create the key in Vault but not here, or vice versa.",
      "Clients retry a 500.",
      statuses("500", "400")
          .or(
              has("batch_input")
                  .and(
                      bothRefuse("\"|'context'|only with Ed25519|scheduled for destruction")
                          .or(of("hmac|sign|verify").and(bothRefuse("version")))))
          .or(
              accepted("invalid bit length")
                  .and(mismatch -> mismatch.request().body().path("bits").asText("256").isEmpty()))
          .or(
              accepted(
                  "^unknown key type$|unsupported algorithm '.x00'|(format|type) \"\"|nor an"
                      + " int:$"))
          .or(of("verify").and(accepted("signature is invalid|invalid signature")))),
  FIELDS(
      "A key of type `hmac` lists its versions, `min_available_version` stays 0 until a version is"
          + " trimmed, and results of `hmac` have no `valid`. `sign` and `export` return no public"
          + " key for a derived key: read the key with the `context`.",
      "All keys are described alike, and a public key takes its own permission.",
      ofType("hmac")
          .and(field("keys"))
          .or(field("min_available_version").and(shows("1", "0")))
          .or(of("hmac").and(field("valid")))
          .or(of("export").and(refused("a public key for each context")))
          .or(
              of("sign")
                  .and(field("public_?key"))
                  .and(mismatch -> mismatch.key().path("derived").asBoolean()))),
  OTHER_PATHS(
      "There are no Vault namespaces other than `root`, no response wrapping, and no transit paths"
          + " beyond those above. Import keys with `quorumkeep`.",
      "They are not implemented.");

  private final String difference;
  private final String reason;
  private final Predicate<Mismatch> explains;

  /** One that the generated requests do not show. */
  VaultDifference(String difference, String reason) {
    this(difference, reason, mismatch -> false);
  }

  VaultDifference(String difference, String reason, Predicate<Mismatch> explains) {
    this.difference = difference;
    this.reason = reason;
    this.explains = explains;
  }

  static boolean isListed(Mismatch mismatch) {
    return Stream.of(values()).anyMatch(each -> each.explains.test(mismatch));
  }

  static String table() {
    return Stream.of(values())
        .map(each -> "| " + each.difference + " | " + each.reason + " |\n")
        .collect(Collectors.joining("", "| difference | reason |\n| --- | --- |\n", ""));
  }

  /** Only the cluster refuses, with such a message. */
  private static Predicate<Mismatch> refused(String message) {
    return mismatch ->
        mismatch.vault().error().isEmpty() && finds(message, mismatch.cluster().error());
  }

  /** Only Vault refuses, with such a message. */
  private static Predicate<Mismatch> accepted(String message) {
    return mismatch ->
        mismatch.cluster().error().isEmpty() && finds(message, mismatch.vault().error());
  }

  private static Predicate<Mismatch> bothRefuse(String clusterMessage) {
    return mismatch ->
        !mismatch.vault().error().isEmpty() && finds(clusterMessage, mismatch.cluster().error());
  }

  private static Predicate<Mismatch> statuses(String vault, String cluster) {
    return field(TransitComparison.STATUS).and(shows(vault, cluster));
  }

  private static Predicate<Mismatch> shows(String vault, String cluster) {
    return mismatch ->
        mismatch.vault().value().equals(vault) && mismatch.cluster().value().equals(cluster);
  }

  private static Predicate<Mismatch> field(String names) {
    return mismatch -> mismatch.field().matches("(.*\\.)?(" + names + ")");
  }

  private static Predicate<Mismatch> of(String operations) {
    return mismatch -> mismatch.request().operation().matches(operations);
  }

  private static Predicate<Mismatch> ofType(String prefix) {
    return mismatch -> mismatch.key().path("type").asText().startsWith(prefix);
  }

  private static Predicate<Mismatch> ofName(String prefix) {
    return mismatch -> mismatch.request().path().contains("/" + prefix);
  }

  private static Predicate<Mismatch> has(String parameter) {
    return mismatch -> mismatch.request().body().findValue(parameter) != null;
  }

  private static boolean finds(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).find();
  }
}
