// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevokeGrantRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The actions for grants. A grant of AWS becomes a grant of the cluster on one key, if that allows
 * exactly the same. Its ID is {@code aws-KEY-UNIQUE.NAME}, with a hash for the key. A grant is in
 * force at once, so its token is just its ID.
 */
final class GrantActions {
  private static final String KEY = "KeyId";
  private static final String ID = "GrantId";
  private static final String GRANTEE = "GranteePrincipal";
  private static final String SUBSET = "EncryptionContextSubset";
  private static final String GRANTS = "grants/";
  private static final Pattern NAME_FORM = Pattern.compile("[a-z0-9_-]{1,32}");
  private static final Pattern ID_FORM =
      Pattern.compile("aws-[0-9a-f]{8}-[0-9a-f]{16}(\\." + NAME_FORM + ")?");

  /** All that each permission allows. */
  private static final Map<Permission, List<String>> OPERATIONS =
      new EnumMap<>(
          Map.of(
              Permission.PERMISSION_ENCRYPT, List.of("Encrypt", "ReEncryptTo"),
              Permission.PERMISSION_DECRYPT, List.of("Decrypt"),
              Permission.PERMISSION_RE_ENCRYPT, List.of("ReEncryptFrom"),
              Permission.PERMISSION_GENERATE_DATA_KEY,
                  List.of(
                      "GenerateDataKey",
                      "GenerateDataKeyWithoutPlaintext",
                      "GenerateDataKeyPair",
                      "GenerateDataKeyPairWithoutPlaintext"),
              Permission.PERMISSION_SIGN, List.of("Sign"),
              Permission.PERMISSION_VERIFY, List.of("Verify"),
              Permission.PERMISSION_GENERATE_MAC, List.of("GenerateMac"),
              Permission.PERMISSION_VERIFY_MAC, List.of("VerifyMac"),
              Permission.PERMISSION_AGREE_KEY, List.of("DeriveSharedSecret"),
              Permission.PERMISSION_GET_PUBLIC_KEY, List.of("GetPublicKey")));

  private GrantActions() {}

  static void declare(KmsActions to) {
    to.add(
        "CreateGrant", "KeyId GranteePrincipal Operations Constraints Name", GrantActions::create);
    to.add("ListGrants", "KeyId GrantId GranteePrincipal Limit Marker", GrantActions::list);
    to.add("RevokeGrant", "KeyId GrantId", GrantActions::revoke);
    to.add("RetireGrant", "KeyId GrantId GrantToken", GrantActions::retire);
    // No grant has a retiring principal.
    to.add(
        "ListRetirableGrants",
        "RetiringPrincipal Limit Marker",
        call ->
            call.ask(
                ListGrantsRequest.newBuilder().setPageSize(1),
                (out, answer) -> KmsCall.marker(out.texts("Grants", List.of()), "")));
  }

  /** Refuses a grant token that cannot be one of this cluster. */
  static void checkToken(JsonValue token) {
    if (!ID_FORM.matcher(token.text()).matches()) {
      throw AwsError.INVALID_GRANT_TOKEN.because(
          "not a token of CreateGrant; omit it, since grants are in force at once");
    }
  }

  private static CompletableFuture<HttpApiResponse> create(KmsCall call) {
    return call.readKey(call.key(KEY).resource())
        .thenCompose(key -> {
          call.requireEnabled(key);
          CreateGrantRequest.Builder grant = grant(call, key.getName());
          String id = grant.getGrantId();
          // A name makes the request idempotent. The ID then depends on the content alone.
          return KmsCall.recover(
                  call.read(grant, KmsCall::done),
                  ErrorCatalog.GRANT_ALREADY_EXISTS,
                  exists -> CompletableFuture.completedFuture(KmsCall.done(exists)))
              .thenApply(
                  done -> KmsCall.answer(200, out -> out.text(ID, id).text("GrantToken", id)));
        });
  }

  private static CreateGrantRequest.Builder grant(KmsCall call, String key) {
    String grantee = grantee(call.get(GRANTEE).text());
    List<Permission> permissions = permissions(call.get("Operations"));
    List<String> fields = fields(call.get("Constraints"));
    String name = call.get("Name").text("");
    if (!name.isEmpty() && !NAME_FORM.matcher(name).matches()) {
      throw call.get("Name").refusal("may have up to 32 of a-z, 0-9, _ and -");
    }
    String id =
        name.isEmpty()
            ? hash(call.requestId(), 16)
            : hash(List.of(key, grantee, permissions, fields).toString(), 16) + "." + name;
    CreateGrantRequest.Builder grant =
        CreateGrantRequest.newBuilder()
            .setGrantId(prefix(key) + id)
            .setPrincipal(grantee)
            .setResource(key)
            .setEffect(Effect.EFFECT_ALLOW)
            .addAllPermissions(permissions);
    if (!fields.isEmpty()) {
      grant.getConditionsBuilder().addAllAssociatedData(fields);
    }
    return grant;
  }

  private static String grantee(String principal) {
    try {
      return new Principal(principal).uri();
    } catch (IllegalArgumentException e) {
      throw AwsError.INVALID_ARN.because(
          GRANTEE + " must be the principal of a credential, and " + e.getMessage());
    }
  }

