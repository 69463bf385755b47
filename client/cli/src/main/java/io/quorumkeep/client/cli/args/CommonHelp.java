// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.args;

/** Help texts for the arguments and flags that many commands share. */
public final class CommonHelp {
  public static final String KEY = "pay/card, or namespaces/pay/keys/card.";
  public static final String KEY_OR_VERSION = "pay/card, pay/card/3, or a full name.";
  public static final String VERSION = "pay/card/3, or namespaces/pay/keys/card/versions/3.";
  public static final String WHY = "The reason, for the audit record.";

  private CommonHelp() {}
}
