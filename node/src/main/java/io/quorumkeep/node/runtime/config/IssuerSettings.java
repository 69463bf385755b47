// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a trusted JWT issuer.
 *
 * @param name what audit records and metrics call it
 * @param issuer the claim {@code iss} of its tokens; empty if they have none
 * @param rules the first that fits a token counts
 * @param people whether its subjects are people, who may take part in dual control
 * @param maxLifetime of a token that is got with one of its JWTs, renewals included
 */
public record IssuerSettings(
    String name,
    String issuer,
    String audience,
    JwksLocation keys,
    List<JwtClaimRule> rules,
    boolean people,
    Duration maxLifetime,
    JwtGroupMapping groups) {
  /** A login has to end at a time that the log can hold, whatever its JWT says. */
  public static final Duration LONGEST = Duration.ofDays(366);

  private static final int MAX_ISSUERS = 16;
  private static final int MAX_RULES = 100;

  public IssuerSettings {
    rules = List.copyOf(rules);
  }

  /**
   * Where its public keys are. Without a file and an address, OIDC discovery finds them.
   *
   * @param ca PEM: the CA of its certificate; null for those that Java trusts
   * @param tokenFile a token that is shown at {@code url}
   */
  public record JwksLocation(
      @Nullable Path file, @Nullable String url, @Nullable Path ca, @Nullable Path tokenFile) {}

  /** Reads the list {@code issuers}. */
  static List<IssuerSettings> read(ConfigSection root, String trustDomain) {
    List<IssuerSettings> all = root.optionalSections("issuers", each -> one(each, trustDomain));
    if (all.size() > MAX_ISSUERS
        || isRepeated(all, IssuerSettings::name)
        || isRepeated(all, each -> each.issuer() + "\0" + each.audience())) {
      root.problem(
          "issuers",
          "expected at most "
              + MAX_ISSUERS
              + ", each with its own name, and its own issuer or audience");
    }
    // A person is recognized by the entry's name and the subject.
    if (isRepeated(all.stream().filter(IssuerSettings::people).toList(), IssuerSettings::issuer)) {
      root.problem(
          "issuers",
          "set people: true on only one entry of an issuer, or one person could count twice under"
              + " dual control");
    }
    return all;
  }

  private static boolean isRepeated(List<IssuerSettings> all, Function<IssuerSettings, String> by) {
    return all.stream().map(by).distinct().count() < all.size();
  }

  private static IssuerSettings one(ConfigSection section, String trustDomain) {
    String name = section.text("name", TextPattern.NODE_NAME);
    String given = section.optionalText("issuer", TextPattern.CLAIM);
    String issuer = given == null ? "" : given;
    String audience = section.text("audience", TextPattern.CLAIM);
    JwksLocation keys =
        new JwksLocation(
            section.optionalFile("keysFile"),
            section.optionalText("keysUrl", TextPattern.HTTPS_URL),
            section.optionalFile("ca"),
            section.optionalFile("tokenFile"));
    if (keys.file() != null && (keys.url() != null || keys.ca() != null)) {
      section.problem("keysFile", "cannot be combined with keysUrl or ca");
    }
    if (keys.file() == null
        && keys.url() == null
        && !TextPattern.HTTPS_URL.pattern().matcher(issuer).matches()) {
      section.problem("issuer", "expected an https:// URL, or else keysUrl or keysFile");
    }
    if (keys.tokenFile() != null && keys.url() == null) {
      section.problem(
          "tokenFile", "requires keysUrl, the only URL that the bearer token is sent to");
    }
    List<JwtClaimRule> rules = section.sections("rules", each -> rule(each, trustDomain));
    if (rules.isEmpty() || rules.size() > MAX_RULES) {
      section.problem("rules", "expected 1 to " + MAX_RULES);
    }
    return new IssuerSettings(
        name,
        issuer,
        audience,
        keys,
        rules,
        section.flag("people", false),
        section.duration("maxLifetime", LONGEST, Duration.ofSeconds(1), LONGEST),
        JwtGroupMapping.read(section));
  }

  private static JwtClaimRule rule(ConfigSection section, String trustDomain) {
    JwtClaimRule rule =
        new JwtClaimRule(
            section.texts("claims"),
            section.text("principal", TextPattern.CLAIM),
            section.textList("lowercase"));
    rule.check(section, trustDomain);
    return rule;
  }
}
