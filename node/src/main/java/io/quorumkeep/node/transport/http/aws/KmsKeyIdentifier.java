// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.node.domain.AliasName;
import io.quorumkeep.node.domain.KeyName;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key or an alias, as AWS names it. A region is a namespace.
 *
 * @param id of the key, or of the alias without {@code alias/}
 */
record KmsKeyIdentifier(String namespace, String id, boolean isAlias) {
  static final String ACCOUNT = "000000000000";
  private static final String ALIAS = "alias/";
  private static final String ARN = "arn:aws:kms:";
  private static final Pattern ARN_FORM =
      Pattern.compile(ARN + "([^:/]+):" + ACCOUNT + ":(?:key/(.*)|alias/(.*))");

  /**
   * Reads {@code card}, {@code pay/card}, {@code alias/cards}, or the ARN of one of them.
   *
   * @param region that of the request, for a name without one
   */
  static KmsKeyIdentifier parse(String text, String region) {
    if (!text.startsWith("arn:")) {
      return text.startsWith(ALIAS)
          ? alias(region, text.substring(ALIAS.length()))
          : key(region, text);
    }
    Matcher arn = ARN_FORM.matcher(text);
    if (!arn.matches()) {
      throw AwsError.NOT_FOUND.because(
          "an ARN must have the form "
              + ARN
              + "NAMESPACE:"
              + ACCOUNT
              + ":key/KEY, or ends in alias/NAME");
    }
    return arn.group(2) == null
        ? alias(arn.group(1), arn.group(3))
        : key(arn.group(1), arn.group(2));
  }

  /** Reads the name that a new or existing alias is given by. */
  static KmsKeyIdentifier parseAlias(String text, String region) {
    String id = text.startsWith(ALIAS) ? text.substring(ALIAS.length()) : "";
    if (!AliasName.isId(id) || id.startsWith("aws/")) {
      throw AwsError.INVALID_ALIAS_NAME.because(
          "write alias/ and then up to 250 of a-z, A-Z, 0-9, /, _ and -, but not alias/aws/");
    }
    return alias(region, id);
  }

  /** The key of a name in a response of the gateway, which may be that of a version. */
  static KmsKeyIdentifier of(String resource) {
    String[] parts = resource.split("/", -1);
    return new KmsKeyIdentifier(parts[1], parts[3], false);
  }

  private static KmsKeyIdentifier alias(String namespace, String id) {
    if (!AliasName.isId(id)) {
      throw AwsError.NOT_FOUND.because("no alias can have this name");
    }
    return new KmsKeyIdentifier(namespace, id, true);
  }

  private static KmsKeyIdentifier key(String region, String text) {
    int slash = text.indexOf('/');
    try {
      KeyName name =
          new KeyName(slash < 0 ? region : text.substring(0, slash), text.substring(slash + 1));
      return new KmsKeyIdentifier(name.namespace(), name.key(), false);
    } catch (IllegalArgumentException e) {
      throw AwsError.NOT_FOUND.because("no key can have this ID: " + e.getMessage());
    }
  }

  String parent() {
    return "namespaces/" + namespace;
  }

  /** The name of a key in the public API. */
  String resource() {
    return parent() + "/keys/" + id;
  }

  String arn() {
    return ARN + namespace + ":" + ACCOUNT + (isAlias ? ":alias/" : ":key/") + id;
  }

  /** The shortest name in requests for this region. */
  String in(String region) {
    return namespace.equals(region) ? (isAlias ? ALIAS : "") + id : arn();
  }
}
