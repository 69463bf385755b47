// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.find;

import io.quorumkeep.node.domain.Label;
import io.quorumkeep.node.domain.ResourceId;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.VersionAttribute;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Parses the lexer's output into filter terms. */
final class FilterParser {
  static final int MAX_TERMS = 16;

  private static final String AND = "AND";
  private static final String LABELS = "labels.";
  private static final String ATTRIBUTES = "attributes.";
  private static final List<String> ELSEWHERE = List.of("OR", "NOT");

  private final List<FilterToken> tokens;
  private final String namespace;
  private int at;
  private boolean hasExtendedName;

  private FilterParser(List<FilterToken> tokens, String namespace) {
    this.tokens = tokens;
    this.namespace = namespace;
  }

  /**
   * Reads a filter.
   *
   * @param namespace the one whose keys are asked for
   * @throws IllegalArgumentException if it is none, saying where and why
   */
  static KeyFilter parse(String text, String namespace) {
    FilterParser parser = new FilterParser(FilterLexer.tokens(text), namespace);
    List<FilterTerm> terms = new ArrayList<>();
    if (parser.peek().kind() == FilterToken.Kind.END) {
      return KeyFilter.ALL;
    }
    terms.add(parser.term());
    while (parser.peek().kind() != FilterToken.Kind.END) {
      FilterToken and = parser.take();
      if (!and.isWord(AND)) {
        throw and.expected("AND, or the end,");
      }
      if (terms.size() == MAX_TERMS) {
        throw FilterToken.error(
            and.position(), "a filter may have at most " + MAX_TERMS + " terms");
      }
      terms.add(parser.term());
    }
    return new KeyFilter(terms, parser.hasExtendedName);
  }

  private FilterToken peek() {
    return tokens.get(at);
  }

  private FilterToken take() {
    FilterToken token = tokens.get(at);
    at = Math.min(at + 1, tokens.size() - 1);
    return token;
  }

  private FilterTerm term() {
    FilterToken field = take();
    if (field.kind() == FilterToken.Kind.WORD && ELSEWHERE.contains(field.text())) {
      throw FilterToken.error(
          field.position(), field.text() + " is not supported: terms are joined by AND only");
    }
    if (field.kind() == FilterToken.Kind.WORD && field.text().startsWith(LABELS)) {
      return label(field);
    }
    if (field.kind() == FilterToken.Kind.WORD && field.text().startsWith(ATTRIBUTES)) {
      return attribute(field);
    }
    return switch (field.kind() == FilterToken.Kind.WORD ? field.text() : "") {
      case "state" -> state();
      case "algorithm" -> algorithm();
      case "owner" -> owner();
      case "creator" -> creator();
      case "create_time" -> createTime();
      case "name" -> name();
      default ->
          throw field.expected(
              "state, algorithm, labels.NAME, attributes.NAME, owner, creator, create_time"
                  + " or name");
    };
  }

  private FilterTerm state() {
    boolean not = isNot();
    FilterToken value = word("a state");
    for (KeyState state : KeyState.values()) {
      if (state.name().equals(value.text())) {
        return orNot(not, new FilterTerm.InState(state));
      }
    }
    throw value.expected("one of " + names(KeyState.values()));
  }

  private FilterTerm algorithm() {
    boolean not = isNot();
    FilterToken value = word("an algorithm");
    for (KeyAlgorithm algorithm : KeyAlgorithm.values()) {
      if (algorithm.name().equals(value.text())) {
        return orNot(not, new FilterTerm.OfAlgorithm(algorithm));
      }
    }
    throw value.expected("one of " + names(KeyAlgorithm.values()));
  }

  private FilterTerm creator() {
    boolean not = isNot();
    return orNot(not, new FilterTerm.CreatedBy(string("a principal").text()));
  }

  private FilterTerm owner() {
    boolean not = isNot();
    return orNot(not, new FilterTerm.OwnedBy(value("an owner").text()));
  }

