// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.common.KmipPermissions;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.crypto.bc.CertifiedKey;
import io.quorumkeep.node.transport.grpc.TestPki;
import io.quorumkeep.tls.Fingerprint;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.RevokeCertificateRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KmipRevocationTest {
  @Test
  void givenOpenConnection_whenItsCertificateIsRevoked_thenItGetsNoKey(@TempDir Path directory) {
    try (KmipFixture kmip = new KmipFixture(SingleNode.start(), directory)) {
      KmipTestClient other = kmip.enroll("db");
      CertifiedKey stolen = kmip.pki().client("kmip/db/thief");
      String principal = "spiffe://" + TestPki.DOMAIN + "/kmip/db/thief";
      kmip.admin(
          CreateGrantRequest.newBuilder()
              .setGrantId("thief")
              .setEffect(Effect.EFFECT_ALLOW)
              .setPrincipal(principal)
              .setResource("*")
              .addAllPermissions(KmipPermissions.ON_NAMESPACE)
              .build());
      KmipTestClient client = kmip.connect(stolen);
      KmipFixture.createAes(client, "");

      kmip.admin(
          RevokeCertificateRequest.newBuilder()
              .setPrincipal(principal)
              .setFingerprint(Fingerprint.of(stolen.certificate()))
              .build());

      client.play(
          """
          > Get ID=$key
          < Get fails AuthenticationNotSuccessful LOGIN_ENDED
          """);
      KmipFixture.createAes(other, "");
    }
  }
}
