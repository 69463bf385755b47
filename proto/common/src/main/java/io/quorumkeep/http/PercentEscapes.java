// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Checks the escapes of a path or a query. Decoders replace bytes that are not UTF-8. */
public final class PercentEscapes {
  private static final Pattern RUN = Pattern.compile("(?:%[0-9A-Fa-f]{2})++");

  private PercentEscapes() {}

  /**
   * Checks a part of a URL as it was sent.
   *
   * @throws HttpRefusal if decoding would change it
   */
  public static void requireUtf8(String raw) {
    boolean isValid =
        RUN.matcher(raw)
            .results()
            .map(run -> HexFormat.of().parseHex(run.group().replace("%", "")))
            .allMatch(bytes -> ByteString.copyFrom(bytes).isValidUtf8());
    if (!isValid) {
      throw HttpRefusal.invalid("", "the escapes in a URL must stand for UTF-8");
    }
  }
}
