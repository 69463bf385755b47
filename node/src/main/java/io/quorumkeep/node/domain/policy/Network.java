// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A range of IP addresses, or one address. IPv4 is held as {@code ::ffff:0:0/96}, but is in no
 * network of IPv6.
 *
 * <p>The JDK does not read these texts: its versions differ in what they accept, and it may ask
 * DNS.
 *
 * @param high the first half of the address
 * @param bits how many of the 128 bits count
 */
public record Network(long high, long low, int bits) {
  private static final int ALL_BITS = 128;
  private static final int BITS_BEFORE_V4 = 96;
  private static final int GROUPS = 8;
  private static final long V4_MARK = 0xffff;
  private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern V4 = Pattern.compile(OCTET + "(?:\\." + OCTET + "){3}");
  private static final Pattern V6_PART =
      Pattern.compile("(?:\\p{XDigit}{1,4}(?::\\p{XDigit}{1,4}){0,7})?");
  private static final Pattern RANGE = Pattern.compile("([^/]{2,39})(?:/([0-9]{1,3}))?");

  /**
   * Reads {@code 10.1.0.0/16}, {@code 2001:db8::/32} or one address.
   *
   * @throws IllegalArgumentException if it is none of these
   */
  public static Network parse(String text) {
    Matcher range = RANGE.matcher(text);
    Network address = range.matches() ? address(range.group(1)) : null;
    if (address == null) {
      throw new IllegalArgumentException(
          "write a network as 10.1.0.0/16 or 2001:db8::/32, or write one IP address");
    }
    if (range.group(2) == null) {
      return address;
    }
    int bits = Integer.parseInt(range.group(2)) + (text.contains(".") ? BITS_BEFORE_V4 : 0);
    if (bits > ALL_BITS) {
      throw new IllegalArgumentException(
          "a prefix may have at most 32 bits in IPv4, and 128 in IPv6");
    }
    Network network = address.first(bits);
    if (network.high != address.high || network.low != address.low) {
      throw new IllegalArgumentException(
          "write "
              + network.text()
              + " for the network, or "
              + address.text()
              + " for the single address");
    }
    return network;
  }

  /** The address in the source of a request, which ends with a port. Null if there is none. */
  public static @Nullable Network ofSource(String source) {
    int end = source.contains("%") ? source.indexOf('%') : source.lastIndexOf(':');
    return end < 0 ? null : address(source.substring(0, end));
  }

  /** Reads one address. Returns null if the text is none. */
  public static @Nullable Network address(String text) {
    if (!V4.matcher(text).matches()) {
      return addressV6(text.split("::", -1));
    }
    long low = V4_MARK;
    for (String octet : text.split("\\.", -1)) {
      low = (low << Byte.SIZE) | Integer.parseInt(octet);
    }
    return new Network(0, low, ALL_BITS);
  }

  /** Reads the parts before and after the gap, which stands for one group of zeros or more. */
  private static @Nullable Network addressV6(String[] parts) {
    if (parts.length > 2 || !Stream.of(parts).allMatch(V6_PART.asMatchPredicate())) {
      return null;
    }
    List<String> groups = new ArrayList<>(groups(parts[0]));
    if (parts.length == 2) {
      List<String> after = groups(parts[1]);
      groups.addAll(Collections.nCopies(Math.max(1, GROUPS - groups.size() - after.size()), "0"));
      groups.addAll(after);
    }
    return groups.size() == GROUPS
        ? new Network(
            half(groups.subList(0, GROUPS / 2)), half(groups.subList(GROUPS / 2, GROUPS)), ALL_BITS)
        : null;
  }

  private static List<String> groups(String part) {
    return part.isEmpty() ? List.of() : List.of(part.split(":", -1));
  }

  private static long half(List<String> groups) {
    long half = 0;
    for (String group : groups) {
      half = (half << Short.SIZE) | Integer.parseInt(group, 16);
    }
    return half;
  }

  public boolean contains(Network address) {
    return isV4() == address.isV4() && address.first(bits).equals(this);
  }

  /** The form that {@link #parse} reads; for IPv6, that of RFC 5952. */
  public String text() {
    String address = isV4() ? textV4() : textV6();
    return bits == ALL_BITS ? address : address + "/" + (isV4() ? bits - BITS_BEFORE_V4 : bits);
  }

  private String textV4() {
    return IntStream.of(24, 16, 8, 0)
        .mapToObj(shift -> Long.toString((low >>> shift) & 0xff))
        .collect(Collectors.joining("."));
  }

  private String textV6() {
    List<String> groups =
        Stream.of(high, low)
            .flatMap(half ->
                IntStream.of(48, 32, 16, 0)
                    .mapToObj(shift -> Long.toHexString((half >>> shift) & 0xffff)))
            .toList();
    for (int zeros = GROUPS; zeros > 1; zeros--) {
      int gap = Collections.indexOfSubList(groups, Collections.nCopies(zeros, "0"));
      if (gap >= 0) {
        return String.join(":", groups.subList(0, gap))
            + "::"
            + String.join(":", groups.subList(gap + zeros, GROUPS));
      }
    }
    return String.join(":", groups);
  }

  private boolean isV4() {
    return high == 0 && (low >>> Integer.SIZE) == V4_MARK;
  }

  private Network first(int count) {
    return new Network(high & mask(count), low & mask(count - Long.SIZE), count);
  }

  private static long mask(int ones) {
    return ones <= 0 ? 0 : -1L << Math.max(0, Long.SIZE - ones);
  }
}
