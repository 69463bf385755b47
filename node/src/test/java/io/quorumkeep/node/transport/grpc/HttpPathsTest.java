// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.MethodDescriptor;
import io.quorumkeep.http.Route;
import io.quorumkeep.http.Routes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No service of the schema is missing in {@link Routes}, and no path hides another. */
class HttpPathsTest {
  private static final Routes ROUTES = new Routes();

  @Test
  void givenEveryUnaryMethod_whenItsPathIsAsked_thenItIsFoundWhateverThingsAreCalled() {
    assertThat(ROUTES.all())
        .extracting(route -> route.method().getFullMethodName())
        .containsExactlyInAnyOrderElementsOf(
            ApiMethods.all().stream()
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
                .map(MethodDescriptor::getFullMethodName)
                .toList());
    for (Route route : ROUTES.all()) {
      for (String id : List.of("card", "keys", "images", "events", "versions", "recipients")) {
        for (String rest : List.of("*", "*/versions/1")) {
          String path =
              route
                  .path()
                  .replaceAll("\\{[a-z_.]+=([^}]*)}", "$1")
                  .replaceAll("\\{[a-z_.]+}", "*")
                  .replace("**", rest)
                  .replace("*", id);
          assertThat(ROUTES.find(route.verb(), path).route()).as(path).isEqualTo(route);
        }
      }
    }
  }
}
