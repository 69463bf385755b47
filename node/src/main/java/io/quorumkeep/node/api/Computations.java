// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.replicated.Operations;
import io.quorumkeep.node.api.replicated.RefusedException;
import io.quorumkeep.node.api.replicated.Schema;
import io.quorumkeep.node.commit.Payloads;
import io.quorumkeep.node.commit.RequestFailedException;
import io.quorumkeep.node.commit.RequestFailure;
import io.quorumkeep.node.commit.Submissions;
import io.quorumkeep.node.crypto.RefusedInputException;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.UseKind;
import io.quorumkeep.node.use.UseResult;
import io.quorumkeep.node.use.Uses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * The door to the crypto service. Each request goes the same way: the log judges the use of each
 * key and makes its audit record durable, then this node computes the answer. If what the caller
 * gave turns out to be forged, that is recorded too, before he is told.
 */
public final class Computations {
  /** Above this size a call has its turn among those that take long. */
  private static final int LARGE_BYTES = 16 << 10;

  private final Map<Descriptor, Entry<?>> byRequest = new LinkedHashMap<>();
  private final Uses uses;
  private final Submissions submissions;
  private final KeysInUse keys;
  private final Executor slow;
  private final IntSupplier featureLevel;
  private final Payloads payloads = new Payloads();

  /**
   * Opens the door.
   *
   * @param slow where public-key cryptography and large data have their turn, so that nobody else
   *     waits for them
   * @param featureLevel the rules that are in force here
   */
  public Computations(
      Uses uses, Submissions submissions, KeysInUse keys, Executor slow, IntSupplier featureLevel) {
    this.uses = uses;
    this.submissions = submissions;
    this.keys = keys;
    this.slow = slow;
    this.featureLevel = featureLevel;
    CryptoOperations.declare(this);
    MaterialOperations.declare(this, keys.materials());
  }

  /**
   * An operation.
   *
   * @param name the field of the answer that names the version
   * @param sequence the field of the answer for the number of the audit record
   */
  private record Entry<Q extends Message>(
      Schema schema,
      UseKind kind,
      Computation<Q> computation,
      FieldDescriptor name,
      FieldDescriptor sequence) {

    Message answer(Q request, List<KeyInUse> keys) {
      KeyInUse last = keys.get(keys.size() - 1);
      return computation
          .compute(request, keys)
          .setField(name, last.name().toString())
          .setField(sequence, last.sequence())
          .build();
    }
  }

  <Q extends Message> void add(Q request, Computation<Q> computation) {
    MethodDescriptor method = Operations.methodOf(request.getDescriptorForType());
    Schema schema = new Schema(method);
    byRequest.put(
        request.getDescriptorForType(),
        new Entry<>(
            schema,
            Objects.requireNonNull(UseKind.of(schema.permissions().get(0))),
            computation,
            method.getOutputType().findFieldByName("name"),
            method.getOutputType().findFieldByName("audit_sequence")));
  }

  /** Declares an operation that uses one key. */
  <Q extends Message> void add(
      Q request,
      Function<Q, CommandBody.Use> use,
      BiFunction<Q, KeyInUse, Message.Builder> compute) {
    add(
        request,
        new Computation<Q>() {
          @Override
          public List<CommandBody.Use> uses(Q asked) {
            return List.of(use.apply(asked));
          }

          @Override
          public Message.Builder compute(Q asked, List<KeyInUse> keys) {
            return compute.apply(asked, keys.get(0));
          }
        });
  }

  /**
   * One request of a call.
   *
   * @param id by which its caller finds it in the audit trail
   */
  public record Asked(Message request, RequestId id) {}

  /**
   * Answers the requests of one call. The future never fails: each request has a future of its own,
   * which fails as {@link Api#answer} does, and all are done when it is.
   *
   * @param requests at least one; their secret fields are overwritten when the future is done
   */
  public CompletableFuture<List<CompletableFuture<Message>>> answer(
      Origin origin, List<Asked> requests, Duration timeout) {
    List<Computing<?>> all = new ArrayList<>(requests.size());
    for (Asked asked : requests) {
      all.add(computing(origin, asked, timeout));
    }
    int bytes = requests.stream().mapToInt(asked -> asked.request().getSerializedSize()).sum();
    Payloads.Held held = payloads.take(origin.principal(), bytes);
    CompletableFuture<List<CompletableFuture<Message>>> done =
        CompletableFuture.allOf(
                all.stream().map(each -> each.answer).toArray(CompletableFuture<?>[]::new))
            .handle((none, failure) -> all.stream().map(computing -> computing.answer).toList());
    if (held == null) {
      all.forEach(Computing::shed);
    } else {
      send(origin, all, timeout, bytes > LARGE_BYTES);
    }
    return done.whenComplete(
        (answers, failure) -> {
          all.forEach(Computing::wipe);
          if (held != null) {
            held.release();
          }
        });
  }

