// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.common.BoundedBody;
import io.quorumkeep.common.EnvironmentProxy;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.text.SavedText;
import io.quorumkeep.tls.ClientTls;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Sends requests to the Vault or OpenBao that the environment names, as their own CLIs do. */
final class VaultConnection {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int MAX_BYTES = 16 << 20;
  private static final int MAX_ATTEMPTS = 6;
  private static final int MAX_PAUSE_SECONDS = 30;

  /** A standby that lags, and a rate limit. Vault has not executed such a request. */
  private static final Set<Integer> RETRIED = Set.of(412, 429);

  private final Map<String, String> environment;
  private final String prefix;
  private final String address;
  private final String token;
  private final HttpClient http;

  VaultConnection(Terminal terminal) {
    environment = terminal.environment();
    prefix = environment.getOrDefault("VAULT_ADDR", "").isEmpty() ? "BAO_" : "VAULT_";
    address = readAddress();
    token = readToken(terminal.home().resolve(".vault-token"));
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .proxy(new EnvironmentProxy(environment))
            // A standby may redirect to the active node. Java never goes from HTTPS to HTTP.
            .followRedirects(HttpClient.Redirect.NORMAL);
    http = address.startsWith("https:") ? withTls(builder).build() : builder.build();
  }

  private Optional<String> setting(String name) {
    return Stream.of(prefix + name, "VAULT_" + name)
        .map(variable -> environment.getOrDefault(variable, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  private String readAddress() {
    String text =
        setting("ADDR")
            .orElseThrow(
                () -> new UsageException("set VAULT_ADDR, or name saved responses with --from"));
    if (!text.matches("https?://[^/@?#\\s]+(/[^?#\\s]*)?")) {
      throw new UsageException(prefix + "ADDR must be a URL such as https://vault.example:8200");
    }
    return text.replaceAll("/+$", "");
  }

  private String readToken(Path file) {
    Optional<String> given = setting("TOKEN");
    if (given.isEmpty() && !Files.isRegularFile(file)) {
      throw new UsageException("set VAULT_TOKEN, or run 'vault login'");
    }
    try {
      String text =
          given.isPresent() ? given.get() : SavedText.of(Files.readAllBytes(file)).strip();
      // Java would repeat a bad header in its message.
      if (!text.matches("[!-~]+")) {
        throw new UsageException((given.isPresent() ? prefix + "TOKEN" : file) + " is not a token");
      }
      return text;
    } catch (IOException e) {
      throw new UsageException(file + " cannot be read: " + OutputTarget.reason(e), e);
    }
  }

  private HttpClient.Builder withTls(HttpClient.Builder builder) {
    if (setting("SKIP_VERIFY").filter(value -> !value.matches("(?i)0|f|false")).isPresent()) {
      throw new UsageException(
          "secrets are not fetched from an unverified server; unset VAULT_SKIP_VERIFY, and set"
              + " VAULT_CACERT");
    }
    try {
      SSLContext context = ClientTls.context(authorities(), identity());
      SSLParameters parameters = context.getDefaultSSLParameters();
      setting("TLS_SERVER_NAME")
          .ifPresent(name -> parameters.setServerNames(List.of(new SNIHostName(name))));
      return builder.sslContext(context).sslParameters(parameters);
    } catch (GeneralSecurityException | IOException e) {
      throw new UsageException("cannot use the TLS settings for Vault: " + e, e);
    }
  }

  private List<X509Certificate> authorities() throws IOException {
    Optional<Path> file = setting("CACERT").map(Path::of);
    Optional<Path> directory = setting("CAPATH").map(Path::of);
    if (file.isPresent() || directory.isEmpty()) {
      return file.map(path -> Pem.certificates("Vault's CA", path)).orElse(List.of());
    }
    try (Stream<Path> files = Files.list(directory.get())) {
      return files
          .filter(Files::isRegularFile)
          .flatMap(path -> Pem.certificates("Vault's CA", path).stream())
          .toList();
    }
  }

  private @Nullable TlsIdentity identity() {
    Optional<Path> certificate = setting("CLIENT_CERT").map(Path::of);
    Optional<Path> key = setting("CLIENT_KEY").map(Path::of);
    if (certificate.isPresent() != key.isPresent()) {
      throw new UsageException("set both VAULT_CLIENT_CERT and VAULT_CLIENT_KEY, or neither");
    }
    if (certificate.isEmpty()) {
      return null;
    }
    // Only its chain and key are used, so it needs no CA.
    return new TlsFiles(certificate.get(), key.get(), certificate.get()).read();
  }

  /** Vault's namespace; empty for the root. */
  String namespace() {
    return setting("NAMESPACE").orElse("").replaceAll("^/+|/+$", "");
  }

  /** Hands the response's data to {@code reader}, and then zeroizes the response. */
  <T> T get(String path, Function<JsonValue, T> reader) {
    return send("GET", path, new byte[0], reader);
  }

  <T> T post(String path, Consumer<JsonOutput> body, Function<JsonValue, T> reader) {
    return send("POST", path, JsonOutput.object(body), reader);
  }

  void post(String path, Consumer<JsonOutput> body) {
    post(path, body, JsonValue::kind);
  }

  void delete(String path) {
    send("DELETE", path, new byte[0], JsonValue::kind);
  }

  private <T> T send(String method, String path, byte[] body, Function<JsonValue, T> reader) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(address + "/v1/" + path))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
            .timeout(TIMEOUT)
            .header("X-Vault-Request", "true")
            .header("X-Vault-Token", token);
    if (!namespace().isEmpty()) {
      request.header("X-Vault-Namespace", namespace());
    }
    HttpResponse<byte[]> response = exchange(request.build());
    String what = method + " " + path;
    try {
      JsonValue json = JsonValue.parse(response.body());
      if (response.statusCode() / 100 != 2) {
        throw refusal(response.statusCode(), what, errors(json));
      }
      return reader.apply(json.get("data"));
    } catch (HttpRefusal e) {
      throw refusal(response.statusCode(), what, "unexpected response: " + e.status().getMessage());
    } finally {
      Arrays.fill(response.body(), (byte) 0);
    }
  }

  private HttpResponse<byte[]> exchange(HttpRequest request) {
    try {
      for (int attempt = 1; ; attempt++) {
        HttpResponse<byte[]> response = receive(request);
        if (!RETRIED.contains(response.statusCode()) || attempt == MAX_ATTEMPTS) {
          return response;
        }
        String after = response.headers().firstValue("Retry-After").orElse("");
        int seconds = after.matches("[0-9]{1,6}") ? Integer.parseInt(after) : attempt;
        TimeUnit.SECONDS.sleep(Math.min(seconds, MAX_PAUSE_SECONDS));
      }
    } catch (ExecutionException | TimeoutException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      String advice = cause instanceof SSLException ? "; check VAULT_CACERT" : "";
      throw new MigrationException(
          ExitCode.UNAVAILABLE, "no response from " + address + ": " + cause + advice, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MigrationException(ExitCode.INTERRUPTED, "interrupted", e);
    }
  }

  /** The request's own timeout ends with the headers, so this one covers the body. */
  private HttpResponse<byte[]> receive(HttpRequest request)
      throws InterruptedException, ExecutionException, TimeoutException {
    return http.sendAsync(request, info -> new BoundedBody(MAX_BYTES))
        .get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static String errors(JsonValue response) {
    return response.get("errors").list().stream()
        .map(error -> error.text().replaceFirst("^\\d+ errors? occurred:", ""))
        .map(error -> error.replaceAll("\\s+(\\* )?", " ").strip())
        .collect(Collectors.joining("; "));
  }

  private static MigrationException refusal(int status, String what, String why) {
    ExitCode code =
        switch (status) {
          case 401, 403 -> ExitCode.DENIED;
          case 404 -> ExitCode.NOT_FOUND;
          case 429, 502, 503, 504 -> ExitCode.UNAVAILABLE;
          default -> ExitCode.REMOTE;
        };
    return new MigrationException(
        code,
        ("Vault answered " + what + " with " + status + (why.isEmpty() ? "" : ": " + why))
            + (code == ExitCode.DENIED ? "; see the policy in docs/guides/migrate-vault.md" : ""));
  }
}
