// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.runtime.http.SigV4;
import io.quorumkeep.node.transport.http.HttpCall;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Signature Version 4 fields of a request. Nothing of it is true before it was checked. */
final class SigV4Request {
  private static final Duration WINDOW = Duration.ofMinutes(5);
  private static final String TARGET = "x-amz-target";
  private static final Pattern AUTHORIZATION =
      Pattern.compile(
          SigV4.ALGORITHM
              + " +Credential=(?<id>[^/, ]{1,128})"
              + "/(?<scope>[0-9]{8}/(?<region>[^/, ]{1,63})/(?<service>[a-z]+)/aws4_request)"
              + " *, *SignedHeaders=(?<headers>[^, ]+)"
              + " *, *Signature=(?<signature>[0-9a-f]{64})");

  private final String accessKeyId;
  private final String region;
  private final byte[] signature;
  private final SigV4 signer;

  private SigV4Request(Matcher authorization, SigV4 signer) {
    this.accessKeyId = authorization.group("id");
    this.region = authorization.group("region");
    this.signature = HexFormat.of().parseHex(authorization.group("signature"));
    this.signer = signer;
  }

  /**
   * Reads a POST to {@code /}. What it refuses, everybody can see who has the request.
   *
   * @throws HttpRefusal if the signature is missing, malformed or of another time
   */
  static SigV4Request of(HttpCall call, String service, Instant now) {
    if (!call.verb().equals("POST") || !call.rawPath().equals("/") || !call.rawQuery().isEmpty()) {
      throw AwsError.UNKNOWN_OPERATION.because(
          "requests must be a POST to /: set the endpoint without a path");
    }
    try {
      return parse(call, service, now);
    } catch (HttpRefusal refusal) {
      call.loginFailed(refusal.status().getMessage());
      throw refusal;
    }
  }

  private static SigV4Request parse(HttpCall call, String service, Instant now) {
    String header = call.header("Authorization");
    if (header.isEmpty()) {
      throw AwsError.MISSING_AUTHENTICATION_TOKEN.because("sign the request with a credential");
    }
    Matcher authorization = AUTHORIZATION.matcher(header);
    if (!authorization.matches() || !authorization.group("service").equals(service)) {
      throw AwsError.INCOMPLETE_SIGNATURE.because(
          "Authorization must be a Signature Version 4 for the service " + service);
    }
    String time = call.header("X-Amz-Date");
    checkTime(time, authorization.group("scope"), now);
    SortedMap<String, String> headers = headers(call, authorization.group("headers"));
    return new SigV4Request(
        authorization, new SigV4(time, authorization.group("scope"), headers, call.body()));
  }

  private static void checkTime(String time, String scope, Instant now) {
    Instant signedAt;
    try {
      signedAt = SigV4.TIME.parse(time, Instant::from);
    } catch (DateTimeParseException e) {
      throw AwsError.INCOMPLETE_SIGNATURE.because("X-Amz-Date must have the form 20300131T235959Z");
    }
    if (!time.regionMatches(0, scope, 0, scope.indexOf('/'))) {
      throw AwsError.INCOMPLETE_SIGNATURE.because("Credential must match the date of X-Amz-Date");
    }
    if (Duration.between(signedAt, now).abs().compareTo(WINDOW) > 0) {
      // By the first two words, some clients know that they must correct their clock.
      throw AwsError.INVALID_SIGNATURE.because(
          ("Signature expired: " + time + " is more than " + WINDOW.toMinutes())
              + (" minutes away from " + SigV4.TIME.format(now) + "; check the clock"));
    }
  }

  private static SortedMap<String, String> headers(HttpCall call, String signedHeaders) {
    List<String> names = List.of(signedHeaders.split(";", -1));
    List<String> required =
        call.header(TARGET).isEmpty()
            ? List.of("host", "x-amz-date")
            : List.of("host", "x-amz-date", TARGET);
    if (!names.containsAll(required)) {
      throw AwsError.INCOMPLETE_SIGNATURE.because("SignedHeaders must include " + required);
    }
    SortedMap<String, String> headers = new TreeMap<>();
    String previous = "";
    for (String name : names) {
      // So no header counts twice, and the text is no longer than the request.
      if (name.compareTo(previous) <= 0 || !name.equals(name.toLowerCase(Locale.ROOT))) {
        throw AwsError.INCOMPLETE_SIGNATURE.because("SignedHeaders must be sorted and lowercase");
      }
      previous = name;
      headers.put(name, String.join(",", call.headers(name)));
    }
    return headers;
  }

  String accessKeyId() {
    return accessKeyId;
  }

  String region() {
    return region;
  }

  /** Whether this secret made the signature. The time that it takes tells nothing of either. */
  boolean isMadeWith(byte[] secret) {
    byte[] expected = signer.sign(secret);
    try {
      return MessageDigest.isEqual(expected, signature);
    } finally {
      Arrays.fill(expected, (byte) 0);
    }
  }
}
