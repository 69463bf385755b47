// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.audit.AuditRecord;
import java.util.List;
import java.util.Map;

/**
 * What the {@link ReferenceModel} knows of the properties that a key has for life.
 *
 * @param traits as the fields of the request are named
 * @param imported whether the material of its first version came from outside
 */
record KeyKindModel(String algorithm, List<String> usages, List<String> traits, boolean imported) {
  /** Of a key that does not exist yet. */
  static final KeyKindModel UNKNOWN = new KeyKindModel("", List.of(), List.of(), false);

  private static final String TRAITS = "traits.";
  private static final List<String> SECRET_KEYS =
      List.of("AES_", "CHACHA", "XCHACHA", "HMAC_", "SECRET");

  /** The second usage of each purpose that has two, and the first. */
  private static final Map<String, String> SAME_PURPOSE =
      Map.of(
          "DECRYPT",
          "ENCRYPT",
          "UNWRAP_KEY",
          "WRAP_KEY",
          "VERIFY",
          "SIGN",
          "MAC_VERIFY",
          "MAC_GENERATE");

  static KeyKindModel of(AuditRecordDetails details) {
    return new KeyKindModel(
        details.text("algorithm"),
        details.list("usages"),
        details.record().details().stream()
            .map(AuditRecord.Detail::name)
            .filter(name -> name.startsWith(TRAITS))
            .map(name -> name.substring(TRAITS.length()))
            .toList(),
        details.has("first_version"));
  }

  boolean has(String trait) {
    return traits.contains(trait);
  }

  boolean isSecretKey() {
    return SECRET_KEYS.stream().anyMatch(algorithm::startsWith);
  }

  boolean rotatesOnlyByImport() {
    return has("external") || algorithm.equals("SECRET");
  }

  /** Whether a version merely holds the place of an external key. */
  boolean lacksMaterial(int version) {
    return has("external") && version == 1 && !imported;
  }

  /** Whether an alias may be led from a key of this kind to one of the other. */
  boolean isLike(KeyKindModel other) {
    return purpose().equals(other.purpose()) && isSecretKey() == other.isSecretKey();
  }

  private String purpose() {
    return usages.isEmpty() ? "" : SAME_PURPOSE.getOrDefault(usages.get(0), usages.get(0));
  }

  /** Whether the log must allow this use, as far as usages and traits go. */
  boolean allows(KeyUseModel use) {
    if (has("import_only")) {
      return use == KeyUseModel.IMPORT_MATERIAL || use == KeyUseModel.GET_PUBLIC_KEY;
    }
    return use.usage().isEmpty()
        || usages.contains(use.usage())
        || (has("mac_secret") && use.usage().startsWith("MAC_"));
  }

  /** Whether the algorithm can also do it. */
  boolean computes(KeyUseModel use) {
    boolean isKem = algorithm.startsWith("ML_KEM") || algorithm.equals("X_WING");
    return !equals(UNKNOWN)
        && allows(use)
        && switch (use) {
          // An AES key for derivation can only be retrieved.
          case DERIVE_KEY -> algorithm.startsWith("HMAC_");
          case AGREE_KEY -> !isKem;
          case ENCAPSULATE, DECAPSULATE -> isKem;
          case GET_PUBLIC_KEY, IMPORT_MATERIAL -> !isSecretKey();
          default -> true;
        };
  }
}
