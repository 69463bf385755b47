// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.testing.TestPki;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerCertificateVerifierTest {
  private static final PeerId N1 = new PeerId("n1");

  @TempDir private Path directory;

  @Test
  void givenAcceptedMember_whenTheVerifierIsDetached_thenTheMemberIsRefused()
      throws CertificateException {
    try (PeerCredentials credentials =
        new PeerCredentials(
            TestPki.create(directory, "example.org").node(N1.value()),
            N1,
            new RaftMembership(List.of(new Peer(N1, "127.0.0.1:1", "127.0.0.1:2", true))),
            (principal, path) -> false)) {
      PeerCertificateVerifier verifier = credentials.certificates();
      PeerCertificateVerifier.Caller member =
          verifier.caller(credentials.current().chain().toArray(new X509Certificate[0]));
      assertThat(member.isWelcome()).isTrue();

      verifier.detach();

      assertThat(member.isWelcome()).isFalse();
      assertThat(member.isTrusted()).isFalse();
    }
  }
}
