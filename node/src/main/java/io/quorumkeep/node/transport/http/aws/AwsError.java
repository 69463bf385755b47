// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpErrors;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The errors of AWS KMS. Clients branch on the type, and try again after a code above 400. */
enum AwsError {
  MISSING_AUTHENTICATION_TOKEN("MissingAuthenticationTokenException"),
  INCOMPLETE_SIGNATURE("IncompleteSignatureException"),
  INVALID_SIGNATURE("InvalidSignatureException"),
  UNRECOGNIZED_CLIENT("UnrecognizedClientException"),
  ACCESS_DENIED("AccessDeniedException"),
  UNKNOWN_OPERATION("UnknownOperationException"),
  UNSUPPORTED_OPERATION("UnsupportedOperationException"),
  VALIDATION("ValidationException"),
  NOT_FOUND("NotFoundException"),
  ALREADY_EXISTS("AlreadyExistsException"),
  INVALID_ALIAS_NAME("InvalidAliasNameException"),
  INVALID_MARKER("InvalidMarkerException"),
  INVALID_ARN("InvalidArnException"),
  INVALID_GRANT_TOKEN("InvalidGrantTokenException"),
  MALFORMED_POLICY("MalformedPolicyDocumentException"),
  LIMIT_EXCEEDED("LimitExceededException"),
  TAG("TagException"),
  DISABLED("DisabledException"),
  INVALID_STATE("KMSInvalidStateException"),
  INVALID_KEY_USAGE("InvalidKeyUsageException"),
  INVALID_CIPHERTEXT("InvalidCiphertextException"),
  INCORRECT_KEY("IncorrectKeyException"),
  INCORRECT_KEY_MATERIAL("IncorrectKeyMaterialException"),
  INVALID_IMPORT_TOKEN("InvalidImportTokenException"),
  EXPIRED_IMPORT_TOKEN("ExpiredImportTokenException"),
  SIGNATURE_NOT_VALID("KMSInvalidSignatureException"),
  MAC_NOT_VALID("KMSInvalidMacException"),
  TOO_LARGE("RequestEntityTooLargeException", 413),
  THROTTLING("ThrottlingException", 429),
  INTERNAL("KMSInternalException", 500),
  UNAVAILABLE("ServiceUnavailableException", 503);

  private static final Map<String, AwsError> BY_TYPE =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(each -> each.type, each -> each));

  /** An unknown id, a wrong secret and a revoked credential all get these words. */
  private static final String NOT_RECOGNIZED =
      "the access key ID or the signature is not valid; check the credential";

  private static final int MAX_SHOWN = 300;

  private final String type;
  private final int code;

  AwsError(String type) {
    this(type, 400);
  }

  AwsError(String type, int code) {
    this.type = type;
    this.code = code;
  }

  HttpRefusal because(String message) {
    Code kind = code == 400 ? Code.INVALID_ARGUMENT : Code.UNAVAILABLE;
    return new HttpRefusal(code, HttpRefusal.status(kind, type, message, Map.of()));
  }

  /**
   * A parameter breaks a constraint of AWS's API model, in the words of AWS.
   *
   * @param value empty if it may be a secret
   */
  static HttpRefusal violation(String parameter, String value, String must) {
    String member = Character.toLowerCase(parameter.charAt(0)) + parameter.substring(1);
    return VALIDATION.because(
        ("1 validation error detected: Value" + (value.isEmpty() ? "" : " '" + shown(value) + "'"))
            + (" at '" + member + "' failed to satisfy constraint: Member must " + must));
  }

  /** The beginning of a caller's text, for a message. */
  static String shown(String text) {
    return text.substring(
        0, text.offsetByCodePoints(0, Math.min(MAX_SHOWN, text.codePointCount(0, text.length()))));
  }

  /** Answers a refusal of this protocol adapter, of the plane or of the gateway. */
  static HttpApiResponse answer(HttpRefusal refusal) {
    AwsError error = of(refusal);
    return KmsCall.answer(
        error.code, out -> out.text("__type", error.type).text("message", error.message(refusal)));
  }

  String type() {
    return type;
  }

  int code() {
    return code;
  }

  String message(HttpRefusal refusal) {
    return this == UNRECOGNIZED_CLIENT && !HttpErrors.isOfProvedLogin(refusal)
        ? NOT_RECOGNIZED
        : refusal.status().getMessage();
  }

  static AwsError of(HttpRefusal refusal) {
    String reason = info(refusal.status()).getReason();
    return switch (reason) {
      case "INVALID_NAME" -> NOT_FOUND;
      case "INVALID_PAGE_TOKEN" -> INVALID_MARKER;
      case "KEY_USAGE_FORBIDS" -> INVALID_KEY_USAGE;
      case "USAGE_BUDGET_EXHAUSTED" -> INVALID_STATE;
      case "ALGORITHM_FORBIDDEN", "STRENGTH_TOO_LOW", "FEATURE_NOT_ENABLED" ->
          UNSUPPORTED_OPERATION;
      case "TOO_MANY_ALIASES", "TOO_MANY_GRANTS", "TOO_MANY_KEYS", "TOO_MANY_VERSIONS" ->
          LIMIT_EXCEEDED;
      case "MESSAGE_TOO_LARGE" -> TOO_LARGE;
      case "REQUEST_ID_REUSED" -> VALIDATION;
      default -> BY_TYPE.getOrDefault(reason, ofCode(refusal));
    };
  }

  private static AwsError ofCode(HttpRefusal refusal) {
    return switch (refusal.httpCode()) {
      case 401 -> UNRECOGNIZED_CLIENT;
      case 403 -> ACCESS_DENIED;
      case 404 -> NOT_FOUND;
      case 409 -> refusal.status().getCode() == Code.ABORTED_VALUE ? THROTTLING : ALREADY_EXISTS;
      case 413, 414, 431 -> TOO_LARGE;
      case 429 -> THROTTLING;
      case 500 -> INTERNAL;
      case 408, 503, 504 -> UNAVAILABLE;
      default ->
          refusal.status().getCode() == Code.FAILED_PRECONDITION_VALUE ? INVALID_STATE : VALIDATION;
    };
  }

  static ErrorInfo info(Status status) {
    try {
      return status.getDetails(0).unpack(ErrorInfo.class);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the first detail of an error is its reason", e);
    }
  }
}
