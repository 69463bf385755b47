// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@Tag("slow")
class EncryptedFilesTest {
  private static final String CARD = "namespaces/pay/keys/card";
  private static final int SEGMENT = SegmentCipher.SEGMENT_BYTES;
  private static final int TAG = 16;

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;
  private EncryptedFiles files;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    client = cluster.client().build();
    files = new EncryptedFiles(client);
    ByteString material = ByteString.copyFrom(new byte[32]);
    ByteString wrapped = ByteString.copyFromUtf8("the key of the file, encrypted");
    cluster.onAll(
        "GenerateDataKey",
        asked ->
            Optional.of(
                GenerateDataKeyResponse.newBuilder()
                    .setName(CARD + "/versions/3")
                    .setPlaintext(material)
                    .setCiphertext(wrapped)
                    .build()));
    cluster.onAll(
        "Decrypt",
        asked -> {
          DecryptRequest request = (DecryptRequest) asked;
          assertThat(request.getName()).isEqualTo(CARD + "/versions/3");
          assertThat(request.getCiphertext()).isEqualTo(wrapped);
          return Optional.of(DecryptResponse.newBuilder().setPlaintext(material).build());
        });
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private static byte[] content(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private byte[] encrypt(byte[] plaintext) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    files.encrypt(CARD, new ByteArrayInputStream(plaintext), out, bytes -> {});
    return out.toByteArray();
  }

  private byte[] decrypt(byte[] file) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    files.decrypt(new ByteArrayInputStream(file), out, bytes -> {});
    return out.toByteArray();
  }

  private void assertDamaged(byte[] file) {
    assertThatThrownBy(() -> decrypt(file)).isInstanceOf(DamagedFileException.class);
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        0,
        1,
        SEGMENT - 1,
        SEGMENT,
        SEGMENT + 1,
        3 * SEGMENT + 7,
        64 * SEGMENT,
        200 * SEGMENT + 1
      })
  void givenFileOfAnySize_whenEncryptedAndDecrypted_thenItIsTheSame(int length) throws IOException {
    byte[] plaintext = content(length);

    byte[] file = encrypt(plaintext);

    assertThat(Arrays.equals(decrypt(file), plaintext)).isTrue();
    assertThat(cluster.requests(GenerateDataKeyRequest.class).get(0).getName()).isEqualTo(CARD);
  }

  @Test
  void givenChangedByte_whenDecrypted_thenRefused() throws IOException {
    byte[] file = encrypt(content(100));
    for (int at = file.length - 100 - TAG; at < file.length; at++) {
      byte[] changed = file.clone();
      changed[at] ^= 1;
      assertDamaged(changed);
    }
  }

  @Test
  void givenSegmentsLeftOutExchangedOrAdded_whenDecrypted_thenRefused() throws IOException {
    byte[] file = encrypt(content(3 * SEGMENT));
    int whole = SEGMENT + TAG;
    int header = file.length - 3 * whole;

    assertDamaged(Arrays.copyOf(file, header + 2 * whole));
    assertDamaged(Arrays.copyOf(file, header + 2 * whole + 5));
    assertDamaged(Arrays.copyOf(file, header));
    assertDamaged(Arrays.copyOf(file, header / 2));
    assertDamaged(Arrays.copyOf(file, file.length + 1));
    byte[] exchanged = file.clone();
    System.arraycopy(file, header, exchanged, header + whole, whole);
    System.arraycopy(file, header + whole, exchanged, header, whole);
    assertDamaged(exchanged);
  }

  @Test
  void givenOutputThatFails_whenEncrypted_thenItSaysSoAndNobodyWritesAnyMore() {
    AtomicInteger writes = new AtomicInteger();
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int one) {
            // The header comes in small parts.
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > SEGMENT && writes.incrementAndGet() > 2) {
              throw new IOException("No space left on device");
            }
          }
        };

    assertThatThrownBy(() ->
            files.encrypt(
                CARD, new ByteArrayInputStream(content(1_000 * SEGMENT)), full, bytes -> {}))
        .isInstanceOf(IOException.class)
        .hasMessage("No space left on device");
    assertThat(writes).hasValue(3);
  }

  @Test
  void givenAnotherFile_whenDecrypted_thenItSaysSo() {
    assertThatThrownBy(() -> decrypt(content(1_000)))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("not encrypted by Quorumkeep");
  }
}
