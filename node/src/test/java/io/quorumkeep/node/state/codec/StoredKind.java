// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.quorumkeep.log.v1.LogProto;
import io.quorumkeep.node.domain.DomainEvent;
import io.quorumkeep.node.domain.batch.CommandBody;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One kind of what is stored: a row, an event or a command.
 *
 * @param message that it is stored as
 */
record StoredKind(
    String name,
    String message,
    StorageCodec<Object> stored,
    Function<RandomValues, Object> values) {

  /** Every row that {@link StorageCodec} names, every event and every command. */
  static Stream<StoredKind> all() {
    StorageCodec<LogMessages.Command> command = new StorageCodec<>(LogMessages.Command.class);
    return Stream.concat(
        Stream.of(StorageCodec.class.getFields()).flatMap(StoredKind::of),
        RecordReflection.recordsOf(CommandBody.class)
            .map(body ->
                new StoredKind(
                    "Command." + body.getSimpleName(),
                    "Command",
                    any(command),
                    values -> new LogMessages.Command(1, 2, 3, 4, (CommandBody) values.of(body)))));
  }

  private static Stream<StoredKind> of(Field constant) {
    ParameterizedType type = (ParameterizedType) constant.getGenericType();
    Class<?> of = (Class<?>) type.getActualTypeArguments()[0];
    StorageCodec<Object> stored;
    try {
      stored = any(constant.get(null));
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
    return RecordReflection.recordsOf(of)
        .map(each ->
            new StoredKind(
                (of == DomainEvent.class && each.isMemberClass()
                        ? each.getEnclosingClass().getSimpleName() + "."
                        : "")
                    + StorageCodec.messageName(each),
                StorageCodec.messageName(of),
                stored,
                values -> values.of(each)));
  }

  @SuppressWarnings("unchecked")
  private static StorageCodec<Object> any(Object stored) {
    return (StorageCodec<Object>) stored;
  }

  /** The bytes as protobuf itself reads them. */
  Message parse(byte[] bytes) throws InvalidProtocolBufferException {
    return DynamicMessage.parseFrom(LogProto.getDescriptor().findMessageTypeByName(message), bytes);
  }

  @Override
  public String toString() {
    return name;
  }
}