  private FilterTerm label(FilterToken field) {
    boolean isQuoted = field.text().equals(LABELS) && peek().kind() == FilterToken.Kind.STRING;
    String name = isQuoted ? take().text() : field.text().substring(LABELS.length());
    hasExtendedName |= isQuoted || !ResourceId.isBasic(name);
    try {
      Label.checkName(name);
    } catch (IllegalArgumentException e) {
      throw FilterToken.error(field.position() + LABELS.length(), String.valueOf(e.getMessage()));
    }
    if (peek().isOperator(":")) {
      take();
      FilterToken star = take();
      if (!star.isOperator("*")) {
        throw star.expected("*");
      }
      return new FilterTerm.HasLabel(name);
    }
    boolean not = isNot("=, != or :*");
    return orNot(not, new FilterTerm.LabelIs(name, value("a value").text()));
  }

  private FilterTerm attribute(FilterToken field) {
    boolean isQuoted = field.text().equals(ATTRIBUTES) && peek().kind() == FilterToken.Kind.STRING;
    String name = isQuoted ? take().text() : field.text().substring(ATTRIBUTES.length());
    try {
      VersionAttribute.checkName(name);
    } catch (IllegalArgumentException e) {
      throw FilterToken.error(
          field.position() + ATTRIBUTES.length(), String.valueOf(e.getMessage()));
    }
    takeEquals();
    return new FilterTerm.HasAttribute(IndexTerm.attribute(name, value("a value").text()));
  }

  private void takeEquals() {
    FilterToken operator = take();
    if (!operator.isOperator("=")) {
      throw operator.expected("=");
    }
  }

  private FilterTerm createTime() {
    FilterToken operator = take();
    if (operator.kind() != FilterToken.Kind.OPERATOR
        || !List.of("<", "<=", ">", ">=").contains(operator.text())) {
      throw operator.expected("<, <=, > or >=");
    }
    Instant time = time(string("a time"));
    return switch (operator.text()) {
      case "<" -> new FilterTerm.CreatedBefore(time);
      case "<=" -> new FilterTerm.Not(new FilterTerm.CreatedAfter(time));
      case ">" -> new FilterTerm.CreatedAfter(time);
      default -> new FilterTerm.Not(new FilterTerm.CreatedBefore(time));
    };
  }

  private static Instant time(FilterToken value) {
    try {
      return OffsetDateTime.parse(value.text()).toInstant();
    } catch (DateTimeException e) {
      throw value.expected("a time such as \"2026-03-01T12:00:00Z\" (RFC 3339)");
    }
  }

  private FilterTerm name() {
    takeEquals();
    FilterToken value = value("a key name");
    String own = "namespaces/" + namespace + "/keys/";
    String id = value.text().startsWith(own) ? value.text().substring(own.length()) : value.text();
    boolean begins = id.endsWith("*");
    String start = begins ? id.substring(0, id.length() - 1) : id;
    if (!begins || !start.isEmpty()) {
      try {
        ResourceId.checkKey(start, "a key name, before its *,");
      } catch (IllegalArgumentException e) {
        throw FilterToken.error(value.position(), String.valueOf(e.getMessage()));
      }
    }
    hasExtendedName |= ResourceId.hasExtendedCharacter(start);
    return begins ? new FilterTerm.NameBegins(start) : new FilterTerm.Named(start);
  }

  private boolean isNot() {
    return isNot("= or !=");
  }

  /** Takes an operator, which is = or !=. */
  private boolean isNot(String expected) {
    FilterToken operator = take();
    if (!operator.isOperator("=") && !operator.isOperator("!=")) {
      throw operator.expected(expected);
    }
    return operator.isOperator("!=");
  }

  private static FilterTerm orNot(boolean not, FilterTerm term) {
    return not ? new FilterTerm.Not(term) : term;
  }

  private FilterToken word(String what) {
    FilterToken value = take();
    if (value.kind() != FilterToken.Kind.WORD) {
      throw value.expected(what);
    }
    return value;
  }

  private FilterToken string(String what) {
    FilterToken value = take();
    if (value.kind() != FilterToken.Kind.STRING) {
      throw value.expected(what + " in quotes");
    }
    return value;
  }

  private FilterToken value(String what) {
    FilterToken value = take();
    boolean keyword = value.isWord(AND) || ELSEWHERE.contains(value.text());
    if (value.kind() == FilterToken.Kind.STRING
        || (value.kind() == FilterToken.Kind.WORD && !keyword)) {
      return value;
    }
    throw value.expected(what);
  }

  private static String names(Enum<?>[] values) {
    return Arrays.stream(values).map(Enum::name).collect(Collectors.joining(", "));
  }
}
