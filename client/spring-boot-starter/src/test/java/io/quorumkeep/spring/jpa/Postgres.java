// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.JdbcTemplate;

/** A PostgreSQL server on loopback for the tests of one JVM. Debian's launcher cleans up. */
final class Postgres {
  private static final AtomicInteger DATABASES = new AtomicInteger();
  private static final Map<String, String> ENVIRONMENT = new HashMap<>();

  /** It ends when this JVM does, because its input is then closed. */
  private static final Process SERVER = start();

  private Postgres() {}

  private static Process start() {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ENVIRONMENT.put("PGPORT", Integer.toString(free.getLocalPort()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    try {
      ProcessBuilder launcher =
          new ProcessBuilder(
              "sh",
              "-c",
              "exec pg_virtualenv -t -i '--no-sync --encoding=UTF8' -o fsync="
                  + System.getProperty("postgres.fsync", "off")
                  + " sh -c 'env | grep ^PG >&3; echo >&3; cat' 3>&1 >/dev/null 2>&1");
      launcher.environment().putAll(ENVIRONMENT);
      launcher.environment().put("LC_ALL", "C.UTF-8");
      // For root, the server runs as another user, who may not enter that folder.
      launcher.environment().remove("TMPDIR");
      Process server = launcher.start();
      server
          .inputReader(UTF_8)
          .lines()
          .takeWhile(line -> !line.isEmpty())
          .map(line -> line.split("=", 2))
          .forEach(pair -> ENVIRONMENT.put(pair[0], pair[1]));
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static HikariDataSource newDatabase() {
    assertThat(SERVER.isAlive() && ENVIRONMENT.containsKey("PGUSER"))
        .as("pg_virtualenv, of Debian's package postgresql, runs")
        .isTrue();
    String name = "d" + DATABASES.incrementAndGet();
    try (HikariDataSource server = connect("postgres")) {
      new JdbcTemplate(server).execute("create database " + name);
    }
    return connect(name);
  }

  static HikariDataSource connect(String database) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(
        "jdbc:postgresql://127.0.0.1:"
            + ENVIRONMENT.get("PGPORT")
            + "/"
            + database
            + "?sslmode=disable");
    pool.setPoolName(database);
    pool.setUsername(ENVIRONMENT.get("PGUSER"));
    pool.setPassword(ENVIRONMENT.get("PGPASSWORD"));
    pool.setMinimumIdle(0);
    // The pool would close a connection after a generated statement that is not supported.
    pool.setExceptionOverride(
        new SQLExceptionOverride() {
          @java.lang.Override
          public Override adjudicate(SQLException failure) {
            return Override.DO_NOT_EVICT;
          }
        });
    return pool;
  }

  /** As an administrator does it. */
  static void restore(HikariDataSource from, HikariDataSource to)
      throws IOException, InterruptedException {
    ProcessBuilder copy =
        new ProcessBuilder(
            "bash",
            "-o",
            "pipefail",
            "-c",
            "pg_dump --clean --if-exists $0 | psql -qX -v ON_ERROR_STOP=1 $1",
            from.getPoolName(),
            to.getPoolName());
    copy.environment().putAll(ENVIRONMENT);
    Process process = copy.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
