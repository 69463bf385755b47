// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.backup.Folder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory and a bucket behave alike. */
@ExtendWith(CommonS3Server.class)
@Timeout(120)
@Tag("slow")
class FolderTest {
  private static final String FILE = "state";
  private static final String PARTS = "backups/monday";

  @TempDir Path directory;

  private Folder folder(String kind, String name) throws IOException {
    if (kind.equals("s3")) {
      return S3Folder.at("s3://" + S3Server.BUCKET + "/" + name, Map.of());
    }
    Path path = directory.resolve(name);
    Files.createDirectories(path.getParent());
    return new DirectoryFolder(path);
  }

  @ParameterizedTest
  @ValueSource(strings = {"directory", "s3"})
  void givenFolder_whenFilled_thenItHoldsJustThatAndCannotBeMadeAgain(String kind)
      throws IOException {
    byte[] content = new byte[S3Upload.PART_BYTES * 2 + 3];
    new Random(7).nextBytes(content);
    Folder monday = folder(kind, PARTS);

    monday.create();
    monday.write(FILE, out -> out.write(content));
    monday.write("empty", out -> assertThat(monday.files()).doesNotContain("empty"));

    try (InputStream in = monday.read(FILE)) {
      assertThat(in.readAllBytes()).isEqualTo(content);
    }
    assertThat(monday.size(FILE)).isEqualTo(content.length);
    assertThat(monday.size("empty")).isZero();
    assertThat(monday.files()).containsExactlyInAnyOrder(FILE, "empty");
    assertThat(folder(kind, "backups").folders()).hasToString("[" + monday + "]");
    assertThatThrownBy(monday::create).isInstanceOf(FileAlreadyExistsException.class);

    monday.destroy(FILE);
    assertThat(monday.files()).containsExactly("empty");
    assertThatThrownBy(() -> monday.size(FILE)).isInstanceOf(NoSuchFileException.class);
    monday.remove();
    monday.remove();
    assertThat(folder(kind, "backups").folders()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"directory", "s3"})
  void givenWriterThatFails_whenWritten_thenNothingIsThere(String kind) throws IOException {
    Folder folder = folder(kind, "failed/write");
    folder.create();

    assertThatThrownBy(() ->
            folder.write(
                FILE,
                out -> {
                  out.write(new byte[S3Upload.PART_BYTES + 1]);
                  throw new IOException("the cluster does not answer");
                }))
        .hasMessage("the cluster does not answer");

    assertThat(folder.files()).isEmpty();
  }
}
