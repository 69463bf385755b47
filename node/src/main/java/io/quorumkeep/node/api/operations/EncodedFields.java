// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * The fields that an encoded message may have. Reading its tags saves asking for each field by
 * reflection, which every node would do for every request in the log.
 *
 * @param bits one for each field number, modulo 64
 */
record EncodedFields(long bits) {
  /** For a message whose encoding is not at hand. */
  static final EncodedFields ANY = new EncodedFields(-1);

  static EncodedFields of(byte[] message) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(message);
    long bits = 0;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      bits |= 1L << WireFormat.getTagFieldNumber(tag);
      in.skipField(tag);
    }
    return new EncodedFields(bits);
  }

  /** If this is false, the field is not set. */
  boolean mayHave(FieldDescriptor field) {
    return (bits & (1L << field.getNumber())) != 0;
  }
}
