// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.http.HttpFixture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A policy or a grant is enforced or refused. */
class PoliciesAndGrantsTest {
  private static final String KEY = "{'KeyId':'%s'}";
  private static final String GRANT = "{'KeyId':'%s','GranteePrincipal':'%s',%s}";
  private static final String ENCRYPT = "{'KeyId':'%s','Plaintext':'aGk=','EncryptionContext':%s}";
  private static final String PLAIN =
      "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Principal':"
          + "{'AWS':'arn:aws:iam::000000000000:root'},'Action':'kms:*','Resource':'*'}]}";

  private static HttpFixture plane;
  private static KmsUser admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    plane = HttpFixture.of(SingleNode.start(), directory);
    admin = KmsUser.of(plane, "admin");
  }

  @AfterAll
  static void stop() {
    plane.close();
  }

  private static String quoted(String policy) {
    return "'" + policy.replace("'", "\\'") + "'";
  }

  private static String policyOf(String key) {
    return admin.ask("GetKeyPolicy", KEY, key).get("Policy").asText().replace('"', '\'');
  }

  @Test
  void givenTheDefaultPolicyUnderOtherIds_whenRead_thenItIsAsWrittenAndNoTag() {
    String usual = policyOf(admin.createKey("{}"));
    assertThat(usual).contains("'Id':'key-default-1'", "'Sid':'Enable IAM User Permissions'");

    String key = admin.createKey("{'Policy':" + quoted(PLAIN) + "}");

    assertThat(policyOf(key)).isEqualTo(PLAIN);
    assertThat(admin.ask("ListResourceTags", KEY, key).get("Tags")).isEmpty();
    assertThat(admin.refusal("UntagResource", "{'KeyId':'%s','TagKeys':['aws:policy-id']}", key))
        .isEqualTo("TagException");
    admin.ask("PutKeyPolicy", "{'KeyId':'%s','Policy':%s}", key, quoted(usual));
    assertThat(policyOf(key)).isEqualTo(usual);
    assertThat(admin.ask("ListKeyPolicies", KEY, key).get("PolicyNames").toString())
        .isEqualTo("[\"default\"]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Allow          | Deny                                  | UnsupportedOperation
          'kms:*'        | ['kms:*','s3:*']                      | UnsupportedOperation
          kms:*          | kms:Encrypt                           | UnsupportedOperation
          'Action'       | 'NotAction'                           | UnsupportedOperation
          000000000000   | 111122223333                          | UnsupportedOperation
          :root          | :role/app                             | UnsupportedOperation
          {'AWS'         | {'Service':'s3.amazonaws.com','AWS'   | UnsupportedOperation
          'Resource':'*' | 'Resource':'*','Condition':{'Bool':{}} | UnsupportedOperation
          }]}            | },{'Effect':'Deny'}]}                 | UnsupportedOperation
          Statement      | Statements                            | MalformedPolicyDocument
          }]}            | }]                                    | MalformedPolicyDocument
          """)
  void givenAnotherPolicy_whenSet_thenItIsRefused(String part, String instead, String type) {
    String policy = quoted(PLAIN.replace(part, instead));

    assertThat(
            List.of(
                admin.refusal("CreateKey", "{'Policy':%s}", policy),
                admin.refusal(
                    "PutKeyPolicy", "{'KeyId':'%s','Policy':%s}", admin.createKey("{}"), policy)))
        .containsOnly(type + "Exception");
  }

  @Test
  void givenAGrant_whenUsedAndRevoked_thenItAllowsJustWhatItSays() {
    KmsUser app = KmsUser.of(plane, "app");
    String key = admin.createKey("{}");
    String other = admin.createKey("{}");
    String what =
        "'Name':'acme','Operations':['Encrypt','ReEncryptTo'],"
            + "'Constraints':{'EncryptionContextSubset':{'tenant':'acme'}}";
    assertThat(app.refusal("CreateGrant", GRANT, key, KmsUser.principal("app"), what))
        .isEqualTo("AccessDeniedException");

    JsonNode made = admin.ask("CreateGrant", GRANT, key, KmsUser.principal("app"), what);

    assertThat(admin.ask("CreateGrant", GRANT, key, KmsUser.principal("app"), what))
        .isEqualTo(made);
    String id = made.get("GrantId").asText();
    app.ask(
        "Encrypt",
        ENCRYPT,
        key,
        "{'tenant':'acme'},'GrantTokens':[" + made.get("GrantToken") + "]");
    assertThat(
            List.of(
                app.refusal("Encrypt", ENCRYPT, key, "{'tenant':'other'}"),
                app.refusal("Encrypt", ENCRYPT, other, "{'tenant':'acme'}"),
                app.refusal("RetireGrant", "{'GrantToken':'%s'}", id)))
        .containsOnly("AccessDeniedException");
    JsonNode listed = admin.ask("ListGrants", KEY, key).get("Grants");
    assertThat(listed).hasSize(1);
    assertThat(listed.toString().replace('"', '\''))
        .contains(id, "'Name':'acme'", what.substring(what.indexOf("'Operations'")));
    assertThat(admin.ask("ListGrants", KEY, other).get("Grants")).isEmpty();

    String revoke = "{'KeyId':'%s','GrantId':'%s'}";
    assertThat(admin.refusal("RevokeGrant", revoke, other, id)).isEqualTo("NotFoundException");
    admin.ask("RevokeGrant", revoke, key, id);
    assertThat(app.refusal("Encrypt", ENCRYPT, key, "{'tenant':'acme'}"))
        .isEqualTo("AccessDeniedException");
    assertThat(admin.refusal("RetireGrant", "{'GrantToken':'%s'}", id))
        .isEqualTo("NotFoundException");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ['GenerateDataKey']                                             | UnsupportedOperation
          ['Decrypt','CreateGrant']                                       | UnsupportedOperation
          ['Decrypt'],'RetiringPrincipal':'spiffe://a/b'                  | UnsupportedOperation
          ['Decrypt'],'Constraints':{'EncryptionContextEquals':{'a':'1'}} | UnsupportedOperation
          ['Decrypt'],'Constraints':{'EncryptionContextSubset':{'a=b':'1'}} | Validation
          ['Decrypt'],'Constraints':{'EncryptionContextSubset':{'a':''}}  | Validation
          ['Decrypt'],'Constraints':{'EncryptionContextSubset':{'a':'1,b=2'}} | Validation
          []                                                              | Validation
          """)
  void givenAGrantThatCannotBeEnforcedExactly_whenCreated_thenItIsRefused(
      String operations, String type) {
    String key = admin.createKey("{}");

    assertThat(
            admin.refusal("CreateGrant", GRANT, key, "spiffe://a/b", "'Operations':" + operations))
        .isEqualTo(type + "Exception");
    assertThat(admin.ask("ListGrants", KEY, key).get("Grants")).isEmpty();
  }

  @Test
  void givenGrantsAndRotations_whenListedInPages_thenEachComesOnce() {
    String key = admin.createKey("{}");
    for (int i = 0; i < 3; i++) {
      admin.ask("CreateGrant", GRANT, key, "spiffe://a/b", "'Operations':['Decrypt']");
      admin.ask("RotateKeyOnDemand", KEY, key);
    }

    assertThat(inPages("ListGrants", key, "GrantId")).hasSize(3).doesNotHaveDuplicates();
    assertThat(inPages("ListKeyRotations", key, "RotationType"))
        .hasSize(3)
        .containsOnly("ON_DEMAND");
    assertThat(admin.ask("ListRetirableGrants", "{'RetiringPrincipal':'a'}").get("Grants"))
        .isEmpty();
  }

  private static List<String> inPages(String action, String key, String field) {
    JsonNode first = admin.ask(action, "{'KeyId':'%s','Limit':2}", key);
    JsonNode last = admin.ask(action, "{'KeyId':'%s','Marker':%s}", key, first.get("NextMarker"));
    assertThat(last.get("Truncated").asBoolean()).isFalse();
    List<String> all = new ArrayList<>(first.findValuesAsText(field));
    all.addAll(last.findValuesAsText(field));
    return all;
  }
}
