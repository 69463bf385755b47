// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.http.JsonValue;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes associated data of an encryption context: {@code table=cards,tenant=acme}, in the order of
 * the bytes of the names. That is the form in which grants read fields.
 *
 * <p>A line feed goes before each comma and line feed, and before each {@code =} of a name. So no
 * two contexts give the same bytes. And since no field has a line feed, grants take such data as
 * malformed: nobody can hide a field in the value of another. Stored ciphertexts depend on all
 * this.
 */
final class EncryptionContext {
  private static final char ESCAPE = '\n';

  private EncryptionContext() {}

  static ByteString associatedData(JsonValue context) {
    if (context.fields().isEmpty()) {
      return ByteString.EMPTY;
    }
    SortedMap<byte[], byte[]> sorted = new TreeMap<>(Arrays::compareUnsigned);
    context
        .fields()
        .forEach((name, value) -> {
          // Half of a surrogate pair would become a question mark.
          if (value.kind() != JsonValue.Kind.TEXT
              || !StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
            throw context.refusal("must have strings as its keys and values");
          }
          sorted.put(name.getBytes(StandardCharsets.UTF_8), value.utf8());
        });
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    sorted.forEach((name, value) -> {
      if (out.size() > 0) {
        out.write(',');
      }
      write(out, name, true);
      out.write('=');
      write(out, value, false);
    });
    return UnsafeByteOperations.unsafeWrap(out.toByteArray());
  }

  private static void write(ByteArrayOutputStream out, byte[] text, boolean isName) {
    for (byte each : text) {
      if (each == ',' || each == ESCAPE || (isName && each == '=')) {
        out.write(ESCAPE);
      }
      out.write(each);
    }
  }
}
