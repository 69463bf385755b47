// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.key.KeyUseRules;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpErrors;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The forms in which Vault answers: an envelope, no content, or a list of errors. */
final class VaultResponses {
  static final String INPUT_REFUSED = "INPUT_REFUSED";
  static final String KEY_NOT_FOUND = "KEY_NOT_FOUND";
  static final String KEY_EXISTS = "KEY_ALREADY_EXISTS";
  private static final String NO_ID = new RequestId(0, 0).toString();
  private static final byte[] ENVELOPE_START = ("{\"request_id\":\"" + NO_ID).getBytes(US_ASCII);

  private VaultResponses() {}

  /** Fills in the request id of an envelope. In place, because a body may hold secrets. */
  static HttpApiResponse identified(HttpApiResponse response, RequestId id) {
    byte[] body = response.body();
    int end = ENVELOPE_START.length;
    if (body.length > end && Arrays.equals(body, 0, end, ENVELOPE_START, 0, end)) {
      byte[] text = id.toString().getBytes(US_ASCII);
      System.arraycopy(text, 0, body, end - text.length, text.length);
    }
    return response;
  }

  static HttpApiResponse data(Consumer<JsonOutput> data) {
    return envelope(200, "data", data, List.of());
  }

  static HttpApiResponse transit(Consumer<JsonOutput> data) {
    return transit(200, data, List.of());
  }

  /** Vault leaves the mount type empty in a batch that failed. */
  static HttpApiResponse transit(int code, Consumer<JsonOutput> data, List<String> warnings) {
    return HttpApiResponse.json(
        code,
        JsonOutput.object(
            fields("data", data, warnings)
                .andThen(out -> out.text("mount_type", code == 200 ? "transit" : ""))));
  }

  /** Old paths below sys repeat their data beside the envelope, and some clients read it there. */
  static HttpApiResponse dataAlsoAtTop(Consumer<JsonOutput> data) {
    return dataAlsoAtTop(data, List.of());
  }

  static HttpApiResponse dataAlsoAtTop(Consumer<JsonOutput> data, List<String> warnings) {
    return HttpApiResponse.json(
        200, JsonOutput.object(fields("data", data, warnings).andThen(data)));
  }

  /**
   * The envelope of all that has content.
   *
   * @param part "data" or "auth"
   */
  static HttpApiResponse envelope(
      int code, String part, Consumer<JsonOutput> content, List<String> warnings) {
    return HttpApiResponse.json(code, JsonOutput.object(fields(part, content, warnings)));
  }

  private static Consumer<JsonOutput> fields(
      String part, Consumer<JsonOutput> content, List<String> warnings) {
    return out -> {
      out.text("request_id", NO_ID)
          .text("lease_id", "")
          .flag("renewable", false)
          .number("lease_duration", 0)
          .object(part, content)
          .nothing(part.equals("data") ? "auth" : "data")
          .nothing("wrap_info");
      if (warnings.isEmpty()) {
        out.nothing("warnings");
      } else {
        out.texts("warnings", warnings);
      }
    };
  }

  static HttpApiResponse noContent() {
    return new HttpApiResponse(204, Map.of(), new byte[0]);
  }

  /** Clients take this for "nothing there". With a message, they would take it for a failure. */
  static HttpApiResponse nothingFound() {
    return errors(404, List.of());
  }

  static HttpApiResponse error(HttpRefusal refusal) {
    HttpApiResponse response = errors(code(refusal), List.of(message(refusal)));
    Map<String, String> headers = new LinkedHashMap<>(response.headers());
    headers.putAll(refusal.headers());
    return new HttpApiResponse(response.code(), headers, response.body());
  }

  /** Vault Agent and Vault Proxy log in again only if they read both of these phrases. */
  static HttpApiResponse invalidToken(HttpRefusal refusal) {
    String why = HttpErrors.isOfProvedLogin(refusal) ? ": " + refusal.status().getMessage() : "";
    return errors(403, List.of("permission denied: invalid token" + why));
  }

  static HttpApiResponse errors(int code, List<String> messages) {
    return HttpApiResponse.json(code, JsonOutput.object(out -> out.texts("errors", messages)));
  }

  /** Vault's clients try again after 429 and 503, so these are for what another try may cure. */
  static int code(HttpRefusal refusal) {
    return switch (reason(refusal.status())) {
      case KEY_NOT_FOUND, "KEY_VERSION_NOT_FOUND", "USAGE_BUDGET_EXHAUSTED" -> 400;
      case "MESSAGE_TOO_LARGE" -> 413;
      default -> {
        int code = refusal.httpCode();
        if (code == 401) {
          yield 403;
        }
        yield code == 409 || code >= 499 ? 503 : code;
      }
    };
  }

  /** Programs look for Vault's own words. Those of a forgery are always the same. */
  static String message(HttpRefusal refusal) {
    if (code(refusal) == 403) {
      return HttpErrors.isOfProvedLogin(refusal)
          ? "permission denied: " + refusal.status().getMessage()
          : "permission denied";
    }
    return switch (reason(refusal.status())) {
      case INPUT_REFUSED -> "cipher: message authentication failed";
      case KEY_NOT_FOUND -> "encryption key not found";
      case "KEY_NOT_DELETABLE" ->
          "deletion is not allowed for this key: set deletion_allowed in its config first";
      case "KEY_NOT_EXPORTABLE" ->
          "private key material is not exportable: set exportable in the key's config first";
      case "KEY_USAGE_FORBIDS" ->
          !refusal.status().getMessage().contains(KeyUseRules.USAGE_FORBIDS.detail())
              ? refusal.status().getMessage()
              : refusal.status().getMessage()
                  + "; a key has one purpose, so use another key, such as one from \"quorumkeep key"
                  + " create --usage\"";
      case "PATH_UNKNOWN" -> "unsupported path";
      default -> refusal.status().getMessage();
    };
  }

  /** The reason for which the gateway refused; empty for every other failure. */
  static String reason(Throwable failure) {
    Throwable cause = CompletionExceptions.unwrap(failure);
    if (cause instanceof HttpRefusal refusal) {
      return reason(refusal.status());
    }
    return cause instanceof ApiException refused ? reason(refused.status()) : "";
  }

  static String reason(Status status) {
    for (Any detail : status.getDetailsList()) {
      if (detail.is(ErrorInfo.class)) {
        try {
          return detail.unpack(ErrorInfo.class).getReason();
        } catch (InvalidProtocolBufferException e) {
          throw new IllegalStateException("this node cannot parse its own error status", e);
        }
      }
    }
    return "";
  }

  /** Goes on in another way if the gateway refuses for one of these reasons. */
  static <T> CompletableFuture<T> recover(
      CompletableFuture<T> asked, Set<String> reasons, Supplier<CompletableFuture<T>> instead) {
    return asked.exceptionallyCompose(failure ->
        reasons.contains(reason(failure))
            ? instead.get()
            : CompletableFuture.failedFuture(failure));
  }
}
