// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.text.Base64Form;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A ciphertext, signature or MAC as Vault writes it: {@code vault:v3:} and then base64. */
record VersionedBytes(int version, ByteString bytes) {
  private static final String PREFIX = "vault:v";
  private static final Pattern HEAD = Pattern.compile(PREFIX + "([1-9][0-9]{0,8}):");

  static VersionedBytes read(JsonValue value) {
    return read(value, Base64Form.STANDARD_LINES);
  }

  static VersionedBytes read(JsonValue value, Base64Form form) {
    String text = value.text();
    Matcher head = HEAD.matcher(text);
    if (!head.lookingAt()) {
      throw value.refusal("must begin with the version of the key, as in vault:v1:");
    }
    return new VersionedBytes(
        Integer.parseInt(head.group(1)),
        JsonValue.of("what follows the version", text.substring(head.end())).base64(form));
  }

  /** Checks the {@code key_version} that a response had beside these bytes, if the item has it. */
  VersionedBytes of(JsonValue item) {
    long named = item.get("key_version").number(0);
    if (named != 0 && named != version) {
      throw item.get("key_version").refusal("differs from the version after vault:v");
    }
    return this;
  }

  /** What the version of this name has made. */
  static VersionedBytes madeBy(String versionName, ByteString bytes) {
    int digits = versionName.lastIndexOf('/') + 1;
    return new VersionedBytes(
        Integer.parseInt(versionName, digits, versionName.length(), 10), bytes);
  }

  /** The name of this version of a key. */
  String versionOf(String keyName) {
    return keyName + "/versions/" + version;
  }

  String text() {
    return text(Base64.getEncoder());
  }

  String text(Base64.Encoder encoder) {
    return PREFIX + version + ":" + encoder.encodeToString(bytes.toByteArray());
  }
}
