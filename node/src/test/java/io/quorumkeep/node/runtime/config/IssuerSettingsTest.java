// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.nodes.MappingNode;

class IssuerSettingsTest {
  private static final String DOMAIN = "spiffe://example.org/";
  private static final String RULES =
      "rules: [{claims: {sub: a}, principal: 'spiffe://example.org/a'}]";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sa:{space}:{name}   | sa:pay:card          | k/{space}/{name} | k/pay/card
          sa:{space}:{name}   | sa:pay:card:more     | k/{space}/{name} |
          sa:{space}:{name}   | sa:pay/x:card        | k/{space}/{name} |
          sa:{space}:{name}   | sa::card             | k/{space}/{name} |
          sa:{space}:{name}   | xsa:pay:card         | k/{space}/{name} |
          sa:{name}           | sa:$1                | k/{name}         |
          sa:{name}           | sa:{name}            | k/{name}         |
          repo:a.b/{repo}     | repo:aXb/shop        | ci/{repo}        |
          repo:{repo...}:{x}  | repo:acme/shop:main  | ci/{repo...}     | ci/acme/shop
          {u:any}@a.org       | zoë+x/y@a.org        | p/{u:any}        | p/zo_C3_AB_2Bx_2Fy
          {u:any}@a.org       | x_2Fy@a.org          | p/{u:any}        | p/x_5F2Fy
          {u:any}@a.org       | x@a.org.example      | p/{u:any}        |
          """)
  void givenRule_whenAClaimIsGiven_thenItFillsOnlyItsOwnPlace(
      String pattern, String claim, String principal, String expected) {
    JwtClaimRule rule = new JwtClaimRule(Map.of("sub", pattern), DOMAIN + principal);

    assertThat(rule.principalOf(Map.of("sub", claim)).orElse(null))
        .isEqualTo(expected == null ? null : DOMAIN + expected);
  }

  @Test
  void givenSeveralClaims_whenOneIsMissing_thenTheRuleDoesNotFit() {
    JwtClaimRule rule = new JwtClaimRule(Map.of("id", "42", "safe", "true"), DOMAIN + "ci");

    assertThat(rule.principalOf(Map.of("id", 42L, "safe", true))).contains(DOMAIN + "ci");
    assertThat(rule.principalOf(Map.of("id", "42"))).isEmpty();
  }

  @Test
  void givenListOrNestedClaim_whenOneReadingFits_thenTheRuleDoes() {
    JwtClaimRule rule = new JwtClaimRule(Map.of("/a~1b/teams", "team:{x}"), DOMAIN + "t/{x}");

    assertThat(rule.principalOf(Map.of("a/b", Map.of("teams", List.of("staff", "team:pay")))))
        .contains(DOMAIN + "t/pay");
    assertThat(rule.principalOf(Map.of("a/b", Map.of("teams", List.of("team:a", "team:b")))))
        .isEmpty();
    assertThat(rule.principalOf(Map.of("a/b", Map.of("teams", List.of(List.of("team:a"))))))
        .isEmpty();
    assertThat(rule.principalOf(Map.of("a/b", "team:pay"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sub: "{a}"                | {a}           | a JWT could name any principal
          sub: "{a}:{b}"            | k/{a}-{b}     | one {name} alone
          sub: "{a}"                | k/../{a}      | one {name} alone
          sub: "{a}-{b}"            | k/{a}/{b}     | after {a}
          sub: "{a}{b}"             | k/{a}/{b}     | after {a}
          sub: "{a...}/{b}"         | k/{b}         | after {a...}
          sub: "{a...}:{b}"         | k/{a...}/{b}  | {a...} at the end
          sub: "{a}", ref: "{a}"    | k/{a}         | appears twice
          sub: "{a:any}:{b}"        | k/{b}         | no other placeholder
          sub: "{a}"                | k/{b}         | no claim of the rule has {b}
          sub: "repo:*"             | k             | {name} for any word
          ''                        | k             | at least one
          """)
  void givenRuleThatIsNotClear_whenRead_thenItIsRefused(
      String claims, String principal, String words) {
    String rule = "{claims: {" + claims + "}, principal: '" + DOMAIN + principal + "'}";

    assertThat(problems("[{name: a, issuer: 'https://a', audience: q, rules: [" + rule + "]}]"))
        .singleElement()
        .asString()
        .contains(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          issuer: "http://a", audience: q                     | an https://
          keysUrl: "http://a", issuer: "https://a", audience: q | starts with https://
          issuer: "https://a"                                 | audience (line 1): missing
          issuer: "https://a", audience: q, tokenFile: file   | requires keysUrl
          keysFile: file, ca: file, audience: q               | with keysUrl or ca
          keysFile: file, audience: q, groups: [a]            | requires groupsClaim
          keysFile: file, audience: q, groupsClaim: g, groups: ["*a"] | only at the end
          """)
  void givenIssuerThatCannotWork_whenRead_thenItIsRefused(String keys, String words)
      throws IOException {
    Files.createFile(directory.resolve("file"));

    assertThat(problems("[{name: a, " + keys + ", " + RULES + "}]"))
        .singleElement()
        .asString()
        .contains(words);
  }

  @Test
  void givenSameIssuerTwiceOrAnotherTrustDomain_whenRead_thenItIsRefused() {
    String rest = "issuer: 'https://a', audience: q, " + RULES;

    assertThat(problems("[{name: a, " + rest + "}, {name: b, " + rest + "}]").toString())
        .contains("each with its own name, and its own issuer or audience");
    assertThat(problems("[{name: a, " + rest.replace("example", "other") + "}]").toString())
        .contains("an ID in the trust domain");
  }

  @Test
  void givenExamplesOfThePage_whenRead_thenOnlyTheirFilesAreMissing() throws IOException {
    String page = Files.readString(Path.of("../docs/guides/issuers.md"));
    String[] blocks =
        page.replace("quorumkeep.local", "example.org").split("```yaml\nissuers:", -1);

    assertThat(blocks).hasSizeGreaterThan(3);
    for (int i = 1; i < blocks.length; i++) {
      assertThat(problems(blocks[i].substring(0, blocks[i].indexOf("```"))))
          .allMatch(problem -> problem.contains("there is no file"));
    }
  }

  @Test
  void givenLinkInPlaceOfGroups_whenRead_thenItIsNotTakenForNoGroups() {
    JwtGroupMapping mapping = new JwtGroupMapping("groups", List.of());

    assertThatThrownBy(() -> mapping.groupsOf(Map.of("_claim_names", Map.of("groups", "a"))))
        .hasMessageContaining("a link instead of the claim");
  }

  /** The claims have the shape that each provider documents for its ID tokens. */
  @Test
  void givenRecipesOfTheLoginPage_whenTheirProvidersTokensCome_thenEachNamesItsPerson()
      throws IOException {
    Map<String, IssuerSettings> recipes = loginRecipes();
    String oid = "6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11";
    Map<String, Map<String, Object>> tokens =
        Map.of(
            "keycloak",
                Map.of(
                    "sub",
                    oid,
                    "email",
                    "Kim@Example.org",
                    "email_verified",
                    true,
                    "groups",
                    List.of("auditors")),
            "entra",
                Map.of(
                    "sub",
                    "AAAAxyz",
                    "oid",
                    oid,
                    "preferred_username",
                    "Kim@example.org",
                    "roles",
                    List.of("auditors")),
            "okta",
                Map.of(
                    "sub",
                    "00u1abc",
                    "preferred_username",
                    "KIM@example.org",
                    "groups",
                    List.of("Everyone", "kms-auditors")),
            "google",
                Map.of(
                    "sub",
                    "1098",
                    "hd",
                    "example.org",
                    "email",
                    "kim@example.org",
                    "email_verified",
                    true));

    tokens.forEach((provider, claims) ->
        assertThat(requireNonNull(recipes.get(provider)).rules().get(0).principalOf(claims))
            .contains("spiffe://example.org/people/" + (provider.equals("entra") ? oid : "kim")));
    assertThat(
            requireNonNull(recipes.get("entra"))
                .groups()
                .groupsOf(requireNonNull(tokens.get("entra"))))
        .containsExactly("auditors");
    assertThat(
            requireNonNull(recipes.get("okta"))
                .groups()
                .groupsOf(requireNonNull(tokens.get("okta"))))
        .containsExactly("kms-auditors");
    assertThat(requireNonNull(recipes.get("keycloak")).groups().groupsOf(Map.of("groups", "")))
        .isEmpty();
    assertThat(requireNonNull(recipes.get("keycloak-services")).people()).isFalse();
  }

  @Test
  void givenEmailRule_whenTheAddressIsUnusual_thenItIsNobodyElseOrTheClaimIsNamed()
      throws IOException {
    JwtClaimRule rule = requireNonNull(loginRecipes().get("keycloak")).rules().get(0);

    assertThat(rule.principalOf(Map.of("email", "o'neil@example.org", "email_verified", true)))
        .contains("spiffe://example.org/people/o_27neil");
    assertThat(rule.principalOf(Map.of("email", "\u212Aim@example.org", "email_verified", true)))
        .contains("spiffe://example.org/people/_E2_84_AAim");
    assertThat(rule.mismatches(Map.of("email", "kim@other.org")))
        .containsExactly("email does not match", "email_verified is missing");
  }

  private Map<String, IssuerSettings> loginRecipes() throws IOException {
    String page = Files.readString(Path.of("../docs/guides/login.md"));
    String recipes = page.substring(page.indexOf("## Recipes")).split("```(yaml)?", -1)[1];
    ConfigParseContext source = new ConfigParseContext(directory, Map.of());
    List<IssuerSettings> all;
    try (ConfigSection root =
        new ConfigSection(
            source, "", (MappingNode) source.parseFile(recipes), ConfigSection.Origin.FILE)) {
      all = IssuerSettings.read(root, "example.org");
    }
    assertThat(source.problems()).isEmpty();
    return all.stream().collect(Collectors.toMap(IssuerSettings::name, each -> each));
  }

  private List<String> problems(String issuers) {
    ConfigParseContext source = new ConfigParseContext(directory, Map.of());
    MappingNode tree = (MappingNode) source.parseFile("issuers: " + issuers);
    try (ConfigSection root = new ConfigSection(source, "", tree, ConfigSection.Origin.FILE)) {
      IssuerSettings.read(root, "example.org");
    }
    return source.problems();
  }

  @Test
  void givenTwoEntriesForThePeopleOfOneIssuer_whenRead_thenItIsRefused() {
    String entry = ", issuer: 'https://a', people: true, " + RULES + "}";

    assertThat(problems("[{name: a, audience: q" + entry + ", {name: b, audience: r" + entry + "]"))
        .singleElement()
        .asString()
        .contains("one person could count twice");
  }
}
