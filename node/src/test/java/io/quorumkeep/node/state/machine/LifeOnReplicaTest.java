// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.domain.key.KeyLifecycleModel;
import io.quorumkeep.node.domain.key.KeyStateText;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.LifecycleStep;
import io.quorumkeep.node.domain.key.LifecycleStep.Op;
import io.quorumkeep.node.domain.key.RandomLifecycle;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.testing.Sweep;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/**
 * Lives as in KeyLifecycleModelTest, but through the log, the codecs and the store, several
 * commands in an entry: the outcomes, the rows and the index of deadlines are as the model says.
 */
@Tag("slow")
class LifeOnReplicaTest {
  private static final int LIVES = 60;
  private static final int ENTRIES = 40;
  private static final int MOST_COMMANDS = 6;

  @Sweep
  void givenAnyLife_whenLivedThroughTheLog_thenRowsAndDeadlinesAreAsTheModelSays(long seed) {
    Random random = new Random(seed);
    for (int life = 0; life < LIVES; life++) {
      new Life(random, "seed " + seed + ", life " + life).live();
    }
  }

  private static final class Life {
    private final Random random;
    private final String what;
    private final StateMachineFixture replica = new StateMachineFixture();
    private final Requests requests = new Requests();
    private final List<KeyName> names =
        List.of(new KeyName("pay", "card"), new KeyName("pay", "cards"));
    private final List<KeyLifecycleModel> models =
        List.of(new KeyLifecycleModel(), new KeyLifecycleModel());
    private final List<RandomLifecycle> lives;
    private final List<String> steps = new ArrayList<>();
    private long now = StateMachineFixture.START.toEpochMilli();

    Life(Random random, String what) {
      this.random = random;
      this.what = what;
      this.lives = models.stream().map(model -> new RandomLifecycle(random, model)).toList();
      replica.one(requests.bootstrap());
      replica.one(
          requests.grant(
              "app",
              Requests.APP,
              ResourcePattern.EVERYTHING,
              Permission.RETRIEVE_KEY,
              Permission.RETRIEVE_KEY_VERSION));
    }

    void live() {
      for (int i = 0; i < ENTRIES; i++) {
        now = lives.get(random.nextInt(lives.size())).later(now);
        replica.setClock(Instant.ofEpochMilli(now));
        List<String> expected = new ArrayList<>();
        List<Command> commands = new ArrayList<>();
        int count = 1 + random.nextInt(MOST_COMMANDS);
        for (int j = 0; j < count; j++) {
          int which = random.nextInt(names.size());
          LifecycleStep step = lives.get(which).next(now);
          // The model has no destruction in several steps; KeyLifecycleModelTest follows those.
          boolean takesSteps =
              step.op() == Op.DUE_DESTROY
                  && step.version() == 0
                  && models.get(which).current() > 16;
          // To destroy at once needs a proposal; DualControlTest has that.
          if (step.op() != Op.DESTROY && !takesSteps) {
            steps.add(now + " " + names.get(which) + " " + step);
            expected.add(models.get(which).tries(now, step));
            commands.add(command(names.get(which), step));
          }
        }
        if (!commands.isEmpty()) {
          List<String> told = replica.apply(commands).stream().map(Life::reason).toList();
          assertThat(told).as("%s", this).isEqualTo(expected);
        }
        checkRows();
        if (random.nextInt(20) == 0) {
          replica.reopen();
        }
      }
    }

    private Command command(KeyName name, LifecycleStep step) {
      if (step.isDue()) {
        return requests.of(Requests.ADMIN, new CommandBody.Due(name, step.due()));
      }
      Principal who = step.op() == Op.USE_COMPROMISED ? Requests.ADMIN : Requests.APP;
      return switch (step.op()) {
        case USE -> requests.of(who, new CommandBody.Use(name, 0, step.number(), step.bytes()));
        case USE_VERSION, USE_COMPROMISED -> requests.use(who, name, step.version());
        default -> requests.change(step.command(name));
      };
    }

    private static String reason(CommandOutcome outcome) {
      return outcome.rejection() == null
          ? KeyLifecycleModel.OK
          : outcome.rejection().reason().name();
    }

    private void checkRows() {
      Set<String> modelled = new TreeSet<>();
      List<KeyDeadline> recomputed = new ArrayList<>();
      for (int which = 0; which < names.size(); which++) {
        KeyName name = names.get(which);
        KeyStateText expected = new KeyStateText();
        models.get(which).describe(expected);
        KeyStateText stored = new KeyStateText();
        Key key = replica.state().key(name);
        recomputed.addAll(KeyDeadline.of(key));
        if (key != null) {
          stored.of(key);
        }
        for (int number = 1; key != null && number <= key.currentVersion(); number++) {
          KeyVersion version = Objects.requireNonNull(replica.state().version(name, number));
          stored.of(version, replica.machine().usage(name, number));
          recomputed.addAll(KeyDeadline.of(name, version));
        }
        assertThat(stored.toString()).as("%s", this).isEqualTo(expected.toString());
        models.get(which).deadlines().forEach(deadline -> modelled.add(name + " " + deadline));
      }
      List<KeyDeadline> index = replica.state().dueAt(Instant.MAX, null, Integer.MAX_VALUE);
      assertThat(index).as("%s", this).containsExactlyInAnyOrderElementsOf(recomputed);
      assertThat(index.stream().map(Life::text))
          .as("%s", this)
          .containsExactlyInAnyOrderElementsOf(modelled);
    }

    private static String text(KeyDeadline deadline) {
      return deadline.key()
          + " DUE_"
          + deadline.kind()
          + " v"
          + deadline.version()
          + " at "
          + deadline.at().toEpochMilli();
    }

    @Override
    public String toString() {
      return Stream.concat(Stream.of(what), steps.stream())
          .collect(java.util.stream.Collectors.joining("\n"));
    }
  }
}
