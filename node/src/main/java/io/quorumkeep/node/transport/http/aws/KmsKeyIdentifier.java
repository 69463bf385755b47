// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.domain.AliasName;
import io.quorumkeep.node.domain.KeyName;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key or an alias, as AWS names it. A region is a namespace.
 *
 * @param account the same for all keys of the cluster
 * @param id of the key, or of the alias without {@code alias/}
 */
record KmsKeyIdentifier(String account, String namespace, String id, boolean isAlias) {
  private static final String ALIAS = "alias/";
  private static final String ARN = "arn:aws:kms:";
  private static final Pattern ARN_FORM =
      Pattern.compile(ARN + "([^:/]+):([0-9]{12}):(?:key/(.*)|alias/(.*))");
  private static final Pattern ALIAS_FORM = Pattern.compile("^[a-zA-Z0-9:/_-]+$");

  /** Reads {@code card}, {@code pay/card}, {@code alias/cards}, or the ARN of one of them. */
  static KmsKeyIdentifier parse(String text, KmsCall call) {
    String account = call.account();
    if (!text.startsWith("arn:")) {
      return text.startsWith(ALIAS)
          ? alias(account, call.region(), text.substring(ALIAS.length()))
          : key(account, call.region(), text);
    }
    Matcher arn = ARN_FORM.matcher(text);
    if (!arn.matches() || !call.isOwnAccount(arn.group(2))) {
      throw AwsError.NOT_FOUND.because(
          ("an ARN must have the form " + ARN + "NAMESPACE:" + account)
              + ":key/KEY, or end in alias/NAME");
    }
    return arn.group(3) == null
        ? alias(account, arn.group(1), arn.group(4))
        : key(account, arn.group(1), arn.group(3));
  }

  /** Reads the name that a new or existing alias is given by. */
  static KmsKeyIdentifier parseAlias(String text, KmsCall call) {
    if (!ALIAS_FORM.matcher(text).matches()) {
      throw AwsError.violation(
          "aliasName", text, "satisfy regular expression pattern: " + ALIAS_FORM);
    }
    if (!text.startsWith(ALIAS)) {
      throw AwsError.VALIDATION.because("Alias must start with the prefix \"alias/\".");
    }
    if (text.contains(":")) {
      throw AwsError.VALIDATION.because(
          AwsError.shown(text) + " contains invalid characters for an alias");
    }
    String id = text.substring(ALIAS.length());
    if (!AliasName.isId(id) || id.startsWith("aws/")) {
      throw AwsError.INVALID_ALIAS_NAME.because(
          "write alias/ and then up to 250 of a-z, A-Z, 0-9, /, _ and -, but not alias/aws/");
    }
    return alias(call.account(), call.region(), id);
  }

  private static KmsKeyIdentifier alias(String account, String namespace, String id) {
    if (!AliasName.isId(id)) {
      throw AwsError.NOT_FOUND.because("no alias can have this name");
    }
    return new KmsKeyIdentifier(account, namespace, id, true);
  }

  private static KmsKeyIdentifier key(String account, String region, String text) {
    int slash = text.indexOf('/');
    try {
      KeyName name =
          new KeyName(slash < 0 ? region : text.substring(0, slash), text.substring(slash + 1));
      return new KmsKeyIdentifier(account, name.namespace(), name.key(), false);
    } catch (IllegalArgumentException e) {
      throw AwsError.NOT_FOUND.because("no key can have this ID: " + e.getMessage());
    }
  }

  /** The key with this ID in the same namespace. */
  KmsKeyIdentifier key(String keyId) {
    return new KmsKeyIdentifier(account, namespace, keyId, false);
  }

  /** In the words of AWS, whose own key IDs are all UUIDs. */
  HttpRefusal notFound() {
    return AwsError.NOT_FOUND.because(
        isAlias
            ? "Alias " + arn() + " is not found."
            : KmsCall.isUuid(id) ? "Key '" + arn() + "' does not exist" : "Invalid keyId " + id);
  }

  String parent() {
    return "namespaces/" + namespace;
  }

  /** The name of a key in the public API. */
  String resource() {
    return parent() + "/keys/" + id;
  }

  String arn() {
    return ARN + namespace + ":" + account + (isAlias ? ":alias/" : ":key/") + id;
  }

  /** The shortest name in requests for this region. */
  String in(String region) {
    return namespace.equals(region) ? (isAlias ? ALIAS : "") + id : arn();
  }
}
