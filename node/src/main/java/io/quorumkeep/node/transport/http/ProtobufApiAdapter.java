// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.Route;
import io.quorumkeep.http.Routes;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * All unary methods of the API as binary messages, at {@code /rpc/SERVICE/METHOD}. The Java client
 * uses it when it has a token instead of a certificate.
 */
public final class ProtobufApiAdapter implements ProtocolAdapter {
  private static final String PREFIX = "/rpc/";
  private static final String MEDIA_TYPE = "application/x-protobuf";
  private static final Map<String, String> HEADERS =
      Map.of("Content-Type", MEDIA_TYPE, "X-Content-Type-Options", "nosniff");

  private final Map<String, Message> requestTypes = new HashMap<>();
  private final Authenticator authentication;

  public ProtobufApiAdapter(Authenticator authentication) {
    this.authentication = authentication;
    for (Route route : new Routes().all()) {
      var requests = (PrototypeMarshaller<Message>) route.method().getRequestMarshaller();
      requestTypes.put(
          PREFIX + route.method().getFullMethodName(),
          Objects.requireNonNull(requests.getMessagePrototype()));
    }
  }

  @Override
  public String name() {
    return "protobuf";
  }

  @Override
  public boolean takes(HttpCall call) {
    return call.rawPath().startsWith(PREFIX);
  }

  @Override
  public CompletableFuture<HttpApiResponse> answer(HttpCall call) {
    Message type = requestTypes.get(call.rawPath());
    if (type == null) {
      throw HttpRefusal.unknownPath();
    }
    if (!call.verb().equals("POST")) {
      throw HttpRefusal.wrongVerb("POST");
    }
    // No web page can send this type unless the node agrees first.
    if (!call.header("Content-Type").equalsIgnoreCase(MEDIA_TYPE) || !call.rawQuery().isEmpty()) {
      throw HttpRefusal.invalid("", "send \"Content-Type: " + MEDIA_TYPE + "\", and no query");
    }
    return JsonApiAdapter.identity(call, authentication)
        .thenCompose(who ->
            call.ask(
                who,
                parse(type, call.body()),
                (Message response) -> new HttpApiResponse(200, HEADERS, response.toByteArray())));
  }

  @Override
  public HttpApiResponse refusal(HttpRefusal refusal) {
    return JsonApiAdapter.refusal(refusal, HEADERS, refusal.status().toByteArray());
  }

  /**
   * The message shares one array, so that overwriting its secret fields leaves no copy. That is not
   * the body, which is overwritten at a timeout even if the request is still being processed.
   */
  private static Message parse(Message type, byte[] body) {
    byte[] bytes = body.clone();
    CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
    input.enableAliasing(true);
    try {
      return type.getParserForType().parseFrom(input, ExtensionRegistryLite.getEmptyRegistry());
    } catch (InvalidProtocolBufferException e) {
      Arrays.fill(bytes, (byte) 0);
      throw RequestRejectedException.of(ErrorCatalog.MALFORMED_MESSAGE);
    }
  }
}
