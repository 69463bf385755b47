// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.text.Base64Form;
import io.quorumkeep.v1.GetAliasRequest;
import io.quorumkeep.v1.GetAliasResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A request whose signature is good: its parameters, and the way to the gateway.
 *
 * @param region the namespace of names that have none
 */
record KmsCall(HttpCall http, CallerIdentity who, String region, JsonValue parameters) {
  private static final Map<String, String> HEADERS =
      Map.of("Content-Type", "application/x-amz-json-1.1");
  private static final Pattern UUID_FORM =
      Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final int MAX_PAGE = 1_000;
  private static final String KEY_ID = "KeyId";

  static HttpApiResponse answer(int code, Consumer<JsonOutput> fields) {
    return new HttpApiResponse(code, HEADERS, JsonOutput.object(fields));
  }

  /** The response of an action that has nothing to tell. */
  static HttpApiResponse done(Object unused) {
    return answer(200, out -> {});
  }

  /** Says where the next page of a list begins, if there is one. */
  static void marker(JsonOutput out, String pageToken) {
    out.flag("Truncated", !pageToken.isEmpty());
    if (!pageToken.isEmpty()) {
      out.text("NextMarker", pageToken);
    }
  }

  /** Goes on in another way if the gateway refused for this reason. */
  static <T> CompletableFuture<T> recover(
      CompletableFuture<T> asked,
      ErrorCatalog reason,
      Function<ApiException, CompletableFuture<T>> instead) {
    return asked.exceptionallyCompose(
        failure ->
            CompletionExceptions.unwrap(failure) instanceof ApiException refused
                    && refused.error() == reason
                ? instead.apply(refused)
                : CompletableFuture.failedFuture(failure));
  }

  /** The constant that a parameter names. */
  static <E extends Enum<E>> E oneOf(JsonValue parameter, List<E> served) {
    String name = parameter.text();
    for (E each : served) {
      if (each.name().equals(name)) {
        return each;
      }
    }
    throw parameter.refusal("must be one of " + served);
  }

  JsonValue get(String name) {
    return parameters.get(name);
  }

  /** A number in a range; {@code usual} if it is not given. */
  int number(String name, int least, int most, int usual) {
    JsonValue value = get(name);
    long number = value.number(usual);
    if (value.isPresent() && (number < least || number > most)) {
      throw value.refusal("must be from " + least + " to " + most);
    }
    return (int) number;
  }

  /** Bytes that must be there. */
  ByteString bytes(String name) {
    ByteString bytes = get(name).base64(Base64Form.STANDARD);
    if (bytes.isEmpty()) {
      throw get(name).refusal("must have at least one byte");
    }
    return bytes;
  }

  int pageSize(int usual) {
    return number("Limit", 1, MAX_PAGE, usual);
  }

  /** The SDKs send the same id with each attempt, so a change that is tried again acts once. */
  String requestId() {
    String id = http.header("amz-sdk-invocation-id").toLowerCase(Locale.ROOT);
    return UUID_FORM.matcher(id).matches() ? id : UUID.randomUUID().toString();
  }

  /** The key that a parameter names. As at AWS, what changes a key takes no alias. */
  KmsKeyIdentifier key(String parameter) {
    KmsKeyIdentifier name = KmsKeyIdentifier.parse(get(parameter).text(), region);
    if (name.isAlias()) {
      throw AwsError.NOT_FOUND.because(parameter + " must name a key here, and not an alias");
    }
    return name;
  }

  /** Goes on with the name that the API has for the key or the alias in a parameter. */
  <T> CompletableFuture<T> withKey(String parameter, Function<String, CompletableFuture<T>> then) {
    KmsKeyIdentifier name = KmsKeyIdentifier.parse(get(parameter).text(), region);
    if (!name.isAlias()) {
      return then.apply(name.resource());
    }
    CompletableFuture<String> found =
        read(
            GetAliasRequest.newBuilder().setParent(name.parent()).setAliasId(name.id()),
            (GetAliasResponse answer) ->
                new KmsKeyIdentifier(name.namespace(), answer.getAlias().getKeyId(), false)
                    .resource());
    return recover(
            found,
            ErrorCatalog.PERMISSION_DENIED,
            denied -> {
              throw AwsError.ACCESS_DENIED.because(
                  "to use an alias, ask for a grant of read-aliases on " + name.namespace() + "/*");
            })
        .thenCompose(then);
  }

  /** As {@link #withKey}, with an empty name if the parameter is not given. */
  <T> CompletableFuture<T> withKeyIfAny(
      String parameter, Function<String, CompletableFuture<T>> then) {
    return get(parameter).isPresent() ? withKey(parameter, then) : then.apply("");
  }

  /** Asks the gateway. The reader must keep no secret of the response. */
  <A extends Message, T> CompletableFuture<T> read(Message.Builder request, Function<A, T> reader) {
    return http.ask(who, request.build(), reader);
  }

  /** AWS knows nothing of a key that was destroyed. */
  CompletableFuture<Key> readKey(String name) {
    return read(
        GetKeyRequest.newBuilder().setName(name),
        (GetKeyResponse answer) -> {
          if (answer.getKey().getState() == KeyState.KEY_STATE_DESTROYED) {
            throw AwsError.NOT_FOUND.because("the key was destroyed");
          }
          return answer.getKey();
        });
  }

  /** Fails if the deletion of the key is pending. A caller who may not read the key goes on. */
  CompletableFuture<Boolean> unlessPending(String name) {
    return recover(
        readKey(name)
            .thenApply(
                key -> {
                  requireNotPending(key);
                  return true;
                }),
        ErrorCatalog.PERMISSION_DENIED,
        denied -> CompletableFuture.completedFuture(false));
  }

  static void requireNotPending(Key key) {
    if (key.hasScheduledDestructionTime()) {
      throw AwsError.INVALID_STATE.because("the key is pending deletion; cancel that first");
    }
  }

  /** Asks the gateway, and writes the response of the action. */
  <A extends Message> CompletableFuture<HttpApiResponse> ask(
      Message.Builder request, BiConsumer<JsonOutput, A> fields) {
    return read(request, (A answer) -> answer(200, out -> fields.accept(out, answer)));
  }

  /**
   * Uses the key or the alias in {@code KeyId}. The response names the key by its ARN.
   *
   * @param request is given the name that the API has for the key
   */
  <A extends Message> CompletableFuture<HttpApiResponse> useKey(
      Function<String, Message.Builder> request,
      AwsError ifForged,
      BiConsumer<JsonOutput, A> fields) {
    return withKey(
        KEY_ID,
        key ->
            use(
                request.apply(key),
                ifForged,
                (JsonOutput out, A answer) ->
                    fields.accept(out.text(KEY_ID, KmsKeyIdentifier.of(key).arn()), answer)));
  }

  /**
   * As {@link #ask}, for the use of a key.
   *
   * @param ifForged the error for input that the key refuses
   */
  <A extends Message> CompletableFuture<HttpApiResponse> use(
      Message.Builder request, AwsError ifForged, BiConsumer<JsonOutput, A> fields) {
    return ask(request, fields)
        .exceptionallyCompose(
            failure -> {
              if (CompletionExceptions.unwrap(failure) instanceof ApiException refused) {
                if (refused.error() == ErrorCatalog.INPUT_REFUSED) {
                  throw ifForged.because(refused.status().getMessage());
                }
                if (refused.error() == ErrorCatalog.KEY_STATE_FORBIDS) {
                  throw AwsError.DISABLED.because(refused.status().getMessage());
                }
              }
              return CompletableFuture.failedFuture(failure);
            });
  }
}
