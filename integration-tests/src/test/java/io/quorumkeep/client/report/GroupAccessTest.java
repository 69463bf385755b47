// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.api.auth.LoginVerifier;
import io.quorumkeep.node.api.jwt.JwtAuthenticator;
import io.quorumkeep.node.runtime.config.IssuerSettings;
import io.quorumkeep.node.runtime.config.JwtClaimRule;
import io.quorumkeep.node.runtime.config.JwtGroupMapping;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.testing.Patience;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People without certificates, whose rights come from the groups in their EdDSA-signed JWTs. */
class GroupAccessTest {
  private static final String PEOPLE = "spiffe://quorumkeep.test/people/";
  private static final String CARD = "/v1/namespaces/pay/keys/card";
  private static final String DATA = "{'plaintext': 'aGk='}";

  @TempDir Path home;
  private KeyPair signer;
  private JwtAuthenticator issuers;
  private HttpFixture http;
  private ApiFixture api;
  private Map<String, String> adminSettings;

  @BeforeEach
  void start() throws GeneralSecurityException, IOException {
    signer = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    byte[] der = signer.getPublic().getEncoded();
    Map<String, String> key =
        Map.of(
            "kty",
            "OKP",
            "crv",
            "Ed25519",
            "x",
            base64(Arrays.copyOfRange(der, der.length - 32, der.length)));
    Files.writeString(home.resolve("jwks"), new Gson().toJson(Map.of("keys", List.of(key))));
    issuers = JwtAuthenticator.start(List.of(issuer("corp"), issuer("partner", "pay*")));
    serve(SingleNode.start());
    admin("key create pay/card");
  }

  @AfterEach
  void stop() {
    api.close();
    http.close();
    issuers.close();
  }

  @Test
  void givenGrantsForGroups_whenPeopleCall_thenOnlyMembersWithoutADenyAreServed() {
    admin("grant create pay --principal group:corp/pay --resource pay/* --role key-user");
    admin(
        "grant create no --deny --principal group:corp/interns --resource * --permission encrypt");
    String intern = jwt("bob", "pay", "interns");
    String partner = sign(claims("partner", "eve", "payroll", "pay", "staff"));

    assertThat(post(jwt("ada", "pay"), CARD + ":encrypt", DATA)).contains("ciphertext");
    assertThat(post(token(jwt("ada", "pay")), CARD + ":encrypt", DATA)).contains("ciphertext");
    for (String refused : List.of(jwt("ada"), intern, token(intern), partner)) {
      assertThat(post(refused, CARD + ":encrypt", DATA))
          .contains("missing permission encrypt on namespaces/pay/keys/card", "\"ENCRYPT\"");
    }
    assertThat(get(intern, "/v1/caller"))
        .contains("group:corp/interns", "PERMISSION_DECRYPT")
        .doesNotContain("PERMISSION_ENCRYPT");
    assertThat(get(partner, "/v1/caller"))
        .contains("group:partner/payroll")
        .doesNotContain("staff");
    assertThat(admin("access explain")).contains("denied by grants/no");
    assertThat(admin("access dry-run --revoke pay")).containsPattern("would be denied +2");
    assertThat(
            admin(
                "access check pay/card --permission encrypt --group group:corp/pay --principal "
                    + PEOPLE
                    + "ada --at record:"
                    + http.node().auditSequence()))
        .containsPattern("allowed +true");
  }

  @Test
  void givenLeaseByGroupAndRole_whenEitherIsTakenAway_thenItEnds() {
    admin("role create writer --permission generate-data-key");
    admin(
        "grant create pay --principal group:corp/pay --resource * --role writer"
            + " --associated-data a");
    String ada = jwt("ada", "pay");
    String lease =
        post(ada, CARD + ":generateDataKey", "{'lease': '60s', 'associatedData': 'YT1i'}");
    String sequence = json(lease).get("auditSequence").getAsString();
    String check = "{'auditSequences': [" + sequence + "]}";

    assertThat(confirmedLeases(ada, check)).contains(sequence);
    assertThat(confirmedLeases(jwt("ada"), check)).doesNotContain(sequence);
    admin("role update writer --permission decrypt --yes");
    assertThat(confirmedLeases(ada, check)).doesNotContain(sequence);
  }