  private static List<Permission> permissions(JsonValue operations) {
    Set<String> left = new TreeSet<>(operations.list().stream().map(JsonValue::text).toList());
    List<Permission> permissions = new ArrayList<>();
    OPERATIONS.forEach((permission, together) -> {
      if (left.containsAll(together)) {
        permissions.add(permission);
        together.forEach(left::remove);
      } else if (!Collections.disjoint(left, together)) {
        throw unsupported("one permission covers " + together + ": list all of them");
      }
    });
    if (!left.isEmpty()) {
      throw unsupported("no permission allows just " + AwsError.shown(left.iterator().next()));
    }
    if (permissions.isEmpty()) {
      throw operations.refusal("must have at least one operation");
    }
    return permissions;
  }

  private static List<String> fields(JsonValue constraints) {
    if (!Set.of(SUBSET).containsAll(constraints.fields().keySet())) {
      throw unsupported("the only supported constraint is " + SUBSET);
    }
    Map<String, JsonValue> pairs = new TreeMap<>(constraints.get(SUBSET).fields());
    if (pairs.keySet().stream().anyMatch(name -> name.contains("="))) {
      throw constraints.refusal("must have no = in a key");
    }
    return pairs.entrySet().stream()
        .map(pair -> pair.getKey() + "=" + pair.getValue().text())
        .toList();
  }

  private static HttpRefusal unsupported(String why) {
    return AwsError.UNSUPPORTED_OPERATION.because(why + ", or use \"quorumkeep grant create\"");
  }

  private static CompletableFuture<HttpApiResponse> list(KmsCall call) {
    KmsKeyIdentifier key = call.key(KEY);
    String prefix = prefix(key.resource());
    Slice slice = Slice.of(call, prefix, 50);
    String id = call.get(ID).text("");
    String grantee = call.get(GRANTEE).text("");
    ListGrantsRequest.Builder request =
        ListGrantsRequest.newBuilder().setPageSize(Slice.SCANNED).setPageToken(slice.pageToken());
    return call.readKey(key.resource())
        .thenCompose(exists ->
            call.ask(
                request,
                (JsonOutput out, ListGrantsResponse page) ->
                    slice.write(
                        out,
                        "Grants",
                        page.getGrantsList().stream()
                            .filter(grant -> id(grant).startsWith(prefix))
                            .filter(grant -> grant.getResource().equals(key.resource()))
                            .filter(grant -> grant.getEffect() == Effect.EFFECT_ALLOW)
                            .filter(grant -> id.isEmpty() || id.equals(id(grant)))
                            .filter(
                                grant -> grantee.isEmpty() || grantee.equals(grant.getPrincipal()))
                            .toList(),
                        page.getNextPageToken(),
                        GrantActions::id,
                        (each, grant) -> describe(each, grant, key))));
  }

  private static void describe(JsonOutput out, Grant grant, KmsKeyIdentifier key) {
    String id = id(grant);
    out.text(KEY, key.arn())
        .text(ID, id)
        .text("Name", id.contains(".") ? id.substring(id.indexOf('.') + 1) : "")
        .number("CreationDate", grant.getCreateTime().getSeconds())
        .text(GRANTEE, grant.getPrincipal())
        .text("IssuingAccount", "arn:aws:iam::" + key.account() + ":root")
        .texts(
            "Operations",
            grant.getPermissionsList().stream()
                .flatMap(each -> OPERATIONS.getOrDefault(each, List.of()).stream())
                .toList());
    Map<String, String> pairs = new TreeMap<>();
    for (String field : grant.getConditions().getAssociatedDataList()) {
      String[] pair = field.split("=", 2);
      pairs.put(pair[0], pair.length == 2 ? pair[1] : "");
    }
    if (!pairs.isEmpty()) {
      out.object("Constraints", constraints -> constraints.texts(SUBSET, pairs));
    }
  }

  private static CompletableFuture<HttpApiResponse> revoke(KmsCall call) {
    String id = call.get(ID).text();
    if (!ID_FORM.matcher(id).matches() || !id.startsWith(prefix(call.key(KEY).resource()))) {
      throw notFound(id);
    }
    return revoke(call, id);
  }

  private static CompletableFuture<HttpApiResponse> retire(KmsCall call) {
    JsonValue token = call.get("GrantToken");
    if (!token.isPresent()) {
      return revoke(call);
    }
    if (call.get(ID).isPresent() || call.get(KEY).isPresent()) {
      throw AwsError.VALIDATION.because("specify either GrantToken, or KeyId and GrantId");
    }
    checkToken(token);
    return revoke(call, token.text());
  }

  private static CompletableFuture<HttpApiResponse> revoke(KmsCall call, String id) {
    return KmsCall.recover(
        call.read(RevokeGrantRequest.newBuilder().setName(GRANTS + id), KmsCall::done),
        ErrorCatalog.GRANT_NOT_FOUND,
        none -> CompletableFuture.failedFuture(notFound(id)));
  }

  private static HttpRefusal notFound(String id) {
    return AwsError.NOT_FOUND.because("Grant ID " + AwsError.shown(id) + " not found");
  }

  private static String id(Grant grant) {
    return grant.getName().substring(GRANTS.length());
  }

  private static String prefix(String key) {
    return "aws-" + hash(key, 8) + "-";
  }

  /** Only keeps IDs apart; access never depends on it. */
  private static String hash(String text, int digits) {
    UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    return hash.toString().replace("-", "").substring(0, digits);
  }
}
