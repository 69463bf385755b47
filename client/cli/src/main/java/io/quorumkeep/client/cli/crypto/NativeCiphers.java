// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.cli.command.CommandContext;
import java.security.Provider;
import java.security.Security;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;

/**
 * Ciphers and digests in machine code, for work on whole files. Java's own become fast only after
 * Java has compiled them, and until then a command could have encrypted a gigabyte.
 */
final class NativeCiphers {
  private static final String PROVIDER =
      "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";

  private NativeCiphers() {}

  /**
   * Connects to the cluster, loads them meanwhile on another thread, and makes Java prefer them
   * from now on. Where there are none for this machine, and where their library cannot be loaded,
   * Java's own go on.
   */
  static QuorumkeepClient connect(CommandContext invocation) {
    CompletableFuture<Optional<Provider>> provider =
        CompletableFuture.supplyAsync(NativeCiphers::find);
    QuorumkeepClient client = invocation.client();
    provider.join().ifPresent(found -> Security.insertProviderAt(found, 1));
    return client;
  }

  private static Optional<Provider> find() {
    return ServiceLoader.load(Provider.class).stream()
        .filter(each -> each.type().getName().equals(PROVIDER))
        .findFirst()
        .map(ServiceLoader.Provider::get);
  }
}
