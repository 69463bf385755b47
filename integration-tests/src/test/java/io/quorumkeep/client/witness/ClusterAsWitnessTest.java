// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.MerkleProofs;
import io.quorumkeep.audit.NoteText;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.TrustedKeys;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A witness whose key and memory are in another cluster, set up as docs/operations/witnesses.md
 * says.
 */
class ClusterAsWitnessTest {
  private static final String ORIGIN = Checkpoint.originOf("0198f3c0-7f11-7d52-9c1e-1f0f3a5b7c9d");
  private static final String NAMESPACE = "namespaces/witness";
  private static final byte[] FIRST = MerkleProofs.leaf(new byte[] {1});
  private static final byte[] SECOND = MerkleProofs.leaf(new byte[] {2});

  private final ApiFixture other = ApiFixture.of(SingleNode.start());
  private final List<String> log = new ArrayList<>();

  @TempDir Path home;
  private Cosigner watched;
  private VerifierKey watchedKey;
  private QuorumkeepClient client;

  @BeforeEach
  void start() throws IOException {
    watched = FileCosigner.in(home.resolve("watched"));
    watchedKey = VerifierKey.ofDer(ORIGIN, VerifierKey.Type.ED25519, watched.publicKey());
    Files.writeString(home.resolve("trust"), watchedKey.toString());
    admin("key create witness/cosign --algorithm ed25519 --without-end --exportable false");
    admin(
        "grant create witness --principal spiffe://quorumkeep.test/witness --resource witness/*"
            + " --permission sign,get-public-key,list-keys,create-key,update-key");
    Map<String, String> settings = other.environment("witness");
    client =
        QuorumkeepClient.builder()
            .retrieveDeadline(Patience.LIMIT)
            .adminDeadline(Patience.LIMIT)
            .nodes(settings.getOrDefault("QUORUMKEEP_NODES", ""))
            .identity(
                Path.of(settings.getOrDefault("QUORUMKEEP_CERT", "")),
                Path.of(settings.getOrDefault("QUORUMKEEP_KEY", "")))
            .trust(Path.of(settings.getOrDefault("QUORUMKEEP_CA", "")))
            .build();
  }

  @AfterEach
  void stop() {
    try (other) {
      client.close();
    }
  }

  @Test
  @Tag("slow")
  void givenLostDirectory_whenStartedAnew_thenTheClusterHasKeyAndLastCheckpoint()
      throws IOException {
    try (Witness witness = open("first")) {
      assertThat(witness.add(first()).status()).as("%s", log).isEqualTo(200);
      assertThat(witness.add(second(SECOND)).status()).as("%s", log).isEqualTo(200);
    }

    try (Witness witness = open("second")) {
      String key = admin("witness --print-key --sign-with witness/cosign --directory " + home);
      SignedNote served =
          SignedNote.parse(witness.checkpoint(CosignedCheckpoint.hashOf(ORIGIN)).body());
      assertThat(TrustedKeys.parse(watchedKey + "\n" + key).verify(served).size()).isEqualTo(2);
      assertThat(witness.add(first())).isEqualTo(new WitnessResponse(409, "2\n"));
    }
    String trail = admin("audit tail -o json");
    assertThat(trail.lines().filter(line -> line.contains("\"operation\":\"SIGN\""))).hasSize(2);
    assertThat(trail).contains("sequence 1¶", "sequence 2¶");
  }

  @Test
  void givenTwoWitnessesWithOneNamespace_whenEachIsToldAnotherPast_thenOnlyOneAnswers()
      throws IOException {
    try (Witness one = open("first")) {
      assertThat(one.add(first()).status()).isEqualTo(200);
      try (Witness two = open("second")) {
        assertThat(one.add(second(SECOND)).status()).isEqualTo(200);

        assertThat(two.add(second(FIRST)).status()).isEqualTo(503);
        assertThat(two.add(second(FIRST))).isEqualTo(new WitnessResponse(409, "2\n"));
      }
    }
  }

  @Test
  void givenLongestNameAndLargeSignature_whenKept_thenTheDescriptionHasRoom() throws IOException {
    SignedNote note = note(1, FIRST);
    SignedNote.Line large = new SignedNote.Line(ORIGIN, 1, new byte[3309]);
    SignedNote.Line own = new SignedNote.Line("w".repeat(255), 2, new byte[72]);
    ClusterCheckpointStore memory = new ClusterCheckpointStore(client.admin(), NAMESPACE);

    memory.keep(CosignedCheckpoint.read("a test", note.and(List.of(large, own)).toString()));

    assertThat(memory.recall().get(0).note()).hasToString(note.and(List.of(own)).toString());
  }

  @Test
  void givenRotatedKey_whenOffered_thenNothingIsSigned() throws IOException {
    try (Witness witness = open("first")) {
      assertThat(witness.add(first()).status()).isEqualTo(200);
      admin("key rotate witness/cosign");

      assertThat(witness.add(second(SECOND)).status()).isEqualTo(503);
    }
    assertThat(log).last().asString().contains("was rotated");
    assertThatIOException().isThrownBy(() -> open("second")).withMessageContaining("another key");
  }

  private Witness open(String directory) throws IOException {
    return new Witness(
        new Witness.Dependencies(
            home.resolve(directory),
            new ClusterCosigner(client, NAMESPACE + "/keys/cosign"),
            null,
            home.resolve("trust"),
            List.of(new ClusterCheckpointStore(client.admin(), NAMESPACE))),
        log::add);
  }

  private String first() throws IOException {
    return "old 0\n\n" + note(1, FIRST);
  }

  private String second(byte[] leaf) throws IOException {
    return "old 1\n" + NoteText.base64(leaf) + "\n\n" + note(2, MerkleProofs.node(FIRST, leaf));
  }

  private SignedNote note(int size, byte[] root) throws IOException {
    String text = new Checkpoint(ORIGIN, size, root, size, root, root, Instant.now()).text();
    byte[] signature = watched.sign(text.getBytes(UTF_8));
    return new SignedNote(text, List.of(new SignedNote.Line(ORIGIN, watchedKey.id(), signature)));
  }

  private String admin(String command) throws IOException {
    InProcessCli run =
        InProcessCli.run(other.environment("admin"), home, List.of(command.split(" ", -1)));
    assertThat(run.exitCode()).as(run.printed()).isZero();
    return run.printed();
  }
}
