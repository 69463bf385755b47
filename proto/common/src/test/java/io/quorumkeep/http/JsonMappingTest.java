// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import com.google.rpc.ErrorInfo;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds our JSON to that of Google's library, on random messages of the whole schema. */
@Tag("slow")
class JsonMappingTest {
  private static final int ROUNDS = 30;
  private static final List<Route> ROUTES = new Routes().all();
  private static final JsonFormat.Printer GOOGLE =
      JsonFormat.printer()
          .usingTypeRegistry(
              JsonFormat.TypeRegistry.newBuilder().add(ErrorInfo.getDescriptor()).build());

  private final Random random = new Random(27);

  @Test
  void givenAnyAnswer_whenWritten_thenItIsWhatGoogleWrites() throws InvalidProtocolBufferException {
    for (Route route : ROUTES) {
      for (int i = 0; i < ROUNDS; i++) {
        Message answer = fill(builder(route.method().getResponseMarshaller()));

        String ours = new String(JsonMessages.write(answer), UTF_8);

        assertThat(JsonParser.parseString(ours))
            .isEqualTo(
                JsonParser.parseString(GOOGLE.alwaysPrintFieldsWithNoPresence().print(answer)));
      }
    }
  }

  @Test
  void givenAnyRequestAsGoogleWritesIt_whenRead_thenItIsTheSame()
      throws InvalidProtocolBufferException {
    List<JsonFormat.Printer> styles =
        List.of(
            GOOGLE,
            GOOGLE.preservingProtoFieldNames().printingEnumsAsInts(),
            GOOGLE.alwaysPrintFieldsWithNoPresence().omittingInsignificantWhitespace());
    for (Route route : ROUTES) {
      Routes.Match inBody =
          new Routes.Match(new Route(route.method(), "POST", route.path(), true), Map.of());
      for (int i = 0; i < ROUNDS; i++) {
        Message request = fill(builder(route.method().getRequestMarshaller()));
        String json = styles.get(i % styles.size()).print(request);

        assertThat(JsonMessages.read(inBody, Map.of(), json.getBytes(UTF_8))).isEqualTo(request);
      }
    }
  }

  private static Message.Builder builder(MethodDescriptor.Marshaller<Message> marshaller) {
    return ((MethodDescriptor.PrototypeMarshaller<Message>) marshaller)
        .getMessagePrototype()
        .newBuilderForType();
  }

  private Message fill(Message.Builder message) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.isRepeated()) {
        for (int n = random.nextInt(field.isMapField() ? 2 : 3); n > 0; n--) {
          message.addRepeatedField(field, value(message, field));
        }
      } else if (random.nextInt(4) > 0) {
        message.setField(field, value(message, field));
      }
    }
    return message.build();
  }

  private Object value(Message.Builder parent, FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case STRING -> text();
      case BYTE_STRING -> ByteString.copyFromUtf8(text());
      case BOOLEAN -> random.nextBoolean();
      case INT -> (int) number();
      case LONG -> number();
      case FLOAT -> random.nextFloat();
      case DOUBLE -> random.nextDouble();
      case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(12));
      case MESSAGE ->
          switch (field.getMessageType().getFullName()) {
            case "google.protobuf.Timestamp" -> Timestamps.fromNanos(nanos());
            case "google.protobuf.Duration" -> Durations.fromNanos(nanos());
            case "google.protobuf.Any" -> Any.pack(fill(ErrorInfo.newBuilder()));
            case "google.protobuf.FieldMask" ->
                FieldMask.newBuilder().addPaths("labels").addPaths("a_b.long_name").build();
            default -> fill(parent.newBuilderForField(field));
          };
    };
  }

  private long number() {
    return random.nextLong() >> random.nextInt(64);
  }

  /** Whole seconds, milliseconds and microseconds are written shorter. */
  private long nanos() {
    long unit = List.of(1L, 1000L, 1_000_000L, 1_000_000_000L).get(random.nextInt(4));
    return number() / unit * unit;
  }

  private String text() {
    int[] letters = "ab \"\\/<=\n\0\u007fé€\u2028😀".codePoints().toArray();
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(8), 0, letters.length)
        .forEach(i -> text.appendCodePoint(letters[i]));
    return text.toString();
  }
}
