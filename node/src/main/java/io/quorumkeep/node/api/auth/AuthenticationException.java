// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

/** A login failed. The message may be shown to the caller. */
public final class AuthenticationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String logged;
  private final boolean isProved;

  public AuthenticationException(String message) {
    this(message, message, false);
  }

  public AuthenticationException(String message, Throwable cause) {
    this(message);
    initCause(cause);
  }

  private AuthenticationException(String message, String logged, boolean isProved) {
    super(message);
    this.logged = logged;
    this.isProved = isProved;
  }

  /** The proof is wrong. Only the node's log gets {@code logged}. */
  public static AuthenticationException unproved(String message, String logged) {
    return new AuthenticationException(message, logged, false);
  }

  /** The signature or secret is right, so the caller is told why it does not count. */
  public static AuthenticationException proved(String subject, String why) {
    return new AuthenticationException(why, subject + ": " + why, true);
  }

  /** The reason for the node's log. It holds no secret. */
  public String logged() {
    return logged;
  }

  public boolean isProved() {
    return isProved;
  }
}
