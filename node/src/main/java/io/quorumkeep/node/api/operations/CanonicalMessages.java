// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.common.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;

/** Canonicalizes messages, so that equal fields give the same form whoever encoded them. */
public final class CanonicalMessages {
  private static final List<String> OF_A_PAGE =
      List.of("request_id", "page_token", "page_size", "max_examples");

  private CanonicalMessages() {}

  public static byte[] bytesOf(Message message) {
    byte[] bytes = new byte[message.getSerializedSize()];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    out.useDeterministicSerialization();
    try {
      message.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to an array of the right size", e);
    }
    return bytes;
  }

  /**
   * Tells a request from another one under the same id, or a list from another one under the same
   * page token: the first eight bytes of SHA-256 over all that was asked, except for the id and the
   * page. Never 0.
   */
  public static long hashOf(Message request) {
    Message.Builder asked = request.toBuilder();
    for (String name : OF_A_PAGE) {
      FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
      if (field != null) {
        asked.clearField(field);
      }
    }
    MessageDigest sha256 = Hashing.newSha256();
    sha256.update(
        request.getDescriptorForType().getName().getBytes(java.nio.charset.StandardCharsets.UTF_8));
    long hash = ByteBuffer.wrap(sha256.digest(bytesOf(asked.build()))).getLong();
    return hash == 0 ? 1 : hash;
  }
}
