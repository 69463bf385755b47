// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.find;

import java.util.ArrayList;
import java.util.List;

/** Cuts a filter into tokens. */
final class FilterLexer {
  private static final String OPERATORS = "=!<>:*";

  private final String text;
  private int at;

  private FilterLexer(String text) {
    this.text = text;
  }

  /**
   * The tokens of {@code text}, the last of which is {@link FilterToken.Kind#END}.
   *
   * @throws IllegalArgumentException if there is a character that begins none, or a string does not
   *     end
   */
  static List<FilterToken> tokens(String text) {
    FilterLexer lexer = new FilterLexer(text);
    List<FilterToken> tokens = new ArrayList<>();
    while (true) {
      FilterToken token = lexer.next();
      tokens.add(token);
      if (token.kind() == FilterToken.Kind.END) {
        return tokens;
      }
    }
  }

  private FilterToken next() {
    while (at < text.length() && text.charAt(at) == ' ') {
      at++;
    }
    if (at == text.length()) {
      return new FilterToken(FilterToken.Kind.END, "", at + 1);
    }
    char c = text.charAt(at);
    if (c == '"') {
      return string();
    }
    if (OPERATORS.indexOf(c) >= 0) {
      return operator();
    }
    if (isOfWord(c)) {
      return word();
    }
    throw FilterToken.error(at + 1, "\"" + c + "\" has no meaning outside of a string");
  }

  private FilterToken word() {
    int start = at;
    while (at < text.length() && isOfWord(text.charAt(at))) {
      at++;
    }
    return new FilterToken(FilterToken.Kind.WORD, text.substring(start, at), start + 1);
  }

  private FilterToken operator() {
    int start = at++;
    char first = text.charAt(start);
    boolean mayGoOn = first == '!' || first == '<' || first == '>';
    if (mayGoOn && at < text.length() && text.charAt(at) == '=') {
      at++;
    }
    return new FilterToken(FilterToken.Kind.OPERATOR, text.substring(start, at), start + 1);
  }

  private FilterToken string() {
    int start = at++;
    StringBuilder value = new StringBuilder();
    while (at < text.length() && text.charAt(at) != '"') {
      if (text.charAt(at) == '\\') {
        at++;
        if (at == text.length() || (text.charAt(at) != '"' && text.charAt(at) != '\\')) {
          throw FilterToken.error(at, "in a string, \\ may only precede \" or \\");
        }
      }
      value.append(text.charAt(at++));
    }
    if (at == text.length()) {
      throw FilterToken.error(start + 1, "unterminated string");
    }
    at++;
    return new FilterToken(FilterToken.Kind.STRING, value.toString(), start + 1);
  }

  private static boolean isOfWord(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || c == '_'
        || c == '-'
        || c == '.';
  }
}
