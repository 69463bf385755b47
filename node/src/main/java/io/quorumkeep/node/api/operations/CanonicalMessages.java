// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.FeatureLevelProto;
import io.quorumkeep.v1.OptionsProto;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Canonicalizes messages, so that equal fields give the same form whoever encoded them. */
public final class CanonicalMessages {
  private static final List<String> OF_A_PAGE =
      List.of("request_id", "page_token", "page_size", "max_examples");

  /** To find a field by its name takes longer than to clear it. */
  private static final Map<Descriptor, List<FieldDescriptor>> UNHASHED = new ConcurrentHashMap<>();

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
   * page token: the first eight bytes of SHA-256 over all that was asked, except for the id, the
   * page, and material that a caller chose. Never 0.
   */
  public static long hashOf(Message request) {
    Message.Builder asked = request.toBuilder();
    UNHASHED
        .computeIfAbsent(request.getDescriptorForType(), CanonicalMessages::unhashed)
        .forEach(asked::clearField);
    MessageDigest sha256 = Hashing.newSha256();
    sha256.update(
        request.getDescriptorForType().getName().getBytes(java.nio.charset.StandardCharsets.UTF_8));
    byte[] bytes = bytesOf(asked.build());
    long hash = ByteBuffer.wrap(sha256.digest(bytes)).getLong();
    Arrays.fill(bytes, (byte) 0);
    return hash == 0 ? 1 : hash;
  }

  private static List<FieldDescriptor> unhashed(Descriptor type) {
    return type.getFields().stream()
        .filter(field -> OF_A_PAGE.contains(field.getName()) || isGuessable(field))
        .toList();
  }

  /**
   * The hash enters the log, where it would confirm guesses of a password even after an erasure.
   * Secret fields of earlier levels hold ciphertext or a random salt, and keep their released hash.
   */
  private static boolean isGuessable(FieldDescriptor field) {
    return field.getOptions().getExtension(OptionsProto.secret)
        && Feature.UNHASHED_SECRET_FIELDS.isEnabledAt(
            field.getOptions().getExtension(FeatureLevelProto.fieldSince));
  }
}
