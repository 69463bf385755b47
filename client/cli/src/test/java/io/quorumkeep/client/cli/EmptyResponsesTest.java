// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.AcceptLossResponse;
import io.quorumkeep.v1.AddMemberResponse;
import io.quorumkeep.v1.DeleteAliasResponse;
import io.quorumkeep.v1.DeleteNamespaceResponse;
import io.quorumkeep.v1.RemoveMemberResponse;
import io.quorumkeep.v1.SetAliasResponse;
import io.quorumkeep.v1.SetNamespaceResponse;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose response is empty say what they did, and leave standard output alone. */
@Timeout(240)
class EmptyResponsesTest {
  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenChangeOfTheCluster_whenAccepted_thenItSaysWhatToDoNext() {
    String add = "cluster member add n4 --replaces n1 --listener";
    assertThat(said(add, AddMemberResponse.getDefaultInstance()))
        .contains("invited n4 as a listener; n1 leaves", "next: start n4");
    assertThat(said("cluster member remove n1 --yes", RemoveMemberResponse.getDefaultInstance()))
        .contains("n1 is leaving", "next: wait");
    assertThat(said("cluster accept-loss", AcceptLossResponse.getDefaultInstance()))
        .contains("accepted", "next: run");
  }

  @Test
  void givenChangeOfNames_whenDone_thenItSaysSo() {
    assertThat(said("namespace set pay", SetNamespaceResponse.getDefaultInstance()))
        .isEqualTo("declared namespaces/pay\n");
    assertThat(said("namespace delete pay", DeleteNamespaceResponse.getDefaultInstance()))
        .isEqualTo("deleted the declaration of namespaces/pay\n");
    assertThat(said("alias set pay --name a --target card", SetAliasResponse.getDefaultInstance()))
        .isEqualTo("the alias a of namespaces/pay points to card\n");
    assertThat(said("alias delete pay --name a", DeleteAliasResponse.getDefaultInstance()))
        .isEqualTo("deleted the alias a of namespaces/pay\n");
  }

  private String said(String command, Message response) {
    String method = response.getDescriptorForType().getName().replace("Response", "");
    cluster.onAll(method, request -> Optional.of(response));
    CliRun cli = CliRun.of(cluster, home);
    assertThat(cli.run((command + " -o json").split(" ", -1))).isZero();
    assertThat(cli.out()).isEqualTo("{}\n");
    assertThat(cli.run(command.split(" ", -1))).isZero();
    assertThat(cli.out()).isEmpty();
    return cli.err();
  }
}