  @Test
  void givenPersonWithTwoPrincipals_whenApproving_thenTheyCountOnce() {
    admin("namespace policy set pay --approvals destroy-key=2");
    admin(
        "grant create keepers --principal group:corp/keepers --resource *"
            + " --role key-administrator");
    admin("grant create officers --principal group:corp/officers --resource * --role approver");
    String ada = jwt("ada", "keepers");
    String approve = "/v1/proposals/p:approve";
    String destroy = "{'proposal': 'proposals/p'}";
    assertThat(
            post(
                ada,
                "/v1/proposals",
                "{'proposalId': 'p', 'action': {'operation': 'GUARDED_OPERATION_DESTROY_KEY',"
                    + " 'resource': 'namespaces/pay/keys/card'}}"))
        .contains("PENDING");

    assertThat(post(renamedOfficer("ada"), approve, "{}")).contains("SELF_APPROVAL");
    assertThat(post(jwt("bob", "officers"), approve, "{}")).contains("PENDING");
    assertThat(post(token(renamedOfficer("bob")), approve, "{}")).contains("ALREADY_APPROVED");
    assertThat(post(jwt("cy", "officers", "interns"), approve, "{}")).contains("STATE_APPROVED");

    admin(
        "grant create no --deny --principal group:corp/interns --resource *"
            + " --permission approve-proposal");
    assertThat(post(ada, CARD + ":destroy", destroy)).contains("1 of 2 approvals");
    assertThat(post(jwt("di", "officers"), approve, "{}")).contains("STATE_APPROVED");
    assertThat(post(ada, CARD + ":destroy", destroy)).contains("KEY_STATE_DESTROYED");
  }

  @Test
  void givenDenyForAGroup_whenAMemberIssuesItselfACredential_thenRefused() {
    admin(
        "grant create ops --principal group:corp/ops --resource *"
            + " --permission issue-credential,create-grant");
    admin(
        "grant create no --deny --principal group:corp/interns --resource * --permission decrypt");
    String request = "{'credentialId': 'c', 'principal': '" + PEOPLE + "ada'}";

    assertThat(json(post(jwt("ada", "ops", "interns"), "/v1/credentials", request)).keySet())
        .doesNotContain("secret");
    assertThat(json(post(jwt("ada", "ops"), "/v1/credentials", request)).keySet())
        .contains("secret");
  }

  @Test
  void givenAuditorByGroup_whenWatchingAndReporting_thenNothingIsHidden() throws IOException {
    admin("grant create audit --principal group:corp/cn=audit,o=%2C --resource * --role auditor");
    String ada = jwt("ada", "staff", "cn=audit,o=%2C");
    long last = http.node().auditSequence();
    CompletableFuture<String> watch =
        CompletableFuture.supplyAsync(
            () -> get(ada, "/v1/auditRecords?wait=8s&fromSequence=" + (last + 1)));
    Awaitility.await().until(() -> http.node().auditSequence() > last);
    admin("key rotate pay/card");
    assertThat(watch.join())
        .contains("ROTATE_KEY", PEOPLE + "ada", "id-ada", "audit%2Co", "%252C,staff");

    Path file = home.resolve("report.csv");
    try (QuorumkeepClient client =
        QuorumkeepClient.builder()
            .retrieveDeadline(Patience.LIMIT)
            .adminDeadline(Patience.LIMIT)
            .nodes("127.0.0.1:" + http.port())
            .trust(home.resolve("client-ca.pem"))
            .token(() -> ada)
            .build()) {
      ReportScope scope =
          new ReportScope(
              ComplianceStandard.PCI,
              "",
              now -> new ReportPeriod(Instant.EPOCH, Instant.MAX),
              "",
              ReportScope.USUAL_LINES);
      ReportGenerator.Signed report =
          new ReportGenerator(client.admin(), PEOPLE + "ada", progress -> {})
              .signed(scope, ReportFormat.CSV);
      assertThat(report.gaps()).noneMatch(gap -> gap.contains("author"));
      Files.write(file, report.file());
    }
    assertThat(Files.readString(file))
        .contains("roles/auditor: ", "group:corp/cn=audit,o=%2C; group:corp/staff")
        .doesNotContain("UNUSED");
    admin("audit keys --out " + home.resolve("keys"));
    admin("report check " + file + " --trust " + home.resolve("keys"));
  }

