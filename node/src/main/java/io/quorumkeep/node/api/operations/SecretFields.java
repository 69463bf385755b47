// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.v1.OptionsProto;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Fields that hold key material or random bytes in plaintext. They are overwritten in the message
 * itself, once nobody reads it again. The transport overwrites its own copies.
 */
public final class SecretFields {
  /** The fields of each type that are secret, or can hold secret ones. Most types have none. */
  private static final Map<Descriptor, List<FieldDescriptor>> KNOWN = new ConcurrentHashMap<>();

  private SecretFields() {}

  /** Overwrites the secret fields of a response that was sent, also those of messages within it. */
  public static void wipeAll(Message message) {
    for (FieldDescriptor field :
        KNOWN.computeIfAbsent(message.getDescriptorForType(), SecretFields::withSecrets)) {
      if (field.isRepeated()) {
        ((List<?>) message.getField(field)).forEach(SecretFields::wipeContent);
      } else if (message.hasField(field)) {
        wipeContent(message.getField(field));
      }
    }
  }

  /** No response of the API holds a message of its own type, so this ends. */
  private static List<FieldDescriptor> withSecrets(Descriptor type) {
    return type.getFields().stream()
        .filter(field ->
            field.getOptions().getExtension(OptionsProto.secret)
                || (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && !withSecrets(field.getMessageType()).isEmpty()))
        .toList();
  }

  private static void wipeContent(Object content) {
    if (content instanceof Message inner) {
      wipeAll(inner);
    } else {
      wipe(content);
    }
  }

  static void wipe(Object value) {
    try {
      UnsafeByteOperations.unsafeWriteTo((ByteString) value, new Wiper());
    } catch (IOException e) {
      throw new UncheckedIOException("bytes in memory cannot be overwritten", e);
    }
  }

  /** Is lent the arrays of a message that nothing else holds, and leaves zeros. */
  private static final class Wiper extends ByteOutput {
    @Override
    public void write(byte value) {}

    @Override
    public void write(byte[] value, int offset, int length) {
      Arrays.fill(value, offset, offset + length, (byte) 0);
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
      write(value, offset, length);
    }

    @Override
    public void write(ByteBuffer value) {
      if (value.hasArray()) {
        write(value.array(), value.arrayOffset() + value.position(), value.remaining());
      }
    }

    @Override
    public void writeLazy(ByteBuffer value) {
      write(value);
    }
  }
}
