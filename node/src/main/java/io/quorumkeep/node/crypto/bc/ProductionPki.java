// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.node.crypto.bc.CertificateBuilder.Profile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Issues the certificates of a cluster on real hosts, or requests for another CA. The keys of its
 * CAs stay in a directory of their own, and go to no host. Files of an earlier issue are replaced.
 */
public final class ProductionPki {
  public static final Duration LEAF_VALIDITY = Duration.ofDays(365);

  private static final Duration CA_VALIDITY = Duration.ofDays(3_650);
  private static final String CLUSTER_CA = "cluster-ca";
  private static final String CLIENT_CA = "client-ca";

  /** How many {@link CaStep}s were ever taken. No step moves a file, so each is atomic. */
  private static final String STEPS = "replacement-steps";

  private final CertificateBuilder pki =
      new CertificateBuilder(Clock.systemUTC(), CA_VALIDITY, LEAF_VALIDITY);
  private final @Nullable Path authorities;
  private final String trustDomain;

  /** Without a directory for its CAs, this writes requests instead of certificates. */
  public ProductionPki(@Nullable Path authorities, String trustDomain) {
    NodeIdentity.requireTrustDomain(trustDomain);
    this.authorities = authorities;
    this.trustDomain = trustDomain;
  }

  /** Does nothing if another CA issues the certificates. */
  public void createCas() throws IOException {
    if (authorities == null) {
      return;
    }
    Fsync.createDirectories(authorities);
    createCas(1);
  }

  /** Some TLS libraries try only the first CA of a name, so each generation has its own. */
  private void createCas(int generation) {
    String suffix = generation == 1 ? "" : " " + generation;
    PemFiles.write(
        stemOf(CLUSTER_CA, generation),
        pki.authority(trustDomain, "Quorumkeep production cluster CA" + suffix));
    PemFiles.write(
        stemOf(CLIENT_CA, generation),
        pki.authority(trustDomain, "Quorumkeep production client CA" + suffix));
  }

  /**
   * Writes {@code peer.*}, {@code server.*} and both CA certificates. Only clients see the shared
   * names.
   */
  public void issueNode(Path bundle, String name, List<String> hosts, List<String> sharedNames)
      throws IOException {
    NodeIdentity node = new NodeIdentity(trustDomain, name, hosts);
    issue(bundle.resolve("peer"), CLUSTER_CA, Profile.ofPeer(node));
    issue(
        bundle.resolve("server"),
        CLIENT_CA,
        Profile.ofServer(
            new NodeIdentity(
                trustDomain,
                name,
                Stream.concat(hosts.stream(), sharedNames.stream()).distinct().toList())));
  }

  /** Writes {@code witness.*}, a server certificate, and the client CA's. */
  public void issueWitness(Path bundle, String host) throws IOException {
    issue(
        bundle.resolve("witness"),
        CLIENT_CA,
        Profile.ofServer(new NodeIdentity(trustDomain, "witness", List.of(host))));
  }

  /** Writes {@code NAME.*} and the client CA's certificate. */
  public void issueClient(Path bundle, String name) throws IOException {
    NodeIdentity.requireName(name);
    issue(bundle.resolve(name), CLIENT_CA, Profile.ofClient(new ClientIdentity(trustDomain, name)));
  }

  private void issue(Path stem, String authority, Profile profile) throws IOException {
    Fsync.createDirectories(Objects.requireNonNull(stem.toAbsolutePath().getParent()));
    if (authorities == null) {
      pki.request(stem, profile);
      return;
    }
    List<Path> generations = generations(authority);
    Path issuer = generations.get(step() == CaStep.ADD ? 0 : generations.size() - 1);
    PemFiles.write(stem, pki.leaf(PemFiles.read(issuer), profile));
    StringBuilder trusted = new StringBuilder();
    for (Path each : step() == CaStep.DROP ? List.of(issuer) : generations) {
      trusted.append(Files.readString(PemFiles.certificateFile(each)));
    }
    Files.writeString(PemFiles.certificateFile(stem.resolveSibling(authority)), trusted);
  }

  /** The steps in which both CAs are replaced. Each is installed everywhere before the next. */
  public enum CaStep {
    /** The new CAs are trusted too. */
    ADD,
    /** They issue the certificates. */
    SWITCH,
    /** Only they are trusted. */
    DROP
  }

  /** Fails unless this can issue certificates or requests now. */
  public void requireCas() throws IOException {
    if (authorities != null && Files.notExists(authorities)) {
      throw new IllegalArgumentException("this needs the CAs; bring " + authorities + " back");
    }
    if (authorities != null) {
      for (String name : List.of(CLUSTER_CA, CLIENT_CA)) {
        var unused = PemFiles.read(stemOf(name, newest() - (step() == CaStep.ADD ? 1 : 0)));
      }
    }
  }

  /** Takes the next step, or repeats the last. Returns the certificates of the former CAs. */
  public List<Path> replaceCas(CaStep wanted) throws IOException {
    if (authorities == null) {
      throw new IllegalArgumentException(
          "your own CAs issue these certificates; put theirs into the bundles");
    }
    int taken = stepsTaken();
    CaStep next = CaStep.values()[taken % CaStep.values().length];
    if (wanted != next && (taken == 0 || wanted != step())) {
      throw new IllegalArgumentException(
          "the next step is --replace-ca " + next.name().toLowerCase(Locale.ROOT));
    }
    if (wanted == next) {
      if (next == CaStep.ADD) {
        createCas(newest() + 1);
      }
      Fsync.replace(
          authorities.resolve(STEPS), ((taken + 1) + "\n").getBytes(StandardCharsets.US_ASCII));
    }
    return List.of(
        PemFiles.certificateFile(generations(CLIENT_CA).get(0)),
        PemFiles.certificateFile(generations(CLUSTER_CA).get(0)));
  }

  private int stepsTaken() throws IOException {
    Path file = Objects.requireNonNull(authorities).resolve(STEPS);
    return Files.exists(file) ? Integer.parseInt(Files.readString(file).strip()) : 0;
  }

  private CaStep step() throws IOException {
    return CaStep.values()[Math.floorMod(stepsTaken() - 1, CaStep.values().length)];
  }

  private int newest() throws IOException {
    return 2 + Math.floorDiv(stepsTaken() - 1, CaStep.values().length);
  }

  /** The previous CA, if there is one, and the newest. */
  private List<Path> generations(String name) throws IOException {
    return IntStream.rangeClosed(Math.max(1, newest() - 1), newest())
        .mapToObj(number -> stemOf(name, number))
        .toList();
  }

  private Path stemOf(String name, int generation) {
    return Objects.requireNonNull(authorities)
        .resolve(generation == 1 ? name : name + "-" + generation);
  }
}