  private Computing<?> computing(Origin origin, Asked asked, Duration timeout) {
    Entry<?> entry =
        Objects.requireNonNull(
            byRequest.get(asked.request().getDescriptorForType()), "no operation takes this");
    return new Computing<>(entry, new Submissions.Request(origin, asked.id(), 0, timeout), asked);
  }

  private void send(Origin origin, List<Computing<?>> all, Duration timeout, boolean isLarge) {
    int level = featureLevel.getAsInt();
    SharedUses shared = new SharedUses(level);
    List<Computing<?>> sent = all.stream().filter(each -> each.use(shared, level)).toList();
    if (sent.isEmpty()) {
      return;
    }
    long deadline = submissions.deadline(submissions.nanos(), timeout);
    uses.send(
        origin,
        shared.items(),
        timeout,
        results -> {
          if (isLarge
              || results.stream().anyMatch(Computations::isSlow)
              || sent.stream().anyMatch(each -> each.entry.computation().takesLong())) {
            computeSlowly(sent, results, deadline);
          } else {
            compute(sent, results, deadline);
          }
        });
  }

  private void computeSlowly(List<Computing<?>> sent, List<UseResult> results, long deadline) {
    try {
      slow.execute(() -> compute(sent, results, deadline));
    } catch (RejectedExecutionException e) {
      sent.forEach(each -> each.fail(new RequestFailedException(RequestFailure.SHUTTING_DOWN)));
    }
  }

  private static boolean isSlow(UseResult result) {
    return result instanceof UseResult.Allowed allowed && !allowed.key().algorithm().isSecretKey();
  }

  /**
   * Computes what is still waited for. Some signatures take a second: those that nobody waits for
   * any more would keep the others from theirs.
   */
  private void compute(List<Computing<?>> sent, List<UseResult> results, long deadline) {
    for (Computing<?> each : sent) {
      if (submissions.nanos() - deadline < 0) {
        each.compute(results);
      } else {
        each.shed();
      }
    }
  }

  /** A request on its way to its answer. */
  private final class Computing<Q extends Message> {
    private final Entry<Q> entry;
    private final Submissions.Request submission;
    private final Q request;
    private final CompletableFuture<Message> answer = new CompletableFuture<>();
    private final List<SharedUses.Place> places = new ArrayList<>(1);

    @SuppressWarnings("unchecked") // the entry was found by the type of the request
    Computing(Entry<Q> entry, Submissions.Request submission, Asked asked) {
      this.entry = entry;
      this.submission = submission;
      this.request = (Q) asked.request();
    }

    void fail(RuntimeException why) {
      answer.completeExceptionally(why);
    }

    /** There is no room or no time for it. Nothing was computed, so it had no effect. */
    void shed() {
      fail(new RequestFailedException(RequestFailure.OVERLOADED));
    }

    void wipe() {
      entry.schema().wipe(request);
    }

    /** Says which keys it uses. False if it has failed already. */
    boolean use(SharedUses shared, int level) {
      try {
        entry.schema().gate().check(request, level);
        entry
            .computation()
            .uses(request)
            .forEach(use -> places.add(shared.add(use, submission.id())));
        return true;
      } catch (RefusedInputException e) {
        refuse(new CommandBody.FailedUse(null, 0, entry.kind(), 0), true);
      } catch (RuntimeException e) {
        fail(e);
      }
      return false;
    }

    /** Computes with what the log said of the uses of the whole call. */
    void compute(List<UseResult> results) {
      List<KeysInUse.Allowed> allowed = new ArrayList<>(places.size());
      for (SharedUses.Place place : places) {
        UseResult result = results.get(place.index());
        if (result instanceof UseResult.Refused refused) {
          fail(RefusedException.of(refused.rejection()));
          return;
        }
        if (result instanceof UseResult.Failed failed) {
          fail(new RequestFailedException(failed.failure()));
          return;
        }
        allowed.add(new KeysInUse.Allowed((UseResult.Allowed) result, place.number()));
      }
      try {
        answer.complete(keys.lend(allowed, open -> entry.answer(request, open)));
      } catch (RefusedInputException e) {
        UseResult.Allowed first = allowed.get(0).use();
        refuse(
            new CommandBody.FailedUse(
                first.key().name(), first.version().number(), entry.kind(), first.sequence()),
            first.key().algorithm().isSecretKey());
      } catch (RuntimeException e) {
        fail(e);
      }
    }

    /**
     * Tells the caller only after the log has it.
     *
     * @param bySecretKey whether a secret key must have made what was given
     */
    private void refuse(CommandBody.FailedUse failed, boolean bySecretKey) {
      var unused =
          submissions
              .submit(submission, failed)
              .thenAccept(
                  outcome -> {
                    throw RefusedInput.of(
                        Objects.requireNonNull(outcome.rejection()), request, bySecretKey);
                  })
              .exceptionally(
                  why -> {
                    answer.completeExceptionally(why);
                    return null;
                  });
    }
  }
}
