// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps an issuer's JWTs to a principal.
 *
 * <p>In the pattern of a claim, {@code {name}} takes one word, and {@code {name...}} takes the rest
 * of a path. {@code {name:any}} takes any text, and escapes it to one word. A list fits if an
 * element does. A claim can be read in only one way, and what it gives fills whole segments of the
 * principal. So whoever chooses the value of a claim stays in the place that the rule gives the
 * caller.
 *
 * @param claims the pattern of each claim that a JWT must have
 * @param lowercase the claims whose ASCII letters are lowercased first. Other letters stay, or the
 *     Kelvin sign could stand in for a k
 */
public record JwtClaimRule(Map<String, String> claims, String principal, List<String> lowercase) {
  private static final Pattern PLACE =
      Pattern.compile("\\{([a-zA-Z][a-zA-Z0-9]*)(\\.\\.\\.|:any)?}");
  private static final String WORD = "[a-zA-Z0-9._-]";
  private static final String PATH = "[a-zA-Z0-9._/-]";

  /** Lone surrogates have no UTF-8 form. */
  private static final String ANY = "(\\P{Cs}+)";

  private static final Pattern CAPITALS = Pattern.compile("[A-Z]+");
  private static final Pattern ESCAPED = Pattern.compile("[^a-zA-Z0-9.-]+");
  private static final HexFormat ESCAPES = HexFormat.of().withPrefix("_").withUpperCase();

  public JwtClaimRule {
    claims = Collections.unmodifiableMap(new TreeMap<>(claims));
    lowercase = List.copyOf(lowercase);
  }

  /** A rule that compares claims as they are. */
  public JwtClaimRule(Map<String, String> claims, String principal) {
    this(claims, principal, List.of());
  }

  /** The principal of a JWT with these claims; empty if one of them does not fit. */
  public Optional<String> principalOf(Map<String, Object> given) {
    Map<String, String> taken = new HashMap<>();
    for (String claim : claims.keySet()) {
      List<Map<String, String>> readings = readings(given, claim);
      // The order of a list must not decide who the caller is.
      if (readings.size() != 1) {
        return Optional.empty();
      }
      taken.putAll(readings.get(0));
    }
    return Optional.of(PLACE.matcher(principal).replaceAll(place -> taken.get(place.group())));
  }

  /** Names each claim that does not fit. It shows neither the values nor the patterns. */
  public List<String> mismatches(Map<String, Object> given) {
    List<String> found = new ArrayList<>();
    for (String claim : claims.keySet()) {
      int readings = readings(given, claim).size();
      if (JwtClaims.values(given, claim).isEmpty()) {
        found.add(claim + " is missing");
      } else if (readings != 1) {
        found.add(claim + (readings == 0 ? " does not match" : " matches more than once"));
      }
    }
    return found;
  }

  private List<Map<String, String>> readings(Map<String, Object> given, String claim) {
    String pattern = Objects.requireNonNull(claims.get(claim));
    return JwtClaims.values(given, claim).stream()
        .filter(
            value -> value instanceof String || value instanceof Boolean || value instanceof Long)
        .map(value ->
            lowercase.contains(claim)
                ? CAPITALS
                    .matcher(String.valueOf(value))
                    .replaceAll(run -> run.group().toLowerCase(Locale.ROOT))
                : String.valueOf(value))
        .flatMap(value -> take(pattern, value).stream())
        .distinct()
        .toList();
  }

  /** What a value gives for the placeholders of the principal; empty if it does not fit. */
  private Optional<Map<String, String>> take(String pattern, String value) {
    List<MatchResult> places = PLACE.matcher(pattern).results().toList();
    StringBuilder form = new StringBuilder();
    int end = 0;
    for (MatchResult place : places) {
      form.append(Pattern.quote(pattern.substring(end, place.start())));
      form.append(isAny(place) ? ANY : "(" + (isPath(place) ? PATH : WORD) + "++)");
      end = place.end();
    }
    Matcher found = Pattern.compile(form + Pattern.quote(pattern.substring(end))).matcher(value);
    if (!found.matches()) {
      return Optional.empty();
    }
    Map<String, String> taken = new HashMap<>();
    for (int i = 0; i < places.size(); i++) {
      String text = found.group(i + 1);
      taken.put(places.get(i).group(), isAny(places.get(i)) ? escape(text) : text);
    }
    taken.keySet().removeIf(place -> !principal.contains(place));
    return Optional.of(taken);
  }

  /** The escape character is escaped too, so two texts never give the same word. */
  private static String escape(String text) {
    return ESCAPED
        .matcher(text)
        .replaceAll(run -> ESCAPES.formatHex(run.group().getBytes(StandardCharsets.UTF_8)));
  }

  private static boolean isAny(MatchResult place) {
    return Objects.equals(place.group(2), ":any");
  }

  private static boolean isPath(MatchResult place) {
    return Objects.equals(place.group(2), "...");
  }

  /** Notes what is wrong with this rule in the section that it was read from. */
  void check(ConfigSection section, String trustDomain) {
    if (claims.isEmpty()) {
      section.problem("claims", "expected at least one, or every JWT from the issuer would match");
    }
    for (String claim : lowercase) {
      String pattern = claims.get(claim);
      if (pattern == null || CAPITALS.matcher(PLACE.matcher(pattern).replaceAll("")).find()) {
        section.problem(
            "lowercase", "expected claims of this rule whose patterns have no capitals");
      }
    }
    Set<String> places = new TreeSet<>();
    claims.forEach((name, pattern) -> checkClaim(section, "claims." + name, pattern, places));
    String domain = "spiffe://" + trustDomain + "/";
    if (!principal.startsWith(domain)) {
      section.problem("principal", "expected an ID in the trust domain: " + domain + "…");
      return;
    }
    String[] segments = principal.substring(domain.length()).split("/", -1);
    for (int i = 0; i < segments.length; i++) {
      Matcher place = PLACE.matcher(segments[i]);
      if (!place.matches()) {
        if (!segments[i].matches("(?!\\.\\.?$)" + WORD + "+")) {
          section.problem("principal", "expected a word, or one {name} alone, between two slashes");
        }
      } else if (!places.contains(place.group())) {
        section.problem("principal", "no claim of the rule has " + place.group());
      } else if (isPath(place) && i < segments.length - 1) {
        section.problem("principal", "expected " + place.group() + " at the end");
      } else if (i == 0 && !principal.equals(claims.get("sub"))) {
        section.problem(
            "principal",
            "expected a fixed word before "
                + place.group()
                + ", or a JWT could name any principal");
      }
    }
  }

  private static void checkClaim(
      ConfigSection section, String key, String pattern, Set<String> places) {
    if (PLACE.matcher(pattern).replaceAll("").matches("(?s).*[{}*].*")) {
      section.problem(key, "expected {name} for any word, and {name...} for the rest of a path");
    }
    for (MatchResult place : PLACE.matcher(pattern).results().toList()) {
      String rest = pattern.substring(place.end());
      if (!places.add(place.group())) {
        section.problem(key, place.group() + " appears twice in the claims");
      } else if (isAny(place)) {
        if (PLACE.matcher(pattern).results().count() > 1) {
          section.problem(key, "expected no other placeholder beside " + place.group());
        }
      } else if (rest.matches("(?s)(\\{|" + (isPath(place) ? PATH : WORD) + ").*")) {
        section.problem(
            key, "expected the end, or a delimiter such as \":\" after " + place.group());
      }
    }
  }
}
