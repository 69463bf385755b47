// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.Timestamp;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.FindVersionsRequest;
import io.quorumkeep.v1.FindVersionsResponse;
import io.quorumkeep.v1.FoundVersion;
import io.quorumkeep.v1.GetKeyResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Locate. The index finds the versions with the stored attributes, and the derived ones are
 * compared here. A search that cannot finish fails: told of no match, a client creates a new key.
 */
final class LocateOperation {
  private static final int MAX_RESULTS = 10_000;
  private static final int MAX_CRITERIA = 64;
  private static final int MAX_LOOKUPS = 16;
  private static final int FIRST_PAGE = 16;
  private static final int LATER_PAGES = 500;
  private static final int ONLINE_STORAGE = 1;
  private static final int ARCHIVAL_STORAGE = 2;
  private static final int GROUP_MEMBER_FRESH = 1;

  private final KmipCall call;
  private final List<KmipAttribute> criteria;
  private final long offset;
  private final int wanted;
  private final List<ObjectId> found = new ArrayList<>();
  private long matches;
  private boolean isComplete;

  /** Whether it went by an identifier, or by a Name that the cluster found. */
  private boolean needsConfirmation;

  private LocateOperation(KmipCall call, List<KmipAttribute> criteria, int offset, int wanted) {
    this.call = call;
    this.criteria = criteria;
    this.offset = offset;
    this.wanted = wanted;
  }

  static CompletableFuture<Ttlv> locate(KmipCall call) {
    Ttlv payload = call.payload();
    int offset = payload.read(Tag.OFFSET_ITEMS, Ttlv::asInteger, 0);
    int maximum = payload.read(Tag.MAXIMUM_ITEMS, Ttlv::asInteger, 0);
    int storage = payload.read(Tag.STORAGE_STATUS_MASK, Ttlv::asInteger, ONLINE_STORAGE);
    int member = payload.read(Tag.OBJECT_GROUP_MEMBER, Ttlv::asEnumeration, 0);
    if (offset < 0 || maximum < 0) {
      throw ResultReason.INVALID_FIELD.because(
          "Offset Items and Maximum Items must not be negative");
    }
    if (storage != 0 && (storage & ~ARCHIVAL_STORAGE) != ONLINE_STORAGE) {
      throw ResultReason.FEATURE_NOT_SUPPORTED.because("only online objects can be located");
    }
    List<KmipAttribute> criteria = criteria(call);
    if (member == GROUP_MEMBER_FRESH) {
      criteria.add(KmipAttribute.of(Ttlv.bool(Tag.FRESH, true)));
    } else if (member != 0) {
      // The default member of a group is its newest.
      maximum = 1;
    }
    boolean pages = maximum > 0 || offset > 0;
    int wanted = maximum == 0 || maximum > MAX_RESULTS ? MAX_RESULTS + 1 : maximum;
    LocateOperation search = new LocateOperation(call, criteria, offset, wanted);
    return search
        .run()
        .thenCompose(LocateOperation::confirmAbsence)
        .thenApply(done -> search.response(pages));
  }

  /**
   * The cluster refuses a search that a restore may have cut short. It cannot know of a result that
   * became empty here, so it is asked once more, for everything.
   */
  private CompletableFuture<?> confirmAbsence() {
    return found.isEmpty() && needsConfirmation
        ? call.ask(FindVersionsRequest.newBuilder().setParent(call.parent()).setPageSize(1).build())
        : CompletableFuture.completedFuture(null);
  }

  /** The newest object with some attributes. */
  static CompletableFuture<ObjectId> first(KmipCall call, List<KmipAttribute> criteria) {
    LocateOperation search = new LocateOperation(call, criteria, 0, 1);
    return search
        .run()
        .thenApply(done ->
            search.found.stream()
                .findFirst()
                .orElseThrow(
                    () -> ResultReason.OBJECT_NOT_FOUND.because("no template has this Name")));
  }

  /** Some clients put them into a Template-Attribute, as for Create. */
  private static List<KmipAttribute> criteria(KmipCall call) {
    Ttlv payload = call.payload();
    List<Ttlv> items = new ArrayList<>(payload.all(Tag.ATTRIBUTE));
    items.addAll(payload.read(Tag.ATTRIBUTES, Ttlv::items, List.of()));
    items.addAll(payload.read(Tag.TEMPLATE_ATTRIBUTE, Ttlv::items, List.of()));
    if (items.size() > MAX_CRITERIA) {
      throw ResultReason.SERVER_LIMIT_EXCEEDED.because("Locate may have at most 64 attributes");
    }
    return new ArrayList<>(items.stream().map(call.codec()::read).toList());
  }

  private Ttlv response(boolean pages) {
    if (found.size() > MAX_RESULTS) {
      throw ResultReason.RESPONSE_TOO_LARGE.because(
          "more than 10,000 objects match; use Maximum Items and Offset Items, or more attributes");
    }
    call.leave(found.size() == 1 ? found.get(0) : null);
    List<Ttlv> fields = new ArrayList<>();
    if (pages && isComplete && call.version().isAtLeast(ProtocolVersion.V1_3)) {
      fields.add(Ttlv.integer(Tag.LOCATED_ITEMS, (int) matches));
    }
    found.forEach(id -> fields.add(id.encode()));
    return Ttlv.structure(Tag.RESPONSE_PAYLOAD, fields);
  }

