// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** How the two ends of a TLS connection agree on its keys, in the order of preference. */
public enum KeyExchange {
  /** The only one that a quantum computer cannot undo from recorded traffic. */
  X25519_ML_KEM_768("X25519MLKEM768", "X25519MLKEM768", 0x11ec),
  X25519("x25519", "X25519", 0x001d),
  P_256("secp256r1", "P-256", 0x0017),
  P_384("secp384r1", "P-384", 0x0018),
  P_521("secp521r1", "P-521", 0x0019),
  /** The library does not tell. */
  UNKNOWN("unknown", "", -1);

  /** The detail of an audit record that has the {@link #label}. */
  public static final String DETAIL = "key_exchange";

  private final String label;
  private final String boringSslName;
  private final int number;

  KeyExchange(String label, String boringSslName, int number) {
    this.label = label;
    this.boringSslName = boringSslName;
    this.number = number;
  }

  /** The name in IANA's list of TLS groups, which audit records and metrics show. */
  public String label() {
    return label;
  }

  /** What nodes and the Java client offer and accept, the best first, as BoringSSL names it. */
  public static String[] offered() {
    return Arrays.stream(values())
        .filter(each -> each != UNKNOWN)
        .map(each -> each.boringSslName)
        .toArray(String[]::new);
  }

  /** The one that BoringSSL calls so. */
  public static KeyExchange named(@Nullable String boringSslName) {
    return Arrays.stream(values())
        .filter(each -> each.boringSslName.equals(boringSslName))
        .findFirst()
        .orElse(UNKNOWN);
  }

  /** The one that has this number in the messages of TLS. */
  public static KeyExchange numbered(int number) {
    return Arrays.stream(values())
        .filter(each -> each.number == number)
        .findFirst()
        .orElse(UNKNOWN);
  }
}
