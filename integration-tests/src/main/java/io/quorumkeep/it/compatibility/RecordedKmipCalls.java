// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.node.crypto.bc.CertifiedKey;
import io.quorumkeep.node.crypto.bc.ClientIdentity;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.runtime.http.BoundedHttpClient;
import io.quorumkeep.node.transport.kmip.KmipTestClient;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.node.transport.kmip.wire.TtlvDecoder;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;

/**
 * As {@link RecordedCalls}, for KMIP. In a file, each line has a request and the batch item of its
 * response, both as TTLV in base64, and then the request in words.
 */
final class RecordedKmipCalls {
  static final String FILE = "kmip.txt";

  /** The client that {@code deploy/bin/released} enrolls. */
  private static final String CLIENT = "kmip/storage/host";

  private final KmipTestClient client;
  private final List<String> lines = new ArrayList<>();

  RecordedKmipCalls(KmipTestClient client) {
    this.client = client;
  }

  /**
   * Connects as the enrolled client, with a new certificate.
   *
   * @param address host:port on loopback
   * @param directory has the client CA with its key
   */
  static KmipTestClient connect(String address, Path directory, DevelopmentPki pki) {
    Path ca = directory.resolve("client-ca.pem");
    TlsIdentity issuer = new TlsFiles(ca, directory.resolve("client-ca.key"), ca).read();
    CertifiedKey own =
        pki.client(
            new CertifiedKey(issuer.certificate(), issuer.privateKey()),
            new ClientIdentity(LocalCluster.TRUST_DOMAIN, CLIENT));
    TlsIdentity identity =
        new TlsIdentity(List.of(own.certificate()), own.privateKey(), issuer.authorities());
    return new KmipTestClient(
        BoundedHttpClient.tls("the node", ca, identity),
        Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
  }

  /** Records a request that must succeed, and returns the payload of its response. */
  Ttlv keep(String version, String request) {
    Ttlv payload = record(version, request).find(Tag.RESPONSE_PAYLOAD);
    if (payload == null) {
      throw new IllegalStateException(request + " is refused");
    }
    return payload;
  }

  /** Records a request that must be refused. */
  void expectRefusal(String version, String request) {
    if (record(version, request).find(Tag.RESULT_REASON) == null) {
      throw new IllegalStateException(request + " is not refused");
    }
  }

  private Ttlv record(String version, String words) {
    Ttlv request = KmipTestClient.request(version, words);
    Ttlv result = resultOf(request, client);
    Base64.Encoder text = Base64.getEncoder();
    lines.add(
        String.join(
            " ",
            text.encodeToString(request.encode()),
            text.encodeToString(result.encode()),
            version,
            words));
    return result;
  }

  /** The wording of a refusal may change. */
  private static Ttlv resultOf(Ttlv request, KmipTestClient client) {
    List<Ttlv> fields = client.send(request).require(Tag.BATCH_ITEM).items();
    return Ttlv.structure(
        Tag.BATCH_ITEM, fields.stream().filter(field -> !field.is(Tag.RESULT_MESSAGE)).toList());
  }

  void write(Path file) throws IOException {
    Files.write(file, lines);
  }

  /** Sends all requests of a file again; returns those that have another response now. */
  static List<String> differences(Path file, KmipTestClient client) throws IOException {
    List<String> differences = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      String[] parts = line.split(" ", 3);
      if (!holds(decode(parts[1]), resultOf(decode(parts[0]), client))) {
        differences.add(parts[2]);
      }
    }
    return differences;
  }

  private static Ttlv decode(String text) {
    return TtlvDecoder.decode(ByteBuffer.wrap(Base64.getDecoder().decode(text)));
  }

  /** Whether all that was said before is said now, in that order. Later builds may say more. */
  private static boolean holds(Ttlv before, Ttlv now) {
    if (before.type() != Ttlv.Type.STRUCTURE || now.type() != Ttlv.Type.STRUCTURE) {
      return before.equals(now);
    }
    Iterator<Ttlv> rest = now.items().iterator();
    return before.tag() == now.tag() && before.items().stream().allMatch(item -> has(rest, item));
  }

  private static boolean has(Iterator<Ttlv> rest, Ttlv item) {
    while (rest.hasNext()) {
      if (holds(item, rest.next())) {
        return true;
      }
    }
    return false;
  }
}
