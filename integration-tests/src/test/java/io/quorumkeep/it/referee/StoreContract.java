// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.backup.Folder;
import io.quorumkeep.backup.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/** What backups need of every store. */
record StoreContract(EmulatedStore store) {
  private static final byte[] FIRST = {1, 2, 3};
  private static final byte[] SECOND = {4};

  /** More than the largest page. */
  private static final int MANY = 1_005;

  Stream<DynamicTest> rules() {
    return Stream.of(
            rule("of several conditional writes, one wins", this::conditionalWrites),
            rule("a large file appears whole or not at all", this::largeFiles),
            rule("a destroyed file leaves no version", this::versions),
            rule("a fence stops a write in flight, and keeps no secret", this::fences),
            rule("a locked file is not reported as destroyed", this::locks),
            rule("a listing covers all pages", this::paging),
            rule("throttling, 5xx and lost responses are retried", this::retries),
            rule("only a missing file is reported as missing", this::errors))
        .onClose(store::close);
  }

  private DynamicTest rule(String name, Executable test) {
    return DynamicTest.dynamicTest(
        name,
        () -> {
          store.gateway().fault = request -> StoreGateway.PASS;
          test.execute();
        });
  }

  private void conditionalWrites() throws IOException {
    ObjectStore folder = store.open("conditional");
    assertThat(folder.putIfAbsent("id", FIRST)).isTrue();

    assertThat(folder.putIfAbsent("id", SECOND)).isFalse();

    assertThat(folder.get("id", 100)).isEqualTo(FIRST);
    assertThat(folder.get("id", 2)).containsExactly(1, 2);
    List<CompletableFuture<Boolean>> rivals =
        IntStream.range(0, 4)
            .mapToObj(i ->
                CompletableFuture.supplyAsync(
                    () -> put(folder, "raced"), task -> new Thread(task).start()))
            .toList();
    assertThat(rivals).map(CompletableFuture::join).containsOnlyOnce(true);
  }

  private static boolean put(ObjectStore folder, String file) {
    try {
      return folder.putIfAbsent(file, FIRST);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void largeFiles() throws IOException {
    ObjectStore folder = store.open("large/monday");
    byte[] content = new byte[(32 << 20) + 3];
    new Random(7).nextBytes(content);
    folder.create();

    folder.write("state", out -> out.write(content));
    folder.write("empty", out -> assertThat(folder.files()).containsExactly("state"));
    Folder.Content failing =
        out -> {
          out.write(content);
          throw new IOException("the cluster does not respond");
        };
    assertThatThrownBy(() -> folder.write("failed", failing)).hasMessageContaining("the cluster");

    try (InputStream in = folder.read("state")) {
      assertThat(in.readAllBytes()).isEqualTo(content);
    }
    assertThat(folder.get("empty", 10)).isEmpty();
    assertThat(folder.files()).containsExactlyInAnyOrder("state", "empty");
    assertThatThrownBy(folder::create).isInstanceOf(FileAlreadyExistsException.class);
    folder.remove();
    assertThat(folder.files()).isEmpty();
  }

  private void versions() throws IOException {
    ObjectStore folder = store.open("versions/monday");
    folder.write("keys", out -> out.write(FIRST));
    folder.write("keys", out -> out.write(SECOND));
    folder.write("keys.other", out -> out.write(SECOND));
    // Azurite has no versions.
    assertThat(keptKeys()).isEqualTo(store.url().startsWith("https:") ? 1 : 2);

    folder.destroy("keys");

    assertThat(keptKeys()).isZero();
    assertThat(folder.files()).containsExactly("keys.other");
  }

  private void fences() throws IOException {
    ObjectStore folder = store.open("fences/monday");
    folder.putSecret("finished", FIRST, () -> {});
    assertThat(folder.fence()).isFalse();

    // This writer's file has arrived, but it may still send it again.
    folder.putIfAbsent(ObjectStore.BEGUN + "repeated", new byte[0]);
    folder.putIfAbsent("repeated", FIRST);

    folder.putSecret("keys", FIRST, () -> assertThat(folder.fence()).isTrue());

    assertThat(folder.files()).doesNotContain("finished");
    assertThat(folder.putIfAbsent("repeated", FIRST)).isFalse();
    assertThat(folder.size("repeated")).isZero();
    assertThat(folder.size("keys")).isZero();
  }

  private int keptKeys() throws IOException {
    int count = 0;
    for (Folder copy : store.open("versions").kept()) {
      count += copy.files().contains("keys") ? 1 : 0;
    }
    return count;
  }

  private void locks() throws IOException {
    ObjectStore folder = store.open("locked");
    folder.putIfAbsent("keys", FIRST);
    for (int status : List.of(403, 409, 204, 202)) {
      store.gateway().fault =
          request -> request.getRequestMethod().equals("DELETE") ? status : StoreGateway.PASS;

      assertThatThrownBy(() -> folder.destroy("keys")).isInstanceOf(IOException.class);
    }
    assertThat(folder.get("keys", 10)).isEqualTo(FIRST);
  }

  private void paging() throws IOException {
    ObjectStore folder = store.open("paging");
    // Not in the common pool: Java's HTTP client needs that for the responses of Azure.
    ExecutorService writers = Executors.newFixedThreadPool(4);
    try {
      IntStream.range(0, MANY)
          .mapToObj(i -> CompletableFuture.runAsync(() -> put(folder, "file" + i), writers))
          .toList()
          .forEach(CompletableFuture::join);
    } finally {
      writers.shutdownNow();
    }
    put(folder.child("last"), "file");

    assertThat(folder.files()).hasSize(MANY);
    assertThat(folder.children()).containsExactly("last");
    assertThat(folder.retainedChildren()).containsExactly("last");
  }

  private void retries() throws IOException {
    ObjectStore folder = store.open("retries");
    for (int status : List.of(429, 500, 503)) {
      failEveryOtherRequest(status);

      folder.write("file" + status, out -> out.write(FIRST));

      assertThat(folder.get("file" + status, 10)).isEqualTo(FIRST);
      assertThat(folder.files()).contains("file" + status);
    }
    failEveryOtherRequest(StoreGateway.LOSE_RESPONSE);
    assertThat(folder.putIfAbsent("id", FIRST)).as("the retry finds its own object").isFalse();
    assertThat(folder.get("id", 10)).isEqualTo(FIRST);
  }

  private void failEveryOtherRequest(int fault) {
    AtomicInteger requests = new AtomicInteger();
    store.gateway().fault =
        request -> requests.getAndIncrement() % 2 == 0 ? fault : StoreGateway.PASS;
  }

  private void errors() {
    ObjectStore folder = store.open("errors");
    assertThatThrownBy(() -> folder.size("none")).isInstanceOf(NoSuchFileException.class);
    assertThatThrownBy(() -> folder.get("none", 1)).isInstanceOf(NoSuchFileException.class);
    assertThatThrownBy(store.opener().apply("missing", "errors")::files)
        .isInstanceOf(IOException.class);
    for (int status : List.of(403, 503)) {
      store.gateway().fault = request -> status;

      assertThatThrownBy(() -> folder.get("none", 1))
          .isExactlyInstanceOf(IOException.class)
          .hasMessageContaining(folder + "/none");
    }
  }
}
