// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The default key policy of AWS. It leaves access to the account, here to the cluster's grants. Any
 * other policy would allow or restrict something, and is refused.
 *
 * <p>Tools compare the policy that they read with the one that they wrote. So an ID or a statement
 * ID other than AWS's is kept, in labels whose names no tag may have.
 *
 * @param id empty if there is none
 * @param statementId likewise
 */
record KeyPolicy(String id, String statementId) {
  static final List<String> LABELS = List.of("aws:policy-id", "aws:policy-sid");

  private static final KeyPolicy DEFAULT =
      new KeyPolicy("key-default-1", "Enable IAM User Permissions");
  private static final String VERSION = "2012-10-17";
  private static final Set<String> FIELDS = Set.of("Version", "Id", "Statement");
  private static final Set<String> STATEMENT_FIELDS =
      Set.of("Sid", "Effect", "Principal", "Action", "Resource");

  /** The policy in the parameter {@code Policy}; the default if there is none. */
  static KeyPolicy parse(KmsCall call) {
    if (!call.get("Policy").isPresent()) {
      return DEFAULT;
    }
    JsonValue policy = document(call.get("Policy").utf8());
    JsonValue statement = single(policy.get("Statement"));
    if (!hasOnly(policy, FIELDS)
        || !hasOnly(statement, STATEMENT_FIELDS)
        || !is(policy.get("Version"), VERSION::equals)
        || !is(statement.get("Effect"), "Allow"::equals)
        || !is(statement.get("Action"), "kms:*"::equals)
        || !is(statement.get("Resource"), "*"::equals)
        || !hasOnly(statement.get("Principal"), Set.of("AWS"))
        || !is(
            statement.get("Principal").get("AWS"),
            who -> call.isOwnAccount(who.replaceFirst("^arn:aws:iam::([0-9]+):root$", "$1")))) {
      throw AwsError.UNSUPPORTED_OPERATION.because(
          ("only the default key policy is supported, which allows kms:* to " + root(call))
              + "; allow and deny access with \"quorumkeep grant create\"");
    }
    return new KeyPolicy(policy.get("Id").text(""), statement.get("Sid").text(""));
  }

  static KeyPolicy of(Map<String, String> labels) {
    return new KeyPolicy(
        labels.getOrDefault(LABELS.get(0), DEFAULT.id),
        labels.getOrDefault(LABELS.get(1), DEFAULT.statementId));
  }

  private static JsonValue document(byte[] text) {
    String problem = "it has no Statement";
    try {
      JsonValue policy = JsonValue.parse(text);
      if (policy.get("Statement").isPresent()) {
        return policy;
      }
    } catch (HttpRefusal notJson) {
      problem = "it is not a JSON object";
    }
    throw AwsError.MALFORMED_POLICY.because("Policy is not a policy document: " + problem);
  }

  /** In a policy, a list of one value means that value. */
  private static JsonValue single(JsonValue value) {
    return value.kind() == JsonValue.Kind.LIST && value.list().size() == 1
        ? value.list().get(0)
        : value;
  }

  private static boolean is(JsonValue value, Predicate<String> expected) {
    return single(value).kind() == JsonValue.Kind.TEXT && expected.test(single(value).text());
  }

  private static boolean hasOnly(JsonValue value, Set<String> fields) {
    return value.kind() == JsonValue.Kind.OBJECT && fields.containsAll(value.fields().keySet());
  }

  private static String root(KmsCall call) {
    return "arn:aws:iam::" + call.account() + ":root";
  }

  Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    if (!id.equals(DEFAULT.id)) {
      labels.put(LABELS.get(0), id);
    }
    if (!statementId.equals(DEFAULT.statementId)) {
      labels.put(LABELS.get(1), statementId);
    }
    return labels;
  }

  String json(KmsCall call) {
    byte[] json =
        JsonOutput.object(out ->
            unlessEmpty(out.text("Version", VERSION), "Id", id)
                .list(
                    "Statement",
                    List.of(statementId),
                    (statement, sid) ->
                        unlessEmpty(statement, "Sid", sid)
                            .text("Effect", "Allow")
                            .object("Principal", who -> who.text("AWS", root(call)))
                            .text("Action", "kms:*")
                            .text("Resource", "*")));
    return new String(json, StandardCharsets.UTF_8);
  }

  private static JsonOutput unlessEmpty(JsonOutput out, String field, String text) {
    return text.isEmpty() ? out : out.text(field, text);
  }
}
