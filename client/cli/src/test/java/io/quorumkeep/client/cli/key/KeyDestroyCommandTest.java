// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.DestroyKeyRequest;
import io.quorumkeep.v1.DestroyKeyResponse;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.SuspendKeyResponse;
import io.quorumkeep.v1.UpdateKeyRequest;
import io.quorumkeep.v1.UpdateKeyResponse;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What no script sees when a key is changed: the terminal, the etag, and standard error. */
@Timeout(240)
class KeyDestroyCommandTest {
  private static final String CARD = "namespaces/pay/keys/card";

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    Key key = FakeResponses.key(CARD).toBuilder().setDeletable(true).build();
    KeyVersion version =
        KeyVersion.newBuilder()
            .setName(CARD + "/versions/3")
            .setState(KeyState.KEY_STATE_ACTIVE)
            .setCreateTime(FakeResponses.NOON)
            .build();
    answer("GetKey", GetKeyResponse.newBuilder().setKey(key).setVersion(version).build());
    answer("DestroyKey", DestroyKeyResponse.newBuilder().setKey(key).build());
    answer("UpdateKey", UpdateKeyResponse.newBuilder().setKey(key).build());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenTerminal_whenDestroyed_thenItWarnsAndAsksForTheName() {
    cli.atTerminal("yes\n");
    assertThat(run("destroy", "pay/card", "--now")).isEqualTo(1);
    assertThat(cli.err()).contains("has no recorded use").contains("cannot be undone");
    assertNothingWasDestroyed();

    cli.atTerminal(CARD + "\n");
    assertThat(run("destroy", "pay/card", "--now")).as(cli.err()).isZero();
    assertThat(cluster.requests(DestroyKeyRequest.class)).hasSize(1);
  }

  @Test
  void givenSomeAttributes_whenUpdated_thenTheEtagSeenGoesAlong() {
    assertThat(
            run(
                ("update pay/card --owner risk --rotate-every none --max-operations 9"
                        + " --reason moved")
                    .split(" ")))
        .as(cli.err())
        .isZero();

    UpdateKeyRequest request = cluster.requests(UpdateKeyRequest.class).get(0);
    assertThat(request.getKey().getEtag()).isEqualTo("e1");
    assertThat(request.getKey().getOwner()).isEqualTo("risk");
    assertThat(request.getKey().getRotationPolicy().hasPeriod()).isFalse();
    assertThat(request.getKey().getUsageBudget().getMaxOperations()).isEqualTo(9);
    assertThat(request.getReason()).isEqualTo("moved");
    assertThat(request.getUpdateMask().getPathsList())
        .contains("owner", "rotation_policy", "usage_budget")
        .doesNotContain("labels", "originator_usage_period");
  }

  @Test
  void givenVersion_whenSuspended_thenItSaysWhatWasAndWhatIsShown() {
    answer("SuspendKey", SuspendKeyResponse.newBuilder().setKey(FakeResponses.key(CARD)).build());

    assertThat(run("suspend", "pay/card/2")).as(cli.err()).isZero();

    assertThat(cli.err())
        .isEqualTo("suspended " + CARD + "/versions/2; the state shown is that of its key\n");
  }

  private int run(String... rest) {
    String[] all = new String[rest.length + 1];
    all[0] = "key";
    System.arraycopy(rest, 0, all, 1, rest.length);
    return cli.run(all);
  }

  private void assertNothingWasDestroyed() {
    assertThat(cluster.requests(DestroyKeyRequest.class)).isEmpty();
    assertThat(cluster.requests(ScheduleDestructionRequest.class)).isEmpty();
  }

  private void answer(String method, Message answer) {
    cluster.onAll(method, request -> Optional.of(answer));
  }
}
