// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.GenerateRandomBytesRequest;
import io.quorumkeep.v1.GenerateRandomBytesResponse;
import io.quorumkeep.v1.GetCallerRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations that concern no object. Those without a counterpart in the API are recorded as
 * {@code GetCaller}, so a node that cannot reach a quorum does not answer them either.
 */
final class ServerOperations {
  private static final Logger LOG = LoggerFactory.getLogger(ServerOperations.class);
  private static final int QUERY_OPERATIONS = 1;
  private static final int QUERY_OBJECTS = 2;
  private static final int QUERY_SERVER_INFORMATION = 3;
  private static final int INTEROP_BEGIN = 1;
  private static final int INTEROP_END = 2;
  private static final int MAX_LOG_BYTES = 1_024;

  private ServerOperations() {}

  static CompletableFuture<Ttlv> discoverVersions(KmipCall call) {
    List<Ttlv> offered = call.payload().items();
    List<ProtocolVersion> common =
        offered.stream().flatMap(each -> Stream.ofNullable(ProtocolVersion.of(each))).toList();
    return recorded(
        call,
        Stream.of(ProtocolVersion.values())
            .filter(version -> offered.isEmpty() || common.contains(version))
            .sorted(Comparator.reverseOrder())
            .map(ProtocolVersion::encode)
            .toList());
  }

  /** The lists that the other Query Functions ask for are empty. */
  static CompletableFuture<Ttlv> query(KmipCall call) {
    List<Integer> functions = call.payload().items().stream().map(Ttlv::asEnumeration).toList();
    List<Ttlv> fields = new ArrayList<>();
    if (functions.contains(QUERY_OPERATIONS)) {
      Stream.of(KmipOperation.values())
          .filter(each -> each.existsIn(call.version()))
          .forEach(each -> fields.add(each.encode()));
    }
    if (functions.contains(QUERY_OBJECTS)) {
      Stream.of(ObjectType.values())
          .filter(each -> each != ObjectType.TEMPLATE || !call.codec().isTagged())
          .forEach(each -> fields.add(each.encode()));
    }
    if (functions.contains(QUERY_SERVER_INFORMATION)) {
      fields.add(Ttlv.text(Tag.VENDOR_IDENTIFICATION, "Quorumkeep"));
      fields.add(Ttlv.structure(Tag.SERVER_INFORMATION));
    }
    return recorded(call, fields);
  }

  static CompletableFuture<Ttlv> randomBytes(KmipCall call) {
    GenerateRandomBytesRequest request =
        GenerateRandomBytesRequest.newBuilder()
            .setLength(call.payload().require(Tag.DATA_LENGTH).asInteger())
            .build();
    return call.ask(
        () -> request,
        (GenerateRandomBytesResponse random) ->
            KmipCall.response(Ttlv.bytes(Tag.DATA, random.getData())));
  }

  /** Writes the client's message to the node's log. */
  static CompletableFuture<Ttlv> log(KmipCall call) {
    Ttlv message = call.payload().require(Tag.LOG_MESSAGE);
    if (message.length() > MAX_LOG_BYTES
        || message.asText().chars().anyMatch(Character::isISOControl)) {
      throw ResultReason.INVALID_FIELD.because("Log Message must be one line of at most 1 KiB");
    }
    return recorded(call, List.of())
        .thenApply(response -> {
          LOG.info(
              "KMIP client {} says: {}", call.session().origin().principal(), message.asText());
          return response;
        });
  }

  /** Test cases mark their beginning and end with this. It changes nothing. */
  static CompletableFuture<Ttlv> interop(KmipCall call) {
    int function = call.payload().require(Tag.INTEROP_FUNCTION).asEnumeration();
    if (function != INTEROP_BEGIN && function != INTEROP_END) {
      throw ResultReason.FEATURE_NOT_SUPPORTED.because("Interop can only begin and end");
    }
    return recorded(call, List.of());
  }

  private static CompletableFuture<Ttlv> recorded(KmipCall call, List<Ttlv> fields) {
    return call.ask(GetCallerRequest.getDefaultInstance())
        .thenApply(caller -> Ttlv.structure(Tag.RESPONSE_PAYLOAD, fields));
  }
}