  private CompletableFuture<LocateOperation> run() {
    Ttlv id = KmipAttribute.valueOf(criteria, StandardAttribute.UNIQUE_IDENTIFIER);
    if (id != null) {
      return byIdentifier(id.asText());
    }
    List<Attribute> lookups =
        criteria.stream()
            .filter(LocateOperation::isOnlyStored)
            .sorted(Comparator.comparing(criterion -> !criterion.is(StandardAttribute.NAME)))
            .map(criterion -> criterion.stored(false))
            .distinct()
            .limit(MAX_LOOKUPS)
            .toList();
    return page(
        FindVersionsRequest.newBuilder()
            .setParent(call.parent())
            .addAllAttributes(lookups)
            .setPageSize((int) Math.min(LATER_PAGES, offset + wanted + FIRST_PAGE))
            .build());
  }

  private CompletableFuture<LocateOperation> byIdentifier(String text) {
    return CompletableFuture.completedFuture(text)
        .thenCompose(id -> call.describe(ObjectId.parse(call.session().namespace(), id)))
        .handle((object, failure) -> {
          if (failure == null) {
            consider(object);
          } else if (KmipErrors.of(failure).reason() != ResultReason.OBJECT_NOT_FOUND) {
            throw new CompletionException(CompletionExceptions.unwrap(failure));
          }
          needsConfirmation = true;
          isComplete = true;
          return this;
        });
  }

  /** Whether an object can match only by having exactly this among its stored attributes. */
  private static boolean isOnlyStored(KmipAttribute criterion) {
    StandardAttribute standard = criterion.standard();
    if (standard == null) {
      return true;
    }
    return switch (standard) {
      case NAME -> criterion.value().find(Tag.NAME_VALUE) != null;
      case ALTERNATIVE_NAME, APPLICATION_SPECIFIC_INFORMATION ->
          criterion.value().items().size() == 2;
      case OBJECT_GROUP, CONTACT_INFORMATION, DESCRIPTION, COMMENT, CERTIFICATE_SUBJECT_CN -> true;
      default -> false;
    };
  }

  private CompletableFuture<LocateOperation> page(FindVersionsRequest request) {
    return call.<FindVersionsResponse>ask(request)
        .thenCompose(page -> {
          page.getVersionsList().forEach(version -> consider(version, page.getReadTime()));
          needsConfirmation |=
              page.getVersionsCount() > 0
                  && criteria.stream().anyMatch(each -> each.is(StandardAttribute.NAME));
          isComplete = page.getNextPageToken().isEmpty();
          if (isComplete && request.getAttributesCount() == 0 && !request.getWithoutAttributes()) {
            return amongOtherKeys(request);
          }
          if (isComplete || found.size() == wanted) {
            return CompletableFuture.completedFuture(this);
          }
          if (!call.hasTimeLeft()) {
            throw ResultReason.SERVER_LIMIT_EXCEEDED.because(
                "the search timed out; add a Name, an Object Group or a custom attribute");
          }
          return page(
              request.toBuilder()
                  .setPageSize(LATER_PAGES)
                  .setPageToken(page.getNextPageToken())
                  .build());
        });
  }

  /** The keys of other APIs have derived attributes too. Below level 17 no search finds them. */
  private CompletableFuture<LocateOperation> amongOtherKeys(FindVersionsRequest request) {
    return page(request.toBuilder().setWithoutAttributes(true).clearPageToken().build())
        .exceptionallyCompose(failure ->
            CompletionExceptions.unwrap(failure) instanceof ApiException refused
                    && refused.error() == ErrorCatalog.FEATURE_NOT_ENABLED
                ? CompletableFuture.completedFuture(this)
                : CompletableFuture.failedFuture(failure));
  }

  private void consider(FoundVersion version, Timestamp readTime) {
    GetKeyResponse both =
        GetKeyResponse.newBuilder()
            .setKey(version.getKey())
            .setVersion(version.getVersion())
            .setReadTime(readTime)
            .build();
    ObjectId own = ObjectId.ofVersion(version.getVersion().getName());
    for (ObjectId id : List.of(own, own.otherHalf())) {
      if (ManagedObject.exists(id, version.getKey())) {
        consider(new ManagedObject(id, both));
      }
    }
  }

  private void consider(ManagedObject object) {
    if (object.state().isDestroyed()) {
      return;
    }
    boolean needsDerived = !criteria.stream().allMatch(LocateOperation::isOnlyStored);
    List<KmipAttribute> attributes = needsDerived ? object.attributes() : object.stored();
    if (criteria.stream().allMatch(criterion -> matches(attributes, criterion))
        && ++matches > offset
        && found.size() < wanted) {
      found.add(object.id());
    }
  }

  private boolean matches(List<KmipAttribute> attributes, KmipAttribute criterion) {
    return attributes.stream()
        .anyMatch(each -> each.hasNameOf(criterion) && matches(each.value(), criterion));
  }

  /** A mask matches by its bits, a structure by its given fields, and two dates as a range. */
  private boolean matches(Ttlv value, KmipAttribute criterion) {
    Ttlv asked = criterion.value();
    if (value.type() != asked.type()) {
      return false;
    }
    if (criterion.standard() == null) {
      return value.equals(asked);
    }
    if (criterion.is(StandardAttribute.CRYPTOGRAPHIC_USAGE_MASK)) {
      return (value.asInteger() & asked.asInteger()) == asked.asInteger();
    }
    if (asked.type() == Ttlv.Type.DATE_TIME) {
      List<Instant> range =
          criteria.stream()
              .filter(criterion::hasNameOf)
              .map(each -> each.value().asTime())
              .toList();
      return !value.asTime().isBefore(Collections.min(range))
          && !value.asTime().isAfter(Collections.max(range));
    }
    return asked.type() == Ttlv.Type.STRUCTURE
        ? value.items().containsAll(asked.items())
        : value.equals(asked);
  }
}
