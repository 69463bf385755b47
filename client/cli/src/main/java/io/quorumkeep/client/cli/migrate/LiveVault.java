// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.text.Base64Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A transit mount of a running Vault. All changes to Vault are made here.
 *
 * <p>{@link #cleanUp} also runs when the process is told to end, hence the lock.
 */
final class LiveVault implements KeySource {
  /** {@code byok-export} wraps only for a key of the same mount. */
  private static final String WRAPPING_KEY = "quorumkeep-import-";

  private final VaultConnection vault;
  private final QuorumkeepAdmin admin;
  private final ImportKey importKey;
  private final MigrationOptions options;
  private final List<String> names;
  private final Set<String> madeExportable = new HashSet<>();
  private @Nullable String wrappingKey;
  private boolean isClosed;

  LiveVault(
      VaultConnection vault, QuorumkeepAdmin admin, ImportKey importKey, MigrationOptions options) {
    this.vault = vault;
    this.admin = admin;
    this.importKey = importKey;
    this.options = options;
    names = list();
  }

  private List<String> list() {
    try {
      return vault.get(
          path("keys?list=true"),
          data -> data.get("keys").list().stream().map(LiveVault::name).sorted().toList());
    } catch (MigrationException e) {
      if (e.exitCode() != ExitCode.NOT_FOUND) {
        throw e;
      }
      throw new MigrationException(
          ExitCode.NOT_FOUND,
          "Vault has no transit keys in "
              + options.mount()
              + "; 'vault secrets list' shows the mounts",
          e);
    }
  }

  /** Names become parts of paths. */
  private static String name(JsonValue name) {
    if (!name.text().matches("\\w[\\w.@-]*")) {
      throw name.refusal("is not the name of a transit key");
    }
    return name.text();
  }

  private String path(String rest) {
    return options.mount() + "/" + rest;
  }

  private String fullPath(String name) {
    return vault.namespace() + "/" + path(name);
  }

  private TransitKey read(String name) {
    return vault.get(path("keys/" + name), TransitKey::of);
  }

  @Override
  public List<String> names() {
    return names.stream().filter(name -> !name.startsWith(WRAPPING_KEY)).toList();
  }

  @Override
  public synchronized TransitKey describe(String name) {
    return importKey.original(fullPath(name), read(name));
  }

  @Override
  public int oldestReadable(TransitKey key) {
    return options.lowerMinimum() ? key.first() : key.minDecryption();
  }

  @Override
  public String adviceOnOlderVersions() {
    return "let the command lower it during the copy with --lower-min-decryption-version";
  }

  @Override
  public boolean hasMacSecrets() {
    return true;
  }

  @Override
  public List<String> review(KeyPlan plan) {
    TransitKey key = plan.original();
    List<String> changes = new ArrayList<>();
    if (plan.importsVersions() && key.imported() && key.knownType().isKeyPair()) {
      requirePrivateKey(key);
    }
    if (makesExportable(plan)) {
      if (!options.makeExportable()) {
        throw MigrationException.blocked(
            "it is not exportable; allow that with --make-exportable, which Vault cannot undo");
      }
      changes.add("exportable=true is set in Vault, for good");
    }
    if (plan.oldestNeeded() < key.minDecryption()) {
      changes.add("min_decryption_version is " + plan.oldestNeeded() + " in Vault during the copy");
    }
    return changes;
  }

  /** Whether carrying out the plan changes Vault for good. */
  boolean makesExportable(KeyPlan plan) {
    return plan.importsVersions()
        && !plan.original().exportable()
        && !read(plan.original().name()).exportable();
  }

  /** Vault shows no difference, and drops the connection when asked to export such a key. */
  private void requirePrivateKey(TransitKey key) {
    try {
      vault.post(
          path("sign/" + key.name()), body -> body.text("input", "AA==").text("context", "AA=="));
    } catch (MigrationException e) {
      if (!String.valueOf(e.getMessage()).contains("private part")) {
        throw e;
      }
      throw MigrationException.blocked("Vault has only its public key; leave it out with --except");
    }
  }

  @Override
  public Optional<Boolean> hasSameMaterial(KeyPlan plan, ClusterKey existing, boolean opened) {
    Map<KeyReport.Check, Boolean> results =
        new VersionChecker(admin, vault, options.mount(), plan, existing)
            .check(
                existing.shared().lastKey(),
                opened ? minDecryptionWhileOpen(plan) : plan.original().minDecryption());
    return results.isEmpty() ? Optional.empty() : Optional.of(!results.containsValue(false));
  }

  private static int minDecryptionWhileOpen(KeyPlan plan) {
    return Math.min(plan.oldestNeeded(), plan.original().minDecryption());
  }

  @Override
  public void withOpen(KeyPlan plan, Runnable work) {
    try {
      open(plan);
      work.run();
    } finally {
      restore(plan.original().name());
    }
    synchronized (this) {
      // From now on, the copy tells whether the original was exportable.
      importKey.forget(fullPath(plan.original().name()));
    }
  }

  private synchronized void open(KeyPlan plan) {
    if (isClosed) {
      throw new MigrationException(ExitCode.INTERRUPTED, "interrupted");
    }
    if (plan.importsVersions() && wrappingKey == null) {
      addWrappingKey();
    }
    TransitKey key = plan.original();
    boolean makesExportable = options.makeExportable() && makesExportable(plan);
    boolean lowers = plan.oldestNeeded() < key.minDecryption();
    if (makesExportable || lowers) {
      importKey.open();
      importKey.remember(fullPath(key.name()), key);
      configure(
          key.name(),
          body -> {
            if (makesExportable) {
              body.flag("exportable", true);
            }
            if (lowers) {
              body.number("min_decryption_version", plan.oldestNeeded());
            }
          });
      if (makesExportable) {
        madeExportable.add(key.name());
      }
    }
  }

  /** Its name is random, so nobody can have put another public key there. */
  private void addWrappingKey() {
    String pem = importKey.pem();
    String name = ownPrefix() + UUID.randomUUID();
    vault.post(
        path("keys/" + name + "/import"),
        body -> body.text("type", "rsa-3072").text("public_key", pem));
    wrappingKey = name;
  }

  /** Runs into other namespaces may be using their wrapping keys. */
  private String ownPrefix() {
    return WRAPPING_KEY
        + HexFormat.of().formatHex(Hashing.sha256(importKey.name().getBytes(UTF_8)), 0, 4)
        + "-";
  }

  private void configure(String name, Consumer<JsonOutput> settings) {
    vault.post(path("keys/" + name + "/config"), settings);
  }

  private synchronized void restore(String name) {
    String path = fullPath(name);
    if (!importKey.remembers(path)) {
      return;
    }
    TransitKey now = read(name);
    TransitKey original = importKey.original(path, now);
    // A standby may still show the minimum of before the copy, so the read cannot tell.
    if (importKey.original(path, now.with(now.exportable(), 1)).minDecryption() > 1) {
      configure(name, body -> body.number("min_decryption_version", original.minDecryption()));
    }
    if (original.exportable() == now.exportable() && !madeExportable.contains(name)) {
      importKey.forget(path);
    } else {
      // The minimum is Vault's own again, and its owner may lower it.
      importKey.remember(path, original.with(/* isExportable= */ false, 1));
    }
  }

  @Override
  public synchronized Wrapped export(TransitKey key, int version) {
    String number = Integer.toString(version);
    String which = key.name() + "/" + number;
    ByteString material =
        vault.get(
            path("byok-export/" + wrappingKey + "/" + which),
            data -> data.get("keys").get(number).base64());
    if (!key.traits().getMacSecret()) {
      return new Wrapped(material, ByteString.EMPTY);
    }
    return new Wrapped(
        material,
        importKey.wrap(
            vault.get(
                path("export/hmac-key/" + which), data -> secret(data.get("keys").get(number)))));
  }

  private static byte[] secret(JsonValue value) {
    byte[] letters = value.utf8();
    byte[] secret = Base64Form.EITHER.decode(letters);
    Arrays.fill(letters, (byte) 0);
    if (secret == null || secret.length == 0) {
      throw value.refusal("must be a secret in base64");
    }
    return secret;
  }

  @Override
  public void check(KeyPlan plan, ClusterKey copy, KeyReport report) {
    VersionChecker checker = new VersionChecker(admin, vault, options.mount(), plan, copy);
    for (int version : copy.shared().keySet()) {
      for (Map.Entry<KeyReport.Check, Boolean> result :
          checker.check(version, minDecryptionWhileOpen(plan)).entrySet()) {
        if (!result.getValue()) {
          throw new MigrationException(
              ExitCode.VERIFICATION_FAILED,
              ("version " + version + " failed the check of " + KeyReport.word(result.getKey()))
                  + "; keep using Vault for this key");
        }
        report.checked(result.getKey(), version);
      }
    }
  }

  @Override
  public synchronized void cleanUp() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    names.forEach(this::restore);
    Set<String> found = new TreeSet<>(list());
    if (wrappingKey != null) {
      // A standby may not list it yet.
      found.add(wrappingKey);
    }
    for (String name : found) {
      if (name.startsWith(ownPrefix())) {
        configure(name, body -> body.flag("deletion_allowed", true));
        vault.delete(path("keys/" + name));
      }
    }
  }
}
