// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Label;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.ResourceId;
import io.quorumkeep.node.domain.find.KeyFilter;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.lease.Lease;
import io.quorumkeep.node.domain.policy.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads fields of requests. Each method throws {@link RequestRejectedException}, naming the field,
 * if it is not as it must be; what it returns can go into the log.
 *
 * <p><b>These checks are part of the log.</b> The node that takes a request does them, and so does
 * every node that applies it, today or when it reads its log again. So whoever changes a limit here
 * changes how entries are evaluated that are there already, and needs a new feature level (see
 * {@link FeatureGate}). {@code JudgedRequestsTest} refuses the change without one. What only the
 * node at the edge does is elsewhere, such as the size of a page in {@link PageRequest}.
 */
public final class RequestFieldParser {
  private static final String NAMESPACES = "namespaces/";
  private static final String GRANTS = "grants/";
  private static final String PROPOSALS = "proposals/";
  private static final long MAX_DURATION_SECONDS = 315_576_000_000L;
  private static final long MAX_TIMESTAMP_SECONDS = 253_402_300_799L;
  private static final int NANOS_IN_SECOND = 1_000_000_000;

  private RequestFieldParser() {}

  public static KeyName keyName(String text) {
    try {
      return KeyName.parse(text);
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_NAME, "name", e);
    }
  }

  public static KeyVersionName keyVersionName(String text) {
    return keyVersionName("name", text);
  }

  static KeyVersionName keyVersionName(String field, String text) {
    try {
      return KeyVersionName.parse(text);
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_NAME, field, e);
    }
  }

  /** The namespace in a {@code parent} field. */
  static String namespace(String parent) {
    if (!parent.startsWith(NAMESPACES)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME,
          "parent",
          "a parent must have the form namespaces/{namespace}");
    }
    return name("parent", () -> ResourceId.checkNamespace(parent.substring(NAMESPACES.length())));
  }

  /** The id in the name of a grant. */
  static String grantName(String name) {
    if (!name.startsWith(GRANTS)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME, "name", "a grant name must have the form grants/{grant}");
    }
    return resourceId("name", name.substring(GRANTS.length()), "a grant");
  }

  /** The id in a role's name. */
  static String roleName(String field, String name) {
    if (!name.startsWith(Role.PREFIX)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME, field, "a role name must have the form roles/{role}");
    }
    return resourceId(field, name.substring(Role.PREFIX.length()), "a role");
  }

  /** A {@code managed_by} field, which may be empty. */
  static String managedBy(String text) {
    return text.isEmpty() ? "" : resourceId("managed_by", text, "managed_by");
  }

  /** The namespace in a {@code name} field. */
  static String namespaceName(String name) {
    if (!name.startsWith(NAMESPACES)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME,
          "name",
          "a namespace name must have the form namespaces/{namespace}");
    }
    return name("name", () -> ResourceId.checkNamespace(name.substring(NAMESPACES.length())));
  }

  /** The id in the name of a proposal. */
  static String proposalName(String field, String name) {
    if (!name.startsWith(PROPOSALS)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME,
          field,
          "a proposal name must have the form proposals/{proposal}");
    }
    return resourceId(field, name.substring(PROPOSALS.length()), "a proposal");
  }

  /** The id in a field that names a proposal, or an empty string if it is empty. */
  static String optionalProposal(String name) {
    return name.isEmpty() ? "" : proposalName("proposal", name);
  }

  static Principal principal(String field, String text) {
    try {
      return new Principal(text);
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_NAME, field, e);
    }
  }

  /** A filter of the keys of a namespace. */
  static KeyFilter filter(String text, String namespace) {
    try {
      return KeyFilter.parse(text, namespace);
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, "filter", e);
    }
  }

  /** Whether a list is asked for backwards. */
  static boolean isDescending(String orderBy) {
    return switch (orderBy.strip()) {
      case "", "name", "name asc" -> false;
      case "name desc" -> true;
      default ->
          throw RequestRejectedException.ofField(
              ErrorCatalog.INVALID_ARGUMENT,
              "order_by",
              "keys are sorted by name: order_by must be \"name\" or \"name desc\"");
    };
  }

  static String resourceId(String field, String id, String what) {
    return name(field, () -> ResourceId.check(id, what));
  }

  /** A {@code key_id} field. */
  static String keyId(String id) {
    return name("key_id", () -> ResourceId.checkKey(id, "a key"));
  }

  private static String name(String field, Supplier<String> checked) {
    try {
      return checked.get();
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_NAME, field, e);
    }
  }

  /** Labels in the order of their names. */
  static List<Label> labels(Map<String, String> labels) {
    if (labels.size() > Label.MAX_COUNT) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "labels",
          "a key may have at most " + Label.MAX_COUNT + " labels");
    }
    List<Label> sorted = new ArrayList<>(labels.size());
    new TreeMap<>(labels)
        .forEach((name, value) -> {
          try {
            sorted.add(new Label(name, value));
          } catch (IllegalArgumentException e) {
            throw RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, "labels", e);
          }
        });
    return sorted;
  }

  /**
   * Both usage periods.
   *
   * @param originator null if absent
   * @param recipient null if absent
   */
  static UsagePeriods usagePeriods(@Nullable Duration originator, @Nullable Duration recipient) {
    java.time.Duration protect =
        originator == null ? null : duration("originator_usage_period", originator);
    java.time.Duration process =
        recipient == null ? null : duration("recipient_usage_period", recipient);
    try {
      return new UsagePeriods(protect, process);
    } catch (IllegalArgumentException e) {
      String field = recipient == null ? "originator_usage_period" : "recipient_usage_period";
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, field, e);
    }
  }

  /** A duration, to the millisecond. */
  static java.time.Duration duration(String field, Duration duration) {
    long seconds = duration.getSeconds();
    int nanos = duration.getNanos();
    boolean sameSign = seconds == 0 || nanos == 0 || (seconds > 0) == (nanos > 0);
    if (Math.abs(nanos) >= NANOS_IN_SECOND
        || seconds > MAX_DURATION_SECONDS
        || seconds < -MAX_DURATION_SECONDS
        || !sameSign) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, field, "not a valid google.protobuf.Duration");
    }
    // The log counts in milliseconds; what is finer would be lost on the way.
    return java.time.Duration.ofMillis(java.time.Duration.ofSeconds(seconds, nanos).toMillis());
  }

  /** The duration of a lease. */
  public static java.time.Duration lease(String field, Duration duration) {
    java.time.Duration lease = duration(field, duration);
    try {
      Lease.checkDuration(lease);
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, field, e);
    }
    return lease;
  }

  /** Text for people: of bounded length, and without control characters. */
  static String text(String field, String text, int maxLength) {
    if (text.length() > maxLength || text.chars().anyMatch(Character::isISOControl)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          field,
          field + " may have at most " + maxLength + " characters, and no control characters");
    }
    return text;
  }

  /** The description of a key, which may have several lines. */
  static String description(String text) {
    if (text.codePointCount(0, text.length()) > KeyAttributes.MAX_DESCRIPTION_LENGTH
        || text.chars().anyMatch(c -> Character.isISOControl(c) && "\t\n\r".indexOf(c) < 0)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "description",
          "description may have at most "
              + KeyAttributes.MAX_DESCRIPTION_LENGTH
              + " characters, and no control characters but tabs and line breaks");
    }
    return text;
  }

  /** Why something is asked for, in the words of the caller; may be empty. */
  static String reason(String text) {
    return text("reason", text, KeyCommand.MAX_REASON_LENGTH);
  }

  /** The name of a version, and not of a key. */
  static KeyVersionName version(String name) {
    KeyVersionName version = keyVersionName(name);
    if (version.version() == 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME, "name", "expected a version: {key name}/versions/{n}");
    }
    return version;
  }

  /** What must have been settled before the request was read. */
  static <T> T settled(@Nullable T value) {
    if (value == null) {
      throw RequestRejectedException.of(
          ErrorCatalog.INVALID_ARGUMENT, "the node settled nothing for this");
    }
    return value;
  }

  /** Makes a value of fields, and names the field that is to blame if they do not fit. */
  public static <T> T value(String field, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, field, e);
    }
  }

  /** A moment after 1970, to the millisecond. */
  static Instant timestamp(String field, Timestamp timestamp) {
    long seconds = timestamp.getSeconds();
    int nanos = timestamp.getNanos();
    if (nanos < 0 || nanos >= NANOS_IN_SECOND || seconds < 1 || seconds > MAX_TIMESTAMP_SECONDS) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, field, "a time must be between the years 1970 and 9999");
    }
    return Instant.ofEpochMilli(Instant.ofEpochSecond(seconds, nanos).toEpochMilli());
  }

  /** A number that is not negative. */
  static int pageSize(int asked) {
    if (asked < 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "page_size", "a page size must not be negative");
    }
    return asked;
  }

  /** A field holds the number of an enum that must be given. */
  static RequestRejectedException unset(String field) {
    return RequestRejectedException.ofField(
        ErrorCatalog.INVALID_ARGUMENT, field, field + " is required");
  }

  /** A field holds the number of an enum that this server does not know. */
  static RequestRejectedException unknownEnum(String field, int number) {
    return RequestRejectedException.ofField(
        ErrorCatalog.UNKNOWN_ENUM_VALUE,
        field,
        field + " does not accept the value " + number + " here");
  }
}
