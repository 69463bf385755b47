// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.state.query.StateQueries;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A request was rejected, for a reason that is reported to the caller. It has no stack trace,
 * because it is a value.
 */
public final class RequestRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCatalog error;
  private final String description;
  private final @Nullable String field;
  private final transient SortedMap<String, String> metadata = new TreeMap<>();

  private RequestRejectedException(ErrorCatalog error, String description, @Nullable String field) {
    super(error.name(), null, false, false);
    this.error = error;
    this.description = description;
    this.field = field;
  }

  /** In the words of the catalog. */
  public static RequestRejectedException of(ErrorCatalog error) {
    return of(error, error.meaning());
  }

  public static RequestRejectedException of(ErrorCatalog error, String description) {
    return new RequestRejectedException(error, description, null);
  }

  public static RequestRejectedException of(Rejection rejection) {
    ErrorCatalog error = ErrorCatalog.of(rejection.reason());
    // A refusal that is repeated has lost its words: they are not part of the replicated state.
    RequestRejectedException refused =
        of(error, rejection.detail().isEmpty() ? error.meaning() : rejection.detail());
    if (rejection.reason() == RejectionReason.SEALED) {
      return refused.with("sealed_by", "command");
    }
    Permission missing = rejection.missing();
    return missing == null ? refused : refused.with("permission", missing.name());
  }

  /** The value of a response, which is thrown as a refusal if it has none. */
  static <T> T valueOf(StateQueries.Answer<T> answer) {
    Rejection rejection = answer.rejection();
    if (rejection != null) {
      throw of(rejection);
    }
    return Objects.requireNonNull(answer.value());
  }

  /** A field is wrong. */
  public static RequestRejectedException ofField(
      ErrorCatalog error, String field, String description) {
    return new RequestRejectedException(error, description, field);
  }

  /** A value type refused what a field says. */
  public static RequestRejectedException ofField(
      ErrorCatalog error, String field, RuntimeException cause) {
    return ofField(error, field, String.valueOf(cause.getMessage()));
  }

  /** Adds what a program may want to know, and would otherwise look for in the description. */
  public RequestRejectedException with(String name, String value) {
    metadata.put(name, value);
    return this;
  }

  /** Says that the request may have taken effect all the same. */
  public RequestRejectedException withUnknownOutcome() {
    return with("outcome", "UNKNOWN");
  }

  public ErrorCatalog error() {
    return error;
  }

  /** For people. */
  public String description() {
    return description;
  }

  public @Nullable String field() {
    return field;
  }

  /** For programs, beside the reason. */
  public SortedMap<String, String> metadata() {
    return Collections.unmodifiableSortedMap(metadata);
  }
}
