// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the user asked for. Keys are named as in Vault.
 *
 * @param namespace the full name of the namespace that gets the keys
 */
record MigrationOptions(
    String mount,
    String namespace,
    boolean dryRun,
    boolean compact,
    boolean makeExportable,
    boolean lowerMinimum,
    boolean skipRetired,
    Optional<Boolean> exportable,
    List<String> only,
    List<String> except,
    List<String> rsaSign,
    List<String> rsaEncrypt,
    Map<String, String> renames) {

  static MigrationOptions of(CommandContext invocation) {
    if (invocation.has("--from")) {
      for (String flag : List.of("--make-exportable", "--lower-min-decryption-version")) {
        if (invocation.has(flag)) {
          throw new UsageException(flag + " needs a running Vault, so it does not go with --from");
        }
      }
    }
    if (invocation.has("--lower-min-decryption-version") && invocation.has("--skip-retired")) {
      throw new UsageException("--lower-min-decryption-version or --skip-retired, not both");
    }
    Optional<String> exportable = invocation.text("--exportable");
    if (exportable.filter(text -> !text.matches("true|false")).isPresent()) {
      throw new UsageException("--exportable takes true or false");
    }
    return new MigrationOptions(
        mount(invocation),
        namespace(invocation),
        invocation.has("--dry-run"),
        invocation.has("--compact"),
        invocation.has("--make-exportable"),
        invocation.has("--lower-min-decryption-version"),
        invocation.has("--skip-retired"),
        exportable.map(Boolean::parseBoolean),
        invocation.texts("--only"),
        invocation.texts("--except"),
        invocation.texts("--rsa-sign"),
        invocation.texts("--rsa-encrypt"),
        renames(invocation.texts("--rename")));
  }

  private static String mount(CommandContext invocation) {
    String mount = invocation.argument(0).replaceAll("^/+|/+$", "");
    if (!mount.matches("\\w[\\w.~@+-]*(/\\w[\\w.~@+-]*){0,15}")) {
      throw new UsageException("not the path of a mount, such as transit: \"" + mount + "\"");
    }
    return mount;
  }

  /** The namespace under which the Vault API serves the mount, unless the user names another. */
  static String namespace(CommandContext invocation) {
    String path = invocation.text("--to").orElseGet(() -> mount(invocation));
    return ResourceNameExpander.namespace(path.replaceFirst("^namespaces/", "").replace('/', '~'));
  }

  private static Map<String, String> renames(List<String> pairs) {
    Map<String, String> renames = new TreeMap<>();
    for (String pair : pairs) {
      String[] names = pair.split("=", -1);
      if (names.length != 2
          || !names[1].matches("[^/]+")
          || renames.put(names[0].strip(), names[1].strip()) != null) {
        throw new UsageException("--rename takes OLD=NEW, once for each key: \"" + pair + "\"");
      }
    }
    return renames;
  }

  /** The keys to migrate. A name that fits no key is probably a typo, and so an error. */
  List<String> select(List<String> names) {
    Stream.of(only, except, rsaSign, rsaEncrypt, renames.keySet())
        .flatMap(Collection::stream)
        .filter(pattern -> names.stream().noneMatch(name -> matches(List.of(pattern), name)))
        .findFirst()
        .ifPresent(pattern -> {
          throw new UsageException("no key of " + mount + " is named \"" + pattern + "\"");
        });
    List<String> selected =
        names.stream()
            .filter(name -> (only.isEmpty() || matches(only, name)) && !matches(except, name))
            .toList();
    Set<String> targets = new HashSet<>();
    for (String name : selected) {
      if (!targets.add(nameInCluster(name))) {
        throw new UsageException("--rename gives two keys the name " + nameInCluster(name));
      }
    }
    return selected;
  }

  String nameInCluster(String name) {
    return namespace + "/keys/" + renames.getOrDefault(name, name);
  }

  /** The purpose that the user chose for an RSA key. */
  Optional<TransitType.Purpose> rsaPurpose(String name) {
    boolean signs = matches(rsaSign, name);
    boolean encrypts = matches(rsaEncrypt, name);
    if (signs && encrypts) {
      throw MigrationException.blocked(
          "both --rsa-sign and --rsa-encrypt name it, but a key has one purpose; choose one");
    }
    return signs || encrypts
        ? Optional.of(signs ? TransitType.Purpose.SIGN : TransitType.Purpose.ENCRYPT)
        : Optional.empty();
  }

  /** A pattern is a name, or a prefix and "*", as in grants. */
  private static boolean matches(List<String> patterns, String name) {
    return patterns.stream()
        .anyMatch(pattern ->
            pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern));
  }
}
