// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.domain.RequestId;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads request ids, and makes them up where a request brings none: 60 random bits of this process
 * and a counter, in the form of a UUID of version 8 (RFC 9562, section 5.8). They need to be unique
 * and not to be secret, since each principal's ids are apart from all others'.
 */
final class RequestIdReader {
  private static final String FIELD = "request_id";
  private static final long VERSION_MASK = 0xf000L;
  private static final long VERSION = 0x8000L;
  private static final long VARIANT = 0x8000_0000_0000_0000L;
  private static final long COUNTER_MASK = 0x3fff_ffff_ffff_ffffL;

  /** To find a field by its name takes longer than to read it. */
  private static final Map<Descriptor, Optional<FieldDescriptor>> FIELDS =
      new ConcurrentHashMap<>();

  private final long high;
  private final AtomicLong counter;

  RequestIdReader(EntropySource entropy) {
    ByteBuffer random = ByteBuffer.wrap(entropy.bytes(2 * Long.BYTES));
    this.high = (random.getLong() & ~VERSION_MASK) | VERSION;
    this.counter = new AtomicLong(random.getLong());
  }

  /**
   * The id in {@code text}, or a new one if that is empty.
   *
   * @throws RequestRejectedException if it is anything but a UUID
   */
  RequestId of(String text) {
    if (text.isEmpty()) {
      return next();
    }
    try {
      return RequestId.parse(text);
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_REQUEST_ID, FIELD, e);
    }
  }

  /** As {@link #of(String)}, but {@code defaultId}, unless null, stands in for an empty text. */
  RequestId of(String text, @Nullable RequestId defaultId) {
    return text.isEmpty() && defaultId != null ? defaultId : of(text);
  }

  /** The id as a request has it; empty if it has none. */
  static String textOf(Message request) {
    Optional<FieldDescriptor> field =
        FIELDS.computeIfAbsent(
            request.getDescriptorForType(),
            type -> Optional.ofNullable(type.findFieldByName(FIELD)));
    return field.isEmpty() ? "" : (String) request.getField(field.get());
  }

  RequestId next() {
    return new RequestId(high, (counter.getAndIncrement() & COUNTER_MASK) | VARIANT);
  }
}
