// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import java.util.regex.Pattern;

/** A pattern that a value must match, with its description for error messages. */
enum TextPattern {
  NODE_NAME("1 to 63 characters of a-z, 0-9 and \"-\"", "[a-z0-9][a-z0-9-]{0,62}"),
  CLUSTER_NAME("1 to 63 characters of a-z, 0-9, \".\" and \"-\"", "[a-z0-9][a-z0-9.-]{0,62}"),
  SITE("1 to 63 characters of letters, digits, \".\", \"_\" and \"-\"", "[a-zA-Z0-9._-]{1,63}"),
  CLUSTER_IDS(
      "comma-separated cluster IDs, as shown by /readyz", "[0-9a-f-]{36}(,[0-9a-f-]{36}){0,15}"),
  AWS_ACCOUNT_ID("12 digits", "[0-9]{12}"),
  TRUST_DOMAIN("a SPIFFE trust domain, such as quorumkeep.local", "[a-z0-9._-]{1,255}"),
  SPIFFE_ID(
      "a SPIFFE ID, such as spiffe://quorumkeep.local/admin",
      "spiffe://[a-z0-9._-]{1,255}(/[a-zA-Z0-9._-]+)+"),
  TOPIC("a Kafka topic of letters, digits, \".\", \"_\" and \"-\"", "[a-zA-Z0-9._-]{1,249}"),
  SERVERS(
      "a comma-separated list of host:port",
      "[a-zA-Z0-9.\\[\\]:_-]+:[0-9]{1,5}(,[a-zA-Z0-9.\\[\\]:_-]+:[0-9]{1,5})*"),
  TOKEN_KEY(
      "1 to 64 characters of letters, digits, \".\", \"_\" and \"-\"", "[a-zA-Z0-9._-]{1,64}"),
  /** Helm makes false of off. */
  // Whoever could answer in its place could repeat an old answer, so other machines need TLS.
  WITNESS_URL(
      "a URL that starts with https://, or with http:// for 127.0.0.1, [::1] or localhost",
      "(https://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:]+])|http://(127\\.0\\.0\\.1|\\[::1]|localhost))"
          + "(:[0-9]{1,5})?(/[a-zA-Z0-9._~/-]*)?"),
  HTTPS_URL(
      "a URL that starts with https://",
      "https://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?(/[a-zA-Z0-9._~/@=?&-]*)?"),
  SERVER_URL(
      "https://HOST[:PORT], or http:// for 127.0.0.1, [::1] or localhost",
      "(https://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:]+])|http://(127\\.0\\.0\\.1|\\[::1]|localhost))"
          + "(:[0-9]{1,5})?/?"),
  METADATA_URL("http://HOST[:PORT]", "http://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?/?"),
  VAULT_PATH(
      "a path of up to 64 characters, such as team/transit",
      "(?=.{1,64}$)\\w[\\w.-]*(/\\w[\\w.-]*)*/?"),
  // An alias can be pointed at another key, which would not decrypt the root key.
  AWS_KEY(
      "the ARN of a key, not of an alias: arn:aws:kms:REGION:ACCOUNT:key/ID",
      "arn:("
          + String.join("|", AwsPartitions.DOMAINS.keySet())
          + "):kms:[a-z0-9-]{1,32}:[0-9]{12}:key/[\\w-]{1,64}"),
  AWS_CREDENTIALS(
      "environment, web-identity, container, profile or instance",
      "environment|web-identity|container|profile|instance"),
  GCP_KEY(
      "projects/PROJECT/locations/LOCATION/keyRings/RING/cryptoKeys/KEY, without a version",
      "projects/[a-z0-9.:-]{1,63}/locations/[a-z0-9-]{1,32}/keyRings/[\\w-]{1,63}"
          + "/cryptoKeys/[\\w-]{1,63}"),
  AZURE_KEY(
      "https://VAULT.vault.azure.net/keys/KEY, without a version",
      "https://[a-zA-Z0-9]([a-zA-Z0-9-]{0,22}[a-zA-Z0-9])?(\\.[a-z]{1,20}){2,4}/keys/[a-zA-Z0-9-]{1,127}"),
  CLAIM("1 to 2048 characters without spaces", "[!-~]{1,2048}"),
  VERIFIER_KEY("the key that the witness prints, as name+id+base64", "\\S+\\+[0-9a-f]{8}\\+\\S+"),
  ERASURE_SCHEDULE("off or daily", "off|no|false|daily");

  private final String expected;
  private final Pattern pattern;

  TextPattern(String expected, String pattern) {
    this.expected = expected;
    this.pattern = Pattern.compile(pattern);
  }

  String expected() {
    return expected;
  }

  Pattern pattern() {
    return pattern;
  }
}
