// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import io.quorumkeep.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the KMS keys of the section {@code seal}. All default endpoints are here. */
final class KmsConfigReader {
  /** Their envelopes must fit the epoch file, along with those of all other providers. */
  private static final int MAX_KEYS = 2;

  private static final String LINK_LOCAL_METADATA = "http://169.254.169.254";

  private KmsConfigReader() {}

  static KmsSettings read(ConfigSection seal) {
    List<KmsSettings.Key> keys = new ArrayList<>();
    add(keys, seal, "transit", KmsConfigReader::transit);
    add(keys, seal, "awsKms", KmsConfigReader::aws);
    add(keys, seal, "gcpKms", KmsConfigReader::gcp);
    add(keys, seal, "azureKeyVault", KmsConfigReader::azure);
    Duration second = Duration.ofSeconds(1);
    return new KmsSettings(
        keys,
        seal.duration("kmsTimeout", Duration.ofSeconds(5), second, Duration.ofSeconds(30)),
        seal.duration("kmsCheckInterval", Duration.ofMinutes(10), second, Duration.ofDays(1)));
  }

  private static void add(
      List<KmsSettings.Key> keys,
      ConfigSection seal,
      String list,
      Function<ConfigSection, KmsSettings.Key> reader) {
    List<KmsSettings.Key> added = seal.optionalSections(list, reader);
    if (added.stream().map(KmsSettings.Key::providerName).distinct().count() < added.size()) {
      seal.problem(list, "expected a different key for each");
    }
    if (keys.addAll(added) && keys.size() > MAX_KEYS) {
      seal.problem(list, "expected at most " + MAX_KEYS + " KMS keys in all");
    }
  }

  private static KmsSettings.Key transit(ConfigSection section) {
    String address = trimSlash(section.text("address", TextPattern.SERVER_URL));
    String namespace = section.optionalText("namespace", TextPattern.VAULT_PATH);
    Path ca = section.optionalFile("ca");
    Path certificate = section.optionalFile("certificate");
    Path privateKey = section.optionalFile("privateKey");
    if ((certificate == null) != (privateKey == null)) {
      section.problem("certificate", "expected both certificate and privateKey, or neither");
    }
    if (address.startsWith("http:") && (ca != null || certificate != null)) {
      section.problem("address", "ca and certificate require https://");
    }
    return new KmsSettings.Transit(
        address,
        namespace == null ? null : trimSlash(namespace),
        trimSlash(section.text("mount", "transit", TextPattern.VAULT_PATH)),
        section.text("key", TextPattern.TOKEN_KEY),
        ca,
        certificate == null || privateKey == null
            ? null
            : new TlsFiles(certificate, privateKey, ca == null ? certificate : ca),
        login(section, certificate != null));
  }

  private static KmsSettings.TransitLogin login(ConfigSection section, boolean hasCertificate) {
    Path token = section.optionalFile("tokenFile");
    Path jwt = section.optionalFile("jwtFile");
    Path secretId = section.optionalFile("secretIdFile");
    String roleId = section.optionalText("roleId", TextPattern.CLAIM);
    String role = section.optionalText("role", TextPattern.CLAIM);
    String mount = section.optionalText("authMount", "<method>", TextPattern.VAULT_PATH);
    long files = Stream.of(token, jwt, secretId).filter(Objects::nonNull).count();
    if (files > 1 || (files == 0 && !hasCertificate)) {
      section.problem(
          "tokenFile", "expected one login: tokenFile, jwtFile, secretIdFile or certificate");
    }
    if ((roleId == null) != (secretId == null)) {
      section.problem("roleId", "expected both roleId and secretIdFile, or neither");
    }
    if (role != null && (token != null || secretId != null)) {
      section.problem("role", "applies only to a login by jwtFile or certificate");
    }
    if (mount != null && token != null) {
      section.problem("authMount", "cannot be combined with tokenFile");
    }
    String method = jwt != null ? "kubernetes" : secretId != null ? "approle" : "cert";
    return new KmsSettings.TransitLogin(
        token, jwt, secretId, roleId, role, mount == null ? method : trimSlash(mount));
  }

  private static KmsSettings.Key aws(ConfigSection section) {
    String key = section.text("key", TextPattern.AWS_KEY);
    String region = key.isEmpty() ? "" : key.split(":", -1)[3];
    String domain =
        key.isEmpty() ? "" : region + "." + AwsPartitions.DOMAINS.get(key.split(":", -1)[1]);
    String credentials = section.optionalText("credentials", TextPattern.AWS_CREDENTIALS);
    return new KmsSettings.Aws(
        key,
        region,
        endpoints(
            section,
            "https://kms.<region>.amazonaws.com",
            "https://kms." + domain,
            LINK_LOCAL_METADATA),
        url(section, "stsEndpoint", "https://sts.<region>.amazonaws.com", "https://sts." + domain),
        credentials == null
            ? null
            : KmsSettings.AwsCredentials.valueOf(
                credentials.toUpperCase(Locale.ROOT).replace('-', '_')));
  }

  private static KmsSettings.Key gcp(ConfigSection section) {
    String kms = "https://cloudkms.googleapis.com";
    return new KmsSettings.Gcp(
        section.text("key", TextPattern.GCP_KEY),
        endpoints(section, kms, kms, "http://metadata.google.internal"));
  }

  private static KmsSettings.Key azure(ConfigSection section) {
    String key = section.text("key", TextPattern.AZURE_KEY);
    return new KmsSettings.Azure(
        key,
        endpoints(
            section,
            "https://<host of key>",
            key.replaceFirst("/keys/.*", ""),
            LINK_LOCAL_METADATA),
        section.optionalText("clientId", TextPattern.CLAIM));
  }

  private static KmsSettings.Endpoints endpoints(
      ConfigSection section, String defaultText, String kms, String metadata) {
    return new KmsSettings.Endpoints(
        url(section, "endpoint", defaultText, kms),
        trimSlash(section.text("metadataEndpoint", metadata, TextPattern.METADATA_URL)),
        section.optionalFile("ca"));
  }

  private static String url(
      ConfigSection section, String key, String defaultText, String fallback) {
    String url = section.optionalText(key, defaultText, TextPattern.SERVER_URL);
    return url == null ? fallback : trimSlash(url);
  }

  private static String trimSlash(String text) {
    return text.replaceFirst("/$", "");
  }
}
