// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.state.commit.RequestFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A client that does one thing after the other, and each again under the same request id until it
 * knows how it ended: at whatever node, with no idea of a leader.
 */
final class SimClient {
  private static final long MILLISECOND = 1_000_000;
  private static final int REMEMBERED = 20;

  private final String name;
  private final SimEnvironment world;
  private final SimWorkload workload;
  private final List<SimNode> nodes;
  private final SeededRandom random;
  private final Scope life = new Scope();
  private final List<Session> past = new ArrayList<>();
  private int sessions;
  private boolean finished;
  private boolean onWatch;

  SimClient(
      String name,
      SimEnvironment world,
      SimWorkload workload,
      List<SimNode> nodes,
      SeededRandom random) {
    this.name = name;
    this.world = world;
    this.workload = workload;
    this.nodes = nodes;
    this.random = random;
  }

  boolean isFinished() {
    return finished;
  }

  /** From now on it only lifts the seal of the cluster, a while after somebody sealed it. */
  SimClient onWatch() {
    onWatch = true;
    return this;
  }

  private void watchSeal() {
    finished = true;
    world
        .loop()
        .after(
            random.between(50 * MILLISECOND, 1_500 * MILLISECOND),
            life,
            () -> {
              if (world.truth().state().seal().inForce()) {
                finished = false;
                new Session(workload.liftSeal(), name + "/" + ++sessions).send();
              } else {
                watchSeal();
              }
            });
  }

  /** Does the next thing, after a while. */
  void goOn() {
    if (onWatch) {
      watchSeal();
      return;
    }
    if (workload.isExhausted()) {
      finished = true;
      return;
    }
    world.loop().after(random.between(0, 10 * MILLISECOND), life, this::begin);
  }

  private void begin() {
    if (!past.isEmpty() && world.journal().strikes(Fault.CLIENT_RETRIES_LATE, 60)) {
      random.pick(past).sendOnceMore();
    }
    if (workload.isExhausted()) {
      finished = true;
      return;
    }
    new Session(workload.next(), name + "/" + ++sessions).send();
  }

  /** One call and all its attempts. */
  private final class Session {
    private final SimRequest call;
    private final String label;
    private final long since = world.checker().acknowledged();
    private int attempts;
    private boolean ended;
    private boolean uncertain;

    Session(SimRequest call, String label) {
      this.call = call;
      this.label = label;
      world.journal().note(() -> label + ": " + call + ", id " + call.id());
    }

    void send() {
      attempt();
      if (world.journal().strikes(Fault.CLIENT_HEDGES, 50)) {
        attempt();
      }
    }

    void sendOnceMore() {
      attempt();
    }

    private void attempt() {
      SimNode node = random.pick(nodes);
      String source = ConditionalGrantGenerator.address(random) + ":" + label + "/" + ++attempts;
      SimRequest.Attempt attempt =
          new SimRequest.Attempt(call, source, since, world.checker().acknowledged(), timeout());
      int number = attempts;
      world.checker().sent(attempt);
      world.journal().note(() -> attempt.source() + " to " + node);
      world.loop().after(travelNanos(), life, () -> arrive(node, attempt, number));
      world
          .loop()
          .after(
              attempt.timeout().toNanos() + 50 * MILLISECOND,
              life,
              () -> {
                if (!ended && number == attempts) {
                  uncertain = true;
                  attempt();
                }
              });
    }

    private void arrive(SimNode node, SimRequest.Attempt attempt, int number) {
      if (!node.isUp()) {
        // Nobody listens there.
        world.loop().after(travelNanos(), life, () -> tryAgain(number));
        return;
      }
      node.send(
          attempt,
          reply -> {
            world.checker().answered(node, attempt, reply);
            if (!world.journal().strikes(Fault.CLIENT_ANSWER_LOST, 20)) {
              world.loop().after(travelNanos(), life, () -> take(reply, number));
            }
          });
    }

    private void take(SimResponse reply, int number) {
      if (ended) {
        return;
      }
      if (reply instanceof SimResponse.Failed failed) {
        if (failed.failure() == RequestFailure.MESSAGE_TOO_LARGE) {
          // So it is at every node, whatever became of other attempts.
          end();
          return;
        }
        uncertain |= failed.failure().outcomeUnknown();
        tryAgain(number);
        return;
      }
      end();
      if (past.size() >= REMEMBERED) {
        past.remove(0);
      }
      past.add(this);
    }

    private void tryAgain(int number) {
      if (ended || number != attempts) {
        return;
      }
      if (!uncertain && random.chance(250)) {
        end();
        return;
      }
      world
          .loop()
          .after(
              random.between(MILLISECOND, 60 * MILLISECOND),
              life,
              () -> {
                if (!ended && number == attempts) {
                  attempt();
                }
              });
    }

    private void end() {
      ended = true;
      SimRequest next = call.next();
      if (next == null) {
        goOn();
      } else {
        new Session(next, name + "/" + ++sessions).send();
      }
    }
  }

  private Duration timeout() {
    return switch (random.below(4)) {
      case 0 -> Duration.ofMillis(random.between(5, 60));
      case 1 -> Duration.ofMillis(random.between(60, 400));
      default -> Duration.ofMillis(random.between(400, 2_500));
    };
  }

  private long travelNanos() {
    return random.between(world.plan().networkNanos() / 4, world.plan().networkNanos());
  }
}
