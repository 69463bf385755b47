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
import io.quorumkeep.node.domain.key.KeyUseRules;
import io.quorumkeep.node.runtime.config.NodeConfig;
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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A request whose signature is good: its parameters, and the way to the gateway.
 *
 * @param account that ARNs name
 * @param region the namespace of names that have none
 */
record KmsCall(
    HttpCall http, CallerIdentity who, String account, String region, JsonValue parameters) {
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
    return asked.exceptionallyCompose(failure ->
        CompletionExceptions.unwrap(failure) instanceof ApiException refused
                && refused.error() == reason
            ? instead.apply(refused)
            : CompletableFuture.failedFuture(failure));
  }

  /** Replaces a refusal of the gateway. */
  static <T> CompletableFuture<T> translate(
      CompletableFuture<T> asked, Function<ApiException, RuntimeException> instead) {
    return asked.exceptionallyCompose(failure ->
        CompletableFuture.failedFuture(
            CompletionExceptions.unwrap(failure) instanceof ApiException refused
                ? instead.apply(refused)
                : failure));
  }

  static boolean isUuid(String text) {
    return UUID_FORM.matcher(text).matches();
  }

  /** The constant that a parameter names. */
  <E extends Enum<E>> E oneOf(String parameter, List<E> served) {
    String name = get(parameter).text();
    for (E each : served) {
      if (each.name().equals(name)) {
        return each;
      }
    }
    throw AwsError.violation(parameter, name, "satisfy enum value set: " + served);
  }

  JsonValue get(String name) {
    return parameters.get(name);
  }

  /** A number in a range; {@code usual} if it is not given. */
  int number(String name, int least, int most, int usual) {
    JsonValue value = get(name);
    long number = value.number(usual);
    if (value.isPresent() && (number < least || number > most)) {
      throw AwsError.violation(
          name,
          Long.toString(number),
          number < least
              ? "have value greater than or equal to " + least
              : "have value less than or equal to " + most);
    }
    return (int) number;
  }

  /** Bytes that must be there. */
  ByteString bytes(String name) {
    ByteString bytes = get(name).base64(Base64Form.STANDARD);
    if (bytes.isEmpty()) {
      throw AwsError.violation(name, "", "have length greater than or equal to 1");
    }
    return bytes;
  }

  int pageSize(int usual) {
    return number("Limit", 1, MAX_PAGE, usual);
  }

  String requestId() {
    return http.requestId().toString();
  }

  /** ARNs that were stored before an account ID was configured stay valid. */
  boolean isOwnAccount(String id) {
    return id.equals(account) || id.equals(NodeConfig.Http.DEFAULT_AWS_ACCOUNT_ID);
  }

  /** The key of a name in a response of the gateway, which may be that of a version. */
  KmsKeyIdentifier identify(String resource) {
    String[] parts = resource.split("/", -1);
    return new KmsKeyIdentifier(account, parts[1], parts[3], false);
  }

  String arn(String resource) {
    return identify(resource).arn();
  }

  /** Says in the words of AWS if the key or alias does not exist. */
  static <T> CompletableFuture<T> orNotFound(CompletableFuture<T> asked, KmsKeyIdentifier name) {
    return recover(
        asked,
        name.isAlias() ? ErrorCatalog.ALIAS_NOT_FOUND : ErrorCatalog.KEY_NOT_FOUND,
        none -> CompletableFuture.failedFuture(name.notFound()));
  }

  /** The key that a parameter names. As at AWS, what changes a key takes no alias. */
  KmsKeyIdentifier key(String parameter) {
    KmsKeyIdentifier name = KmsKeyIdentifier.parse(get(parameter).text(), this);
    if (name.isAlias()) {
      throw AwsError.NOT_FOUND.because("Invalid keyId " + name.in(region));
    }
    return name;
  }

  /** Goes on with the name that the API has for the key or the alias in a parameter. */
  <T> CompletableFuture<T> withKey(String parameter, Function<String, CompletableFuture<T>> then) {
    KmsKeyIdentifier name = KmsKeyIdentifier.parse(get(parameter).text(), this);
    if (!name.isAlias()) {
      return then.apply(name.resource());
    }
    CompletableFuture<String> found =
        read(
            GetAliasRequest.newBuilder().setParent(name.parent()).setAliasId(name.id()),
            (GetAliasResponse answer) -> name.key(answer.getAlias().getKeyId()).resource());
    return recover(
            orNotFound(found, name),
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
  CompletableFuture<GetKeyResponse> getKey(String name) {
    return orNotFound(
        read(
            GetKeyRequest.newBuilder().setName(name),
            (GetKeyResponse answer) -> {
              if (answer.getKey().getState() == KeyState.KEY_STATE_DESTROYED) {
                throw identify(name).notFound();
              }
              return answer;
            }),
        identify(name));
  }

  CompletableFuture<Key> readKey(String name) {
    return getKey(name).thenApply(GetKeyResponse::getKey);
  }

  /**
   * Fails if the deletion of the key is pending, or {@code check} throws. A caller who may not read
   * the key goes on.
   */
  CompletableFuture<Boolean> unlessPending(String name, Consumer<Key> check) {
    return recover(
        readKey(name)
            .thenApply(key -> {
              requireNotPending(key);
              check.accept(key);
              return true;
            }),
        ErrorCatalog.PERMISSION_DENIED,
        denied -> CompletableFuture.completedFuture(false));
  }

  void requireNotPending(Key key) {
    if (key.hasScheduledDestructionTime()) {
      throw AwsError.INVALID_STATE.because(arn(key.getName()) + " is pending deletion.");
    }
  }

  void requireMaterial(Key key) {
    if (ImportActions.isPendingImport(key)) {
      throw AwsError.INVALID_STATE.because(arn(key.getName()) + " is pending import.");
    }
  }

  void requireEnabled(Key key) {
    requireNotPending(key);
    requireMaterial(key);
    if (key.getState() != KeyState.KEY_STATE_ACTIVE) {
      throw AwsError.DISABLED.because(arn(key.getName()) + " is disabled.");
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
                key,
                request.apply(key),
                ifForged,
                (JsonOutput out, A answer) -> fields.accept(out.text(KEY_ID, arn(key)), answer)));
  }

  /**
   * As {@link #ask}, for the use of a key.
   *
   * @param key empty if it is not known which key an error is about
   * @param ifForged the error for input that the key refuses
   */
  <A extends Message> CompletableFuture<HttpApiResponse> use(
      String key, Message.Builder request, AwsError ifForged, BiConsumer<JsonOutput, A> fields) {
    return translate(ask(request, fields), refused -> inAwsTerms(refused, key, ifForged));
  }

  private RuntimeException inAwsTerms(ApiException refused, String key, AwsError ifForged) {
    String message = refused.status().getMessage();
    boolean isKnown = !key.isEmpty();
    return switch (refused.error()) {
      case INPUT_REFUSED ->
          AwsError.info(refused.status()).getMetadataOrDefault("input", "").equals("OTHER_KEY")
              ? AwsError.INCORRECT_KEY.because(
                  "The key ID in the request does not identify the key that encrypted the"
                      + " ciphertext.")
              : ifForged.because(message);
      case KEY_STATE_FORBIDS ->
          message.contains(KeyUseRules.NOT_IMPORTED.detail())
              ? AwsError.INVALID_STATE.because(
                  (isKnown ? arn(key) : "the key") + " is pending import.")
              : AwsError.DISABLED.because(
                  isKnown && message.contains("SUSPENDED") ? arn(key) + " is disabled." : message);
      case DESTRUCTION_SCHEDULED ->
          isKnown ? AwsError.INVALID_STATE.because(arn(key) + " is pending deletion.") : refused;
      case KEY_NOT_FOUND -> isKnown ? identify(key).notFound() : refused;
      default -> refused;
    };
  }
}
