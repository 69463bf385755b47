// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.crypto.bc.RecoveryCertificates;
import io.quorumkeep.node.domain.policy.KnownCallers;
import io.quorumkeep.node.domain.production.NodeSetup;
import io.quorumkeep.node.runtime.config.IssuerSettings;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.tls.TlsIdentity;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Describes a node's configuration for the production check, with the CAs that it trusts now. */
public final class NodeSetupReader implements Supplier<NodeSetup> {
  private final NodeConfig config;
  private final Supplier<List<TlsIdentity>> identities;
  private final List<X509Certificate> recoveryKeys;

  public NodeSetupReader(NodeConfig config, Supplier<List<TlsIdentity>> identities) {
    this.config = config;
    this.identities = identities;
    this.recoveryKeys = RecoveryCertificates.read(config.archive().recipients(), Instant.now());
  }

  @Override
  public NodeSetup get() {
    List<String> groupIssuers =
        config.issuers().stream()
            .filter(issuer -> !issuer.groups().claim().isEmpty())
            .map(IssuerSettings::name)
            .toList();
    return new NodeSetup(
        config.cluster().fullName(),
        new KnownCallers(config.cluster().trustDomain(), groupIssuers),
        rootKeyProviders(config.seal()),
        config.seal().passphraseFile() != null,
        identities.get().stream()
            .flatMap(each -> each.authorities().stream())
            .anyMatch(DevelopmentPki::isForDevelopment),
        recoveryKeys.size(),
        recoveryKeys.stream().anyMatch(DevelopmentPki::isForDevelopment),
        config.audit().kafka() != null);
  }

  private static List<String> rootKeyProviders(NodeConfig.SealSettings seal) {
    List<String> providers = new ArrayList<>();
    seal.kms().keys().forEach(key -> providers.add("the " + key.providerName()));
    seal.tokens().forEach(token -> providers.add("the HSM key " + token.key()));
    if (seal.unsealKey() != null) {
      providers.add("shares of the unseal key");
    }
    if (seal.passphraseFile() != null) {
      providers.add("a passphrase file");
    }
    return providers;
  }
}
