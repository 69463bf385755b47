// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.domain.key.KeyAlgorithm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Makes the tables of docs/reference/algorithms.md from the catalog. */
final class AlgorithmDocument {
  private static final Map<Class<? extends Scheme>, String> USES = new LinkedHashMap<>();

  static {
    USES.put(EncryptionScheme.class, "encrypt");
    USES.put(KeyWrapScheme.class, "wrap keys");
    USES.put(MacScheme.class, "authenticate");
    USES.put(KeyDerivationScheme.class, "derive keys");
    USES.put(SignatureScheme.class, "sign");
    USES.put(KeyAgreementScheme.class, "agree on a secret");
    USES.put(KemScheme.class, "encapsulate");
  }

  private AlgorithmDocument() {}

  /** One row for each kind of keys, with the default scheme of each use. */
  static String kinds() {
    StringBuilder table =
        new StringBuilder("| key type | strength | used to |\n| --- | ---: | --- |\n");
    for (KeyKind kind : KeyKindRegistry.all()) {
      String uses =
          USES.entrySet().stream()
              .filter(use -> !SchemeRegistry.forKey(use.getKey(), kind.label()).isEmpty())
              .map(use ->
                  use.getValue()
                      + " ("
                      + SchemeRegistry.forKey(use.getKey(), kind.label()).get(0).name()
                      + ")")
              .collect(Collectors.joining(", "));
      int bits = KeyAlgorithm.valueOf(kind.label()).strengthBits();
      table.append(
          String.format(
              Locale.ROOT,
              "| `%s` | %s | %s |%n",
              kind.label(),
              bits == 0 ? "unknown" : bits,
              uses.isEmpty() ? "only be stored and retrieved" : uses));
    }
    return table.toString();
  }

  /** Schemes with the same use and key types share a row. */
  static String schemes() {
    Map<String, StringJoiner> rows = new LinkedHashMap<>();
    List<Scheme> schemes = new ArrayList<>(SchemeRegistry.all());
    schemes.sort(Comparator.comparingInt(Scheme::number));
    for (Scheme scheme : schemes) {
      String labels =
          scheme.keyLabels().stream()
              .sorted()
              .map(label -> "`" + label + "`")
              .collect(Collectors.joining(", "));
      rows.computeIfAbsent(use(scheme) + " | " + labels, first -> new StringJoiner(", "))
          .add(scheme.name() + " (" + scheme.number() + ")");
    }
    StringBuilder table =
        new StringBuilder(
            "| schemes, with their numbers | use | key types |\n| --- | --- | --- |\n");
    rows.forEach((rest, names) -> table.append("| " + names + " | " + rest + " |\n"));
    return table.toString();
  }

  private static String use(Scheme scheme) {
    return USES.entrySet().stream()
        .filter(use -> use.getKey().isInstance(scheme))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseThrow();
  }
}
