// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.kmip;

import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.text.PemBlock;
import io.quorumkeep.tls.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.operator.OperatorCreationException;

/** {@code kmip enroll}. It checks all its input before it changes the cluster. */
public final class EnrollCommand {
  private static final String PORT = "5696";
  private static final Duration DEFAULT_VALIDITY = Duration.ofDays(730);
  private static final int MAX_REQUEST_BYTES = 64 << 10;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
  private static final Pattern ENDPOINT =
      Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[\\w.-]+)(?::([1-9][0-9]{0,4}))?");
  private static final int MAX_PORT = 65_535;

  private final CommandContext invocation;
  private final String namespace;
  private final String name;
  private final Product product;
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final Map<String, String> files = new LinkedHashMap<>();
  private final Map<String, Object> result = new LinkedHashMap<>();

  private EnrollCommand(CommandContext invocation) {
    this.invocation = invocation;
    this.namespace = checked(invocation.subject().replaceFirst("^namespaces/", ""));
    this.name = checked(invocation.text("--name").orElseThrow());
    this.product = Product.named(invocation.text("--product").orElseThrow());
    refuseTogether("--csr", "--rsa");
    Stream.of("--csr", "--rsa", "--issuer-cert", "--issuer-key", "--valid-for")
        .forEach(flag -> refuseTogether("--no-certificate", flag));
  }

  public static CliCommand command() {
    return CliCommand.of(
            "enroll",
            "Gives a KMIP client a namespace, a grant and a certificate, and prints its settings.",
            "Run it again to renew the certificate, or with --name for another host. All clients"
                + " of a namespace share its keys.")
        .about("NAMESPACE", ResourceNameExpander::namespace, "Where the client keeps its keys.")
        .flag("--product", "NAME", "Whose settings to print: " + Product.names() + ".")
        .last(flag -> flag.defaultsTo("generic"))
        .flag("--name", "NAME", "Of this client, in its SPIFFE ID. Default: client.")
        .last(flag -> flag.defaultsTo("client"))
        .flag(
            "--csr",
            "FILE",
            "Certify the key and subject of this request, without its extensions. Default: make a"
                + " new key.")
        .flag("--rsa", "", "Make an RSA key instead of P-256, as for vsphere.")
        .flag("--out", "DIR", "A new directory for the files. Default: kmip-NAMESPACE[-NAME].")
        .flag("--valid-for", "SPAN", "Of the certificate. Default: 730d, or until the CA expires.")
        .flag("--issuer-cert", "FILE", "The client CA. Default: the file of --ca.")
        .flag("--issuer-key", "FILE", "Its private key. Default: the .key file beside it.")
        .flag("--no-certificate", "", "Leave the certificate to your own CA.")
        .flag(
            "--kmip",
            "HOST:PORT,…",
            "The KMIP addresses (QUORUMKEEP_KMIP). Default: port 5696 of the nodes.")
        .flag("--grant", "GRANT", "The name of the grant. Default: kmip.NAMESPACE.NAME.")
        .flag("--allow-compromised", "", "Let the client retrieve keys that are compromised.")
        .flag(
            "--revive",
            "",
            "Enroll a name whose grant was revoked. Its earlier certificates work again.")
        .does(invocation -> new EnrollCommand(invocation).run());
  }

  private static String checked(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new UsageException(
          "not a name: \"" + name + "\"; use 1 to 63 letters, digits, \".\", \"_\" and \"-\"");
    }
    return name;
  }

  private void refuseTogether(String one, String other) {
    if (invocation.has(one) && invocation.has(other)) {
      throw new UsageException(one + " cannot be combined with " + other);
    }
  }

  private ExitCode run() throws GeneralSecurityException, IOException, OperatorCreationException {
    Path directory = directory();
    String configuration = product.configuration(namespace, endpoints(), directory);
    ClientAccess access = new ClientAccess(invocation, namespace, trustDomain());
    String grant =
        invocation
            .text("--grant")
            .map(text -> text.replaceFirst("^grants/", ""))
            .orElse(("kmip." + namespace + "." + name).toLowerCase(Locale.ROOT));
    String principal = access.principal(name);
    result.put("principal", principal);
    result.put("grant", "grants/" + grant);
    result.put("directory", directory);
    files.put(
        Product.CA, CertificateIssuer.pemOf(Pem.certificates("CA", invocation.authorities())));
    String advice =
        invocation.has("--no-certificate")
            ? "have your CA issue a client certificate whose only URI SAN is " + principal
            : certify(principal);

    createDirectory(directory);
    try {
      access.create(grant, name, invocation.has("--allow-compromised"));
    } catch (RuntimeException e) {
      Files.delete(directory);
      throw e;
    }
    for (Map.Entry<String, String> file : files.entrySet()) {
      String path = directory.resolve(file.getKey()).toString();
      OutputTarget.ofSecret(invocation.terminal(), path).take("", file.getValue());
    }
    invocation.message(advice);
    if (invocation.output().isJson()) {
      result.put("configuration", configuration);
      invocation.output().print(result);
    } else {
      invocation.terminal().out().print(configuration);
    }
    return ExitCode.OK;
  }

  /** Adds the certificate and a new key to the files, and says when they expire. */
  private String certify(String principal)
      throws GeneralSecurityException, IOException, OperatorCreationException {
    CertificateIssuer issuer = issuer();
    Instant end =
        now.plus(
            invocation.text("--valid-for").map(DurationFormat::parse).orElse(DEFAULT_VALIDITY));
    if (end.isAfter(issuer.end()) && invocation.has("--valid-for")) {
      throw new UsageException("--valid-for is too long: the CA expires at " + issuer.end());
    }
    end = Collections.min(List.of(end, issuer.end()));
    if (!end.isAfter(now)) {
      throw new UsageException("the certificate would have expired already, at " + end);
    }
    String request = invocation.text("--csr").orElse(null);
    ClientKey key =
        request == null
            ? ClientKey.generate(name, invocation.has("--rsa") || product == Product.VSPHERE)
            : ClientKey.ofRequest(
                request,
                invocation.inputs().read(request, MAX_REQUEST_BYTES, "a certificate request"));
    String certificate = issuer.issue(key, principal, now, end);
    files.put(Product.CERTIFICATE, certificate);
    if (key.privateKey() != null) {
      String pem = PemBlock.encode("PRIVATE KEY", key.privateKey().getEncoded());
      files.put(Product.KEY, pem);
      files.put(Product.BOTH, certificate + pem);
    }
    result.put("expireTime", end);
    return "the certificate expires at " + end + "; the client is locked out unless you renew it";
  }

  private CertificateIssuer issuer() {
    Path certificate =
        invocation.text("--issuer-cert").map(Path::of).orElseGet(invocation::authorities);
    Path beside =
        certificate.resolveSibling(
            String.valueOf(certificate.getFileName()).replaceFirst("(\\.[^.]*)?$", ".key"));
    if (!invocation.has("--issuer-key") && !Files.exists(beside)) {
      throw new UsageException(
          "the private key of the client CA is not in "
              + beside
              + "; name it with --issuer-key, or use --no-certificate and your own CA");
    }
    return new CertificateIssuer(
        certificate, invocation.text("--issuer-key").map(Path::of).orElse(beside));
  }

  private Path directory() {
    String usual = "kmip-" + namespace + (invocation.has("--name") ? "-" + name : "");
    Path directory = Path.of(invocation.text("--out").orElse(usual)).toAbsolutePath().normalize();
    if (directory.toString().matches("(?s).*[\"'\\\\\\p{Cntrl}].*")) {
      throw new UsageException(
          directory + " would need escaping in a configuration file; choose another with --out");
    }
    return directory;
  }

  private static void createDirectory(Path directory) {
    try {
      Files.createDirectory(directory);
    } catch (FileAlreadyExistsException e) {
      throw new UsageException(directory + " already exists; choose a new directory with --out", e);
    } catch (IOException e) {
      throw new UsageException(directory + " cannot be created: " + OutputTarget.reason(e), e);
    }
  }

  private List<String> endpoints() {
    Optional<String> given = invocation.text("--kmip").or(() -> invocation.setting("kmip"));
    if (given.isEmpty()) {
      invocation.message(
          "assuming that the nodes serve KMIP on port 5696 (kmip.listen); otherwise use --kmip");
    }
    return given
        .map(list -> Stream.of(list.split(",", -1)).map(String::strip))
        .orElseGet(() ->
            invocation.nodes().stream().map(node -> node.replaceAll("^\\w+:/+|:[0-9]+/?$", "")))
        .map(EnrollCommand::endpoint)
        .distinct()
        .toList();
  }

  private static String endpoint(String text) {
    Matcher parts = ENDPOINT.matcher(text);
    if (!parts.matches()
        || (parts.group(2) != null && Integer.parseInt(parts.group(2)) > MAX_PORT)) {
      throw new UsageException(
          "not HOST:PORT: \"" + text + "\"; name the KMIP addresses with --kmip");
    }
    return parts.group(2) == null ? text + ":" + PORT : text;
  }

  /** Nodes accept only callers of their own trust domain. */
  private String trustDomain() {
    return URI.create(invocation.principal()).getAuthority();
  }
}
