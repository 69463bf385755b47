// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.api.jwt.JwksSource;
import io.quorumkeep.node.runtime.config.IssuerSettings;
import java.io.IOException;
import java.util.List;

/** Whether the keys of each issuer can be read from this machine. */
record JwtIssuerCheck(List<IssuerSettings> issuers) implements Doctor.Check {
  @Override
  public List<Finding> findings() {
    return issuers.stream().map(JwtIssuerCheck::examine).toList();
  }

  private static Finding examine(IssuerSettings issuer) {
    String subject = "issuer " + issuer.name();
    try {
      int count = new JwksSource(issuer).read().count();
      return count > 0
          ? Finding.good(subject, "JWT signing keys: " + count)
          : Finding.broken(
              subject,
              "it has no usable JWT signing key",
              "configure it to sign with RSA of at least 2048 bits, or with P-256, P-384 or"
                  + " P-521");
    } catch (IOException e) {
      return Finding.broken(
          subject,
          String.valueOf(e.getMessage()),
          "make sure that the issuer is running, and check its URL and ca under issuers");
    }
  }
}
