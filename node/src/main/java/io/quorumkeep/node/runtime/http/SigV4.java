// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.http;

import io.quorumkeep.common.Hashing;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.SortedMap;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/** Computes AWS Signature Version 4 for a POST to {@code /}, to sign or to verify it. */
public final class SigV4 {
  public static final String ALGORITHM = "AWS4-HMAC-SHA256";

  /** The format of {@code X-Amz-Date}. */
  public static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT)
          .withZone(ZoneOffset.UTC);

  private static final String HMAC = "HmacSHA256";
  private static final byte[] KEY_PREFIX = {'A', 'W', 'S', '4'};
  private static final Pattern BLANKS = Pattern.compile("[ \t]+");

  private final String scope;
  private final String signedText;

  /**
   * Hashes a request.
   *
   * @param scope DATE/REGION/SERVICE/aws4_request
   * @param headers the signed headers, by lowercase name
   */
  public SigV4(String time, String scope, SortedMap<String, String> headers, byte[] body) {
    StringBuilder text = new StringBuilder(512).append("POST\n/\n\n");
    headers.forEach((name, value) ->
        text.append(name).append(':').append(BLANKS.matcher(value).replaceAll(" ")).append('\n'));
    text.append('\n').append(String.join(";", headers.keySet())).append('\n').append(sha256(body));
    this.scope = scope;
    this.signedText = String.join("\n", ALGORITHM, time, scope, sha256(bytes(text.toString())));
  }

  /** Returns the signature of the request with a secret access key. */
  public byte[] sign(byte[] secret) {
    byte[] key = Arrays.copyOf(KEY_PREFIX, KEY_PREFIX.length + secret.length);
    System.arraycopy(secret, 0, key, KEY_PREFIX.length, secret.length);
    try {
      Mac mac = Mac.getInstance(HMAC);
      for (String part : scope.split("/", -1)) {
        key = next(mac, key, part);
      }
      key = next(mac, key, signedText);
      // Now the Mac holds nothing that could sign another request.
      mac.init(new LentKey(KEY_PREFIX));
      return key.clone();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HMAC, e);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  private static byte[] next(Mac mac, byte[] key, String text) throws GeneralSecurityException {
    mac.init(new LentKey(key));
    Arrays.fill(key, (byte) 0);
    return mac.doFinal(bytes(text));
  }

  private static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(Hashing.sha256(bytes));
  }

  /** Each character of a header is one byte of the request. */
  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /** A {@code SecretKeySpec} would keep a copy that nobody can overwrite. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record LentKey(byte[] bytes) implements SecretKey {
    @Override
    public String getAlgorithm() {
      return HMAC;
    }

    @Override
    public String getFormat() {
      return "RAW";
    }

    /** The Mac overwrites this copy. */
    @Override
    public byte[] getEncoded() {
      return bytes.clone();
    }
  }
}
