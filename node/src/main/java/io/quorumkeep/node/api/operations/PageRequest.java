// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which page of a list a request asks for.
 *
 * <p>A page token says after which item to go on, and of which list. Clients must not look into it,
 * but it is checked as if they had. It is of use only with the same question that it came from.
 *
 * @param list the question, in tokens
 * @param afterText what the token says; empty for the first page
 * @param size how many items, at most
 */
record PageRequest(String list, String afterText, int size) {
  /** The most bytes of one page. A client takes four times as much by default. */
  static final int MAX_BYTES = 1 << 20;

  private static final int DEFAULT_SIZE = 50;
  private static final int MAX_SIZE = 1_000;
  private static final String FORMAT = "1/";
  private static final String CARRIES = ",";
  private static final int MAX_TOKEN_LENGTH = 4_096;

  /**
   * Reads the fields that all requests for lists have.
   *
   * @throws RequestRejectedException if a field is not as it must be
   */
  static PageRequest of(Message request, int size, String token) {
    String type = FORMAT + request.getDescriptorForType().getName() + "~";
    String list = type + Long.toHexString(CanonicalMessages.hashOf(request)) + "/";
    int asked = RequestFieldParser.pageSize(size);
    return new PageRequest(
        list, after(type, list, token), asked == 0 ? DEFAULT_SIZE : Math.min(asked, MAX_SIZE));
  }

  private static String after(String type, String list, String token) {
    if (token.isEmpty()) {
      return "";
    }
    String text = decode(token);
    if (text.startsWith(list) && text.length() > list.length()) {
      return text.substring(list.length());
    }
    throw text.startsWith(type) && !text.startsWith(list)
        ? invalid(
            "the page_token belongs to a different request: only page_size may change between"
                + " pages")
        : invalid();
  }

  private static String decode(String token) {
    if (token.length() > MAX_TOKEN_LENGTH) {
      throw invalid();
    }
    try {
      return new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw invalid();
    }
  }

  static RequestRejectedException invalid() {
    return invalid("the page_token does not belong to this list");
  }

  private static RequestRejectedException invalid(String why) {
    return RequestRejectedException.ofField(ErrorCatalog.INVALID_PAGE_TOKEN, "page_token", why);
  }

  /** The id after which to go on; empty for the first page. */
  String afterId() {
    try {
      return afterText.isEmpty() ? "" : ResourceId.check(afterText, "an item");
    } catch (IllegalArgumentException e) {
      throw invalid();
    }
  }

  /** As {@link #afterId}, in a list of keys or namespaces. */
  String afterName() {
    try {
      return afterText.isEmpty() ? "" : ResourceId.checkNamespace(afterText);
    } catch (IllegalArgumentException e) {
      throw invalid();
    }
  }

  /** Where a token says to go on, whatever its list. */
  static String placeOf(String token) {
    String text = decode(token);
    return text.startsWith(FORMAT) ? text.substring(text.indexOf('/', FORMAT.length()) + 1) : "";
  }

  /** The numbers that a token carries beside its place; none for the first page. */
  List<Long> carried() {
    try {
      return Stream.of(afterText.split(CARRIES, -1)).skip(1).map(Long::valueOf).toList();
    } catch (NumberFormatException e) {
      throw invalid();
    }
  }

  /** Two numbers after which to go on; both 0 for the first page. */
  long[] afterNumbers() {
    if (afterText.isEmpty()) {
      return new long[2];
    }
    String place = afterText.split(CARRIES, -1)[0];
    int between = place.indexOf('-');
    try {
      long first = Long.parseLong(place.substring(0, Math.max(0, between)));
      long second = Long.parseLong(place.substring(between + 1));
      if (first > 0 && second >= 0) {
        return new long[] {first, second};
      }
    } catch (NumberFormatException e) {
      throw invalid();
    }
    throw invalid();
  }

  /** The token of a page that goes on after an item. */
  String token(String after) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString((list + after).getBytes(StandardCharsets.UTF_8));
  }

  /** As {@link #token(String)}, with numbers that the next page must know. */
  String token(String after, List<Long> carried) {
    return token(
        after + carried.stream().map(each -> CARRIES + each).collect(Collectors.joining()));
  }

  /**
   * Encodes items until there are enough, or until they are too long for one page.
   *
   * @param items one more than {@link #size}, if there are so many
   */
  <S, T extends Message> Page<S, T> of(List<S> items, Function<S, T> encoder) {
    List<T> messages = new ArrayList<>(Math.min(items.size(), size));
    int bytes = 0;
    for (S item : items) {
      T message = messages.size() == size ? null : encoder.apply(item);
      bytes += message == null ? 0 : message.getSerializedSize();
      if (message == null || (bytes > MAX_BYTES && !messages.isEmpty())) {
        return new Page<>(this, messages, items.get(messages.size() - 1));
      }
      messages.add(message);
    }
    return new Page<>(this, messages, null);
  }
}
