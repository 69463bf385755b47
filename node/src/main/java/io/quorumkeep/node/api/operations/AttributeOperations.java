// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.node.state.query.VersionSearch;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.FindVersionsRequest;
import io.quorumkeep.v1.FindVersionsResponse;
import io.quorumkeep.v1.FoundVersion;
import io.quorumkeep.v1.SetAttributesRequest;
import io.quorumkeep.v1.SetAttributesResponse;
import java.time.Instant;
import java.util.List;

/** The operations of {@code KeyService} on the attributes of versions. */
public final class AttributeOperations {
  private static final int MAX_CRITERIA = 16;

  private AttributeOperations() {}

  public static OperationGroup<StateQueries> group() {
    OperationGroup<StateQueries> to = new OperationGroup<>();
    to.change(
        SetAttributesRequest.getDefaultInstance(),
        SetAttributesResponse.getDefaultInstance(),
        request -> {
          KeyVersionName name = RequestFieldParser.version(request.getName());
          return new ParsedRequest.ChangeKey(
              new KeyCommand.SetAttributes(
                  name.key(),
                  name.version(),
                  parse(request.getAttributesList()),
                  UpdateKeyParser.revision("etag", request.getEtag())));
        });
    to.question(
        FindVersionsRequest.getDefaultInstance(),
        FindVersionsResponse.getDefaultInstance(),
        AttributeOperations::find,
        request ->
            new ParsedRequest.Search(
                RequestFieldParser.namespace(request.getParent()),
                parse(request.getAttributesList())));
    return to;
  }

  private static OperationGroup.Reply<FindVersionsResponse, StateQueries> find(
      FindVersionsRequest request) {
    if (request.getAttributesCount() > MAX_CRITERIA) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.TOO_MANY_ITEMS, "attributes", "a search may have at most 16 attributes");
    }
    String namespace = RequestFieldParser.namespace(request.getParent());
    PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    if (request.getWithoutAttributes() && request.getAttributesCount() > 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "attributes",
          "attributes cannot be combined with without_attributes");
    }
    VersionSearch search;
    try {
      search =
          VersionSearch.of(
              namespace,
              parse(request.getAttributesList()),
              page.afterText(),
              request.getWithoutAttributes());
    } catch (IllegalArgumentException e) {
      throw PageRequest.invalid();
    }
    return (visibility, queries) -> {
      VersionSearch.Found found =
          RequestRejectedException.valueOf(queries.versions(search, page.size() + 1, visibility));
      Instant now = queries.now();
      Page<StateQueries.KeyAnswer, FoundVersion> shown =
          page.of(found.versions(), each -> message(each, queries, now));
      String next = shown.next(last -> VersionSearch.placeOf(last.key(), last.version()));
      return FindVersionsResponse.newBuilder()
          .addAllVersions(shown.messages())
          .setReadTime(TimeMessages.of(now))
          .setNextPageToken(
              next.isEmpty() && !found.resumeAt().isEmpty() ? page.token(found.resumeAt()) : next)
          .build();
    };
  }

  private static FoundVersion message(
      StateQueries.KeyAnswer found, StateQueries queries, Instant now) {
    return FoundVersion.newBuilder()
        .setKey(KeyMessages.key(found.key()))
        .setVersion(KeyMessages.version(found, queries, now))
        .build();
  }

  /** Reads the attributes of one version. */
  public static List<VersionAttribute> parse(List<Attribute> messages) {
    if (messages.isEmpty()) {
      return List.of();
    }
    List<VersionAttribute> all = messages.stream().map(AttributeOperations::parse).toList();
    return RequestFieldParser.value("attributes", () -> VersionAttribute.checked(all));
  }

  private static VersionAttribute parse(Attribute message) {
    for (VersionAttribute.Type type : VersionAttribute.Type.values()) {
      if (type.number() == message.getTypeValue()) {
        return new VersionAttribute(
            message.getName(), message.getValue(), type, message.getPublicKey());
      }
    }
    throw RequestFieldParser.unknownEnum("attributes.type", message.getTypeValue());
  }

  public static List<Attribute> messages(List<VersionAttribute> attributes) {
    return attributes.stream()
        .map(each ->
            Attribute.newBuilder()
                .setName(each.name())
                .setValue(each.value())
                .setTypeValue(each.type().number())
                .setPublicKey(each.ofPublicKey())
                .build())
        .toList();
  }
}
