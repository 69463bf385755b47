// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.kmip;

import io.quorumkeep.client.cli.args.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The products whose configuration can be printed. Each has a template beside this class. */
enum Product {
  GENERIC,
  MONGODB,
  MONGODB_ENTERPRISE,
  PG_TDE,
  CEPH,
  VSPHERE,
  BARBICAN,
  OPENBAO,
  PYKMIP;

  static final String CA = "ca.pem";
  static final String CERTIFICATE = "client.pem";
  static final String KEY = "client.key";
  static final String BOTH = "client-and-key.pem";

  static String names() {
    return Stream.of(values()).map(Product::toString).collect(Collectors.joining(", "));
  }

  static Product named(String text) {
    return Stream.of(values())
        .filter(product -> product.name().equalsIgnoreCase(text.replace('-', '_')))
        .findFirst()
        .orElseThrow(
            () -> new UsageException("not a product: \"" + text + "\"; one of " + names()));
  }

  /**
   * The lines to paste.
   *
   * @param endpoints each {@code HOST:PORT}; a product that takes only one gets the first
   */
  String configuration(String namespace, List<String> endpoints, Path directory) {
    String first = endpoints.get(0);
    int colon = first.lastIndexOf(':');
    Map<String, Object> values =
        Map.of(
            "namespace", namespace,
            "endpoints", String.join(", ", endpoints),
            "endpoint", first,
            "host", first.substring(0, colon).replaceAll("[\\[\\]]", ""),
            "port", first.substring(colon + 1),
            "ca", directory.resolve(CA),
            "cert", directory.resolve(CERTIFICATE),
            "key", directory.resolve(KEY),
            "both", directory.resolve(BOTH));
    return Pattern.compile("<([a-z]+)>")
        .matcher(template())
        .replaceAll(name -> Matcher.quoteReplacement(String.valueOf(values.get(name.group(1)))));
  }

  private String template() {
    try (InputStream in = Product.class.getResourceAsStream(this + ".txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return this == PG_TDE ? "pg_tde" : name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
