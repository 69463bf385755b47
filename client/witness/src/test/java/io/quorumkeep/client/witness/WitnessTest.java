// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.client.audit.SignedTrail;
import io.quorumkeep.client.audit.TrustedKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WitnessTest {
  private final SignedTrail cluster = SignedTrail.honest();
  private final String hash = CosignedCheckpoint.hashOf(cluster.origin());
  private final List<String> log = new ArrayList<>();
  private final FarMemory far = new FarMemory();

  @TempDir Path home;
  private Path directory;
  private Path trust;
  private Witness witness;

  /** Its responses can get lost. */
  private static final class FarMemory implements CheckpointStore {
    final Map<String, CosignedCheckpoint> kept = new HashMap<>();
    boolean losesAnswers;

    @Override
    public List<CosignedCheckpoint> recall() {
      return List.copyOf(kept.values());
    }

    @Override
    public void keep(CosignedCheckpoint checkpoint) throws IOException {
      kept.put(checkpoint.originHash(), checkpoint);
      if (losesAnswers) {
        throw new IOException("no answer");
      }
    }

    @Override
    public String toString() {
      return "the far memory";
    }
  }

  @BeforeEach
  void start() throws IOException {
    directory = home.resolve("new/witness");
    trust = Files.writeString(home.resolve("trust"), cluster.keys());
    witness = open();
  }

  @AfterEach
  void stop() throws IOException {
    witness.close();
  }

  @Test
  void givenGrowingTrail_whenOffered_thenEachIsSignedAndTheLastIsServed() {
    assertThat(witness.checkpoint(hash).status()).isEqualTo(404);
    assertThat(add(cluster.offer(0, 3))).isEqualTo(200);

    WitnessResponse reply = witness.add(cluster.offer(3, 11));

    String served = witness.checkpoint(hash).body();
    assertThat(served).isEqualTo(cluster.note(11) + reply.body());
    TrustedKeys auditor = TrustedKeys.parse(cluster.keys() + witness.key());
    assertThat(auditor.verify(SignedNote.parse(served)).size()).isEqualTo(11);
    assertThatIllegalArgumentException().isThrownBy(() -> auditor.verify(cluster.note(11)));
    assertThat(witness.add(cluster.offer(11, 11))).isEqualTo(reply);
  }

  @Test
  void givenCosignature_whenAnyByteIsChanged_thenAnAuditorRefusesIt() {
    SignedNote.Line line = SignedNote.parseLines(witness.add(cluster.offer(0, 3)).body()).get(0);
    TrustedKeys auditor = TrustedKeys.parse(cluster.keys() + witness.key());
    SignedNote note = cluster.note(3);
    for (int at = 0; at < line.signature().length; at++) {
      byte[] changed = line.signature().clone();
      changed[at] ^= 1;
      SignedNote forged =
          note.and(List.of(new SignedNote.Line(line.name(), line.keyId(), changed)));
      assertThatIllegalArgumentException().isThrownBy(() -> auditor.verify(forged));
    }
  }

  @Test
  void givenSignedCheckpoint_whenAnOlderOrAnotherPastIsOffered_thenItIsRefused() {
    assertThat(add(cluster.offer(0, 11))).isEqualTo(200);
    WitnessResponse before = witness.checkpoint(hash);

    assertThat(witness.add(cluster.offer(3, 5))).isEqualTo(new WitnessResponse(409, "11\n"));
    assertThat(add(cluster.forked().offer(0, 20))).isEqualTo(409);
    assertThat(add(cluster.forked().offer(11, 20))).isEqualTo(422);
    assertThat(add(cluster.forked().offer(11, 11))).isEqualTo(422);
    assertThat(add("old 11\n\n" + cluster.note(20))).isEqualTo(422);
    assertThat(add("old 11\n\n" + cluster.note(5))).isEqualTo(400);

    assertThat(witness.checkpoint(hash)).isEqualTo(before);
    assertThat(log).anyMatch(line -> line.contains("is older than one that was signed"));
  }

  @Test
  void givenWrongRequests_whenOffered_thenEachHasItsStatus() {
    String offer = cluster.offer(0, 3);

    for (String body : List.of("", "old ", "old 0\n", "old \n\n", "\n\n", "old 0\n\n\n\n")) {
      assertThat(add(body)).as(body).isEqualTo(400);
    }
    assertThat(add(offer.replace("old 0", "old 00"))).isEqualTo(400);
    assertThat(add(offer.replace("sequence 5", "sequence 6"))).isEqualTo(403);
    assertThat(add(cluster.offer(1, 3).replace("old 1", "old 0"))).isEqualTo(422);
    assertThat(add(new SignedTrail("other", 1, cluster.records()).offer(0, 3))).isEqualTo(404);
    assertThat(log).filteredOn(line -> line.startsWith("warning")).hasSize(4);
  }

  @Test
  void givenManyOffersFromOneSize_whenTheyRace_thenOneIsSigned() {
    List<String> offers = IntStream.range(1, 17).mapToObj(size -> cluster.offer(0, size)).toList();

    assertThat(offers.parallelStream().map(this::add).toList()).containsOnlyOnce(200);
  }

  @Test
  void givenTrustFile_whenItChanges_thenTheNextRequestSeesIt() throws IOException {
    SignedTrail rotated = cluster.rotated();
    assertThat(add(rotated.offer(0, 3))).isEqualTo(403);

    Files.writeString(trust, rotated.keys() + witness.key());
    assertThat(add(rotated.offer(0, 3))).isEqualTo(200);

    Files.writeString(trust, "half a key");
    assertThat(add(rotated.offer(3, 4))).isEqualTo(200);
    assertThat(log).anyMatch(line -> line.contains("keeping the previous trusted keys"));

    Files.writeString(trust, "");
    assertThat(add(rotated.offer(4, 5))).isEqualTo(404);
    assertThat(witness.checkpoint(hash).status()).isEqualTo(200);
  }

  @Test
  void givenRunningWitness_whenAnotherStarts_thenItIsRefusedButTheKeyCanBeRead()
      throws IOException {
    assertThatIOException()
        .isThrownBy(this::open)
        .withMessageContaining("another witness is using");

    assertThat(FileCosigner.in(directory).verifierKey(null)).isEqualTo(witness.key());
    assertThat(Files.getPosixFilePermissions(directory.resolve("witness.key")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void givenOneMemoryThatWasRolledBack_whenStarted_thenTheOtherCountsAndItSaysSo()
      throws IOException {
    assertThat(add(cluster.offer(0, 3))).isEqualTo(200);
    String old = Files.readString(checkpointFile());
    assertThat(add(cluster.offer(3, 11))).isEqualTo(200);

    Files.writeString(checkpointFile(), old);
    restart();
    assertThat(log).last().asString().contains("the directory", "lacked the checkpoint of size 11");
    far.kept.clear();
    restart();
    assertThat(log).last().asString().contains("the far memory lacked the checkpoint of size 11");

    assertThat(witness.add(cluster.offer(3, 5))).isEqualTo(new WitnessResponse(409, "11\n"));
  }

  @Test
  void givenDamagedFileOrLostKey_whenStarted_thenItRefuses() throws IOException {
    assertThat(add(cluster.offer(0, 11))).isEqualTo(200);
    String kept = Files.readString(checkpointFile());

    Files.writeString(checkpointFile(), "");
    assertThatIOException().isThrownBy(this::restart).withMessageContaining("is damaged");
    Files.writeString(checkpointFile(), kept.replace("\n11\n", "\n10\n"));
    assertThatIOException().isThrownBy(this::restart).withMessageContaining("was changed");
    Files.writeString(checkpointFile(), kept);
    Files.writeString(directory.resolve("witness.key"), "");
    assertThatIOException().isThrownBy(this::restart).withMessageContaining("no Ed25519 key");
    Files.delete(directory.resolve("witness.key"));
    assertThatIOException().isThrownBy(this::restart).withMessageContaining("another key");
  }

  @Test
  void givenWriteWhoseAnswerIsLost_whenAnotherPastFollows_thenNeitherGetsASignature() {
    far.losesAnswers = true;
    assertThat(add(cluster.offer(0, 11))).isEqualTo(503);
    far.losesAnswers = false;

    assertThat(witness.add(cluster.forked().offer(0, 5)))
        .isEqualTo(new WitnessResponse(409, "11\n"));
    assertThat(add(cluster.offer(11, 12))).isEqualTo(200);
  }

  @Test
  void givenSuccessorNotice_whenTheClusterSignedIt_thenNothingMoreIsCosigned() throws IOException {
    String first = new SuccessorNotice(cluster.origin(), "a/first", Instant.EPOCH).text();
    String second = new SuccessorNotice(cluster.origin(), "a/second", Instant.EPOCH).text();
    assertThat(witness.addSuccessor(cluster.rotated().sign(first).toString()).status())
        .isEqualTo(403);
    assertThat(witness.addSuccessor(cluster.note(3).toString()).status()).isEqualTo(403);
    assertThat(add(cluster.offer(0, 3))).isEqualTo(200);

    WitnessResponse kept = witness.addSuccessor(cluster.sign(first).toString());
    restart();

    assertThat(kept.body()).startsWith(first);
    assertThat(witness.addSuccessor(cluster.sign(second).toString())).isEqualTo(kept);
    assertThat(witness.add(cluster.offer(3, 5))).isEqualTo(new WitnessResponse(410, kept.body()));
    assertThat(witness.checkpoint(hash).body()).startsWith(cluster.checkpoint(3).text());

    Files.writeString(directory.resolve(hash + ".successor"), kept.body().replace(first, second));
    assertThatIOException().isThrownBy(this::restart).withMessageContaining("was changed");
  }

  private int add(String body) {
    return witness.add(body).status();
  }

  private Path checkpointFile() {
    return directory.resolve(hash + ".checkpoint");
  }

  private void restart() throws IOException {
    witness.close();
    witness = open();
  }

  private Witness open() throws IOException {
    return new Witness(
        new Witness.Dependencies(directory, FileCosigner.in(directory), null, trust, List.of(far)),
        log::add);
  }
}
