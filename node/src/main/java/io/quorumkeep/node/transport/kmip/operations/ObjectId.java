// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Unique Identifier. It names one version for ever: the ID of a key is its version 1, {@code
 * ID:2} is version 2, and {@code :public} at the end is the public half of a key pair.
 */
record ObjectId(String namespace, String key, int version, boolean isPublic) {
  private static final Pattern FORM =
      Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]{0,62})(?::([2-9]|[1-9][0-9]{1,8}))?(:public)?");

  static ObjectId parse(String namespace, String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw ResultReason.OBJECT_NOT_FOUND.because("no object has this identifier");
    }
    int version = parts.group(2) == null ? 1 : Integer.parseInt(parts.group(2));
    return new ObjectId(namespace, parts.group(1), version, parts.group(3) != null);
  }

  static ObjectId ofVersion(String versionName) {
    KeyVersionName name = KeyVersionName.parse(versionName);
    return new ObjectId(name.key().namespace(), name.key().key(), name.version(), false);
  }

  ObjectId withVersion(int number) {
    return new ObjectId(namespace, key, number, isPublic);
  }

  ObjectId otherHalf() {
    return new ObjectId(namespace, key, version, !isPublic);
  }

  KeyName keyName() {
    return new KeyName(namespace, key);
  }

  String versionName() {
    return new KeyVersionName(keyName(), version).toString();
  }

  Ttlv encode() {
    return Ttlv.text(Tag.UNIQUE_IDENTIFIER, toString());
  }

  @Override
  public String toString() {
    return key + (version == 1 ? "" : ":" + version) + (isPublic ? ":public" : "");
  }
}
