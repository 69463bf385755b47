// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.http.BoundedHttpClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** Reads pages of the operations plane of a node on this machine. */
final class OperationsEndpointClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_BYTES = 16 << 20;
  private static final Set<String> ANY = Set.of("0.0.0.0", "::", "[::]");

  private final BoundedHttpClient client =
      new BoundedHttpClient(HttpClient.newBuilder(), TIMEOUT, MAX_BYTES);
  private final HostAndPort address;

  OperationsEndpointClient(HostAndPort listen) {
    this.address =
        ANY.contains(listen.host()) ? new HostAndPort("127.0.0.1", listen.port()) : listen;
  }

  /** The text of the page, whatever its status; empty if there is no response. */
  String read(String path) {
    try {
      return client
          .send(HttpRequest.newBuilder(URI.create("http://" + address + path)))
          .get()
          .body();
    } catch (ExecutionException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
