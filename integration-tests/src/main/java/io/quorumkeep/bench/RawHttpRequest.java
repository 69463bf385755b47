// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Map;

/** A request of HTTP/1.1. All of it is ASCII. */
record RawHttpRequest(String verb, String path, Map<String, String> headers, String body) {
  static final String HOST = "localhost";

  static RawHttpRequest get(String path) {
    return new RawHttpRequest("GET", path, Map.of(), "");
  }

  static RawHttpRequest post(String path, Map<String, String> headers, String body) {
    return new RawHttpRequest("POST", path, headers, body);
  }

  /** As it is sent. */
  byte[] bytes() {
    StringBuilder text =
        new StringBuilder(verb + " " + path + " HTTP/1.1\r\nHost: " + HOST + "\r\n");
    headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
    text.append("Content-Length: " + body.length() + "\r\n\r\n" + body);
    return text.toString().getBytes(US_ASCII);
  }

  /** Without the headers, which hold tokens. */
  @Override
  public String toString() {
    return verb + " " + path;
  }
}