  @Test
  void givenBadInput_whenSent_thenTheErrorSaysWhy() {
    String[] many = IntStream.range(0, 65).mapToObj(i -> "g" + i).toArray(String[]::new);
    Map<String, Object> numbers = claims("corp", "ada");
    numbers.put("realm", Map.of("groups", List.of(1)));
    String otherSignature =
        jwt("ada").replaceFirst("[^.]*$", "") + jwt("bob").replaceFirst(".*\\.", "");

    assertThat(get(jwt("ada", many), "/v1/caller")).contains("at most 64 groups");
    assertThat(get(jwt("ada", "a\nb"), "/v1/caller")).contains("no control characters");
    assertThat(get(sign(numbers), "/v1/caller")).contains("only strings");
    assertThat(get(otherSignature, "/v1/caller")).contains("not a JWT signed by");
    assertThat(post(jwt("ada"), "/v1/roles", "{'permissions': ['PERMISSION_DECRPT']}"))
        .contains("did you mean PERMISSION_DECRYPT?");
  }

  @Test
  void givenOlderFeatureLevel_whenGroupsAreUsed_thenRefusedAndNoSubjectIsLogged()
      throws IOException {
    api.close();
    http.close();
    serve(SingleNode.startAt(Feature.ACCOUNTS.level() - 1));
    admin("grant create ada --resource * --permission read-audit --principal " + PEOPLE + "ada");

    assertThat(get(jwt("ada"), "/v1/auditRecords"))
        .contains("issuers/corp")
        .doesNotContain("id-ada");
    assertThat(get(jwt("ada", "pay"), "/v1/auditRecords")).contains("needs feature level 13");
    assertThat(
            run("grant create g --principal group:corp/pay --resource * --permission encrypt")
                .printed())
        .contains("a group needs feature level 13");
  }

  private void serve(SingleNode node) throws IOException {
    http =
        HttpFixture.of(
            node, home, new LoginVerifier(node.logins(), issuers::identify, issuers::confirm));
    api = ApiFixture.of(node);
    adminSettings = api.environment("admin");
  }

  private IssuerSettings issuer(String name, String... filter) {
    return new IssuerSettings(
        name,
        name,
        "quorumkeep",
        new IssuerSettings.JwksLocation(home.resolve("jwks"), null, null, null),
        List.of(new JwtClaimRule(Map.of("email", "{user}@example.org"), PEOPLE + "{user}")),
        true,
        IssuerSettings.LONGEST,
        new JwtGroupMapping("/realm/groups", List.of(filter)));
  }

  private InProcessCli run(String command) {
    return InProcessCli.run(adminSettings, home, List.of(command.split(" ", -1)));
  }

  private String admin(String command) {
    InProcessCli run = run(command);
    assertThat(run.exitCode()).as(run.printed()).isZero();
    return run.printed();
  }

  private String confirmedLeases(String bearer, String check) {
    return Awaitility.await()
        .until(() -> post(bearer, "/v1/leases:check", check), body -> body.contains("true"));
  }

  private String token(String jwt) {
    return new String(
        Base64.getDecoder().decode(json(post(jwt, "/v1/tokens", "{}")).get("secret").getAsString()),
        UTF_8);
  }

  private String get(String bearer, String path) {
    return send(bearer, http.request(path));
  }

  private String post(String bearer, String path, String body) {
    return send(
        bearer,
        http.request(path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace("'", "\""))));
  }

  private String send(String bearer, HttpRequest.Builder request) {
    return http.send("", request.header("Authorization", "Bearer " + bearer)).body();
  }

  private String jwt(String user, String... groups) {
    return sign(claims("corp", user, groups));
  }

  private String renamedOfficer(String user) {
    Map<String, Object> claims = claims("corp", user, "officers");
    claims.put("email", user + ".new@example.org");
    return sign(claims);
  }

  private static Map<String, Object> claims(String issuer, String user, String... groups) {
    Map<String, Object> claims = new HashMap<>(Map.of("iss", issuer, "aud", "quorumkeep"));
    claims.put("exp", Instant.now().getEpochSecond() + 600);
    claims.put("sub", "id-" + user);
    claims.put("email", user + "@example.org");
    claims.put("realm", Map.of("groups", List.of(groups)));
    return claims;
  }

  private String sign(Map<String, Object> claims) {
    String text =
        base64("{\"alg\":\"EdDSA\"}".getBytes(UTF_8))
            + "."
            + base64(new Gson().toJson(claims).getBytes(UTF_8));
    try {
      Signature signature = Signature.getInstance("Ed25519");
      signature.initSign(signer.getPrivate());
      signature.update(text.getBytes(UTF_8));
      return text + "." + base64(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot sign a JWT", e);
    }
  }

  private static JsonObject json(String body) {
    return JsonParser.parseString(body).getAsJsonObject();
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
