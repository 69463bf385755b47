// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.ExtendedNamesCheck;
import io.quorumkeep.node.api.operations.MethodSchema;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseRules;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.domain.policy.FieldsMet;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.keys.material.KeyUseSubmitter;
import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.RequestSubmitter;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the crypto service. The log first decides the use of each key and makes its audit record
 * durable, and then this node computes the response.
 *
 * <p>A forged input, such as a ciphertext with a wrong tag, shows only in the second step, when the
 * use is already on record as allowed. So the failure is recorded too, before the caller learns of
 * it.
 */
public final class CryptoDispatcher {
  /** Above this size a call has its turn among those that take long. */
  private static final int LARGE_BYTES = 64 << 10;

  /** How often a request is sent while new grants ask for other fields of its associated data. */
  private static final int MAX_ATTEMPTS = 8;

  /** The fields of a request with the associated data of its first use, and of its second. */
  private static final List<String> ASSOCIATED_DATA =
      List.of("associated_data", "new_associated_data");

  /** The same for the context, which stands in for associated data that is empty. */
  private static final List<String> CONTEXTS = List.of("context", "new_context");

  /** The same for the schemes that the caller takes. */
  private static final List<String> SCHEMES = List.of("schemes", "new_schemes");

  private final Map<Descriptor, Entry<?>> byRequest = new LinkedHashMap<>();
  private final KeyUseSubmitter useSubmitter;
  private final RequestSubmitter submitter;
  private final KeyHandleProvider keys;
  private final RoundRobinExecutor slow;
  private final IntSupplier featureLevel;
  private final RefusalRecorder refusals;
  private final Supplier<GrantSet> grants;
  private final PayloadBudget payloads = new PayloadBudget();

  /**
   * Declares all computations.
   *
   * @param slow where public-key cryptography and large data have their turn, so that nobody else
   *     waits for them
   * @param featureLevel the rules that are in force here
   * @param grants as this node knows them. They only say what the log must be told of associated
   *     data: it is the log that evaluates
   */
  public CryptoDispatcher(
      KeyUseSubmitter useSubmitter,
      RequestSubmitter submitter,
      KeyHandleProvider keys,
      Executor slow,
      IntSupplier featureLevel,
      Supplier<GrantSet> grants) {
    this.useSubmitter = useSubmitter;
    this.submitter = submitter;
    this.keys = keys;
    this.slow = new RoundRobinExecutor(slow);
    this.featureLevel = featureLevel;
    this.refusals = new RefusalRecorder(submitter, featureLevel);
    this.grants = grants;
    CryptoOperations.declare(this);
    SigningOperations.declare(this);
    KeyImportExportOperations.declare(this, keys.materials());
  }

  /**
   * An operation.
   *
   * @param schemes the fields of the request that name schemes, in the order of the uses
   * @param version the field of the request for the version that is to protect, if it has one
   * @param name the field of the response that names the version
   * @param sequence the field of the response for the number of the audit record
   */
  private record Entry<Q extends Message>(
      MethodSchema schema,
      KeyUseKind kind,
      CryptoOperation<Q> computation,
      List<FieldDescriptor> schemes,
      @Nullable FieldDescriptor version,
      FieldDescriptor name,
      FieldDescriptor sequence) {

    int expectedVersion(Q request) {
      int expected = version == null ? 0 : (int) request.getField(version);
      if (expected < 0) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT, "key_version", "key_version must not be negative");
      }
      return expected;
    }

    Message answer(Q request, List<KeyHandle> keys) {
      for (int i = 0; i < schemes.size(); i++) {
        keys.get(i).limitTo((List<?>) request.getField(schemes.get(i)));
      }
      KeyHandle last = keys.get(keys.size() - 1);
      // At a feature level at which the log cannot evaluate this.
      Rejection other = KeyUseRules.unlessCurrent(expectedVersion(request), last.name().version());
      if (other != null) {
        throw RequestRejectedException.of(other);
      }
      return computation
          .compute(request, keys)
          .setField(name, last.fullName())
          .setField(sequence, last.sequence())
          .build();
    }
  }

  <Q extends Message> void add(Q request, CryptoOperation<Q> computation) {
    MethodDescriptor method = OperationRegistry.methodOf(request.getDescriptorForType());
    MethodSchema schema = new MethodSchema(method);
    byRequest.put(
        request.getDescriptorForType(),
        new Entry<>(
            schema,
            Objects.requireNonNull(KeyUseKind.of(schema.permissions().get(0))),
            computation,
            SCHEMES.stream()
                .map(method.getInputType()::findFieldByName)
                .filter(Objects::nonNull)
                .toList(),
            method.getInputType().findFieldByName("key_version"),
            method.getOutputType().findFieldByName("name"),
            method.getOutputType().findFieldByName("audit_sequence")));
  }

  /** Declares an operation that uses one key. */
  <Q extends Message> void add(
      Q request,
      Function<Q, CommandBody.Use> use,
      BiFunction<Q, KeyHandle, Message.Builder> compute) {
    add(
        request,
        new CryptoOperation<Q>() {
          @Override
          public List<CommandBody.Use> uses(Q asked) {
            return List.of(use.apply(asked));
          }

          @Override
          public Message.Builder compute(Q asked, List<KeyHandle> keys) {
            return compute.apply(asked, keys.get(0));
          }
        });
  }

  void requireRoom(Origin origin, int items) {
    submitter.requireRoom(origin, items);
  }

  RefusalRecorder refusals() {
    return refusals;
  }

  int featureLevel() {
    return featureLevel.getAsInt();
  }

  /** Whether a request is one for the crypto service. */
  boolean takes(Message request) {
    return byRequest.containsKey(request.getDescriptorForType());
  }

  /**
   * One request of a call.
   *
   * @param id by which its caller finds it in the audit trail
   */
  public record IdentifiedRequest(Message request, RequestId id) {}

  /**
   * Answers the requests of one call. The future never fails: each request has a future of its own,
   * which fails as {@link OperationDispatcher#answer} does, and all are done when it is.
   *
   * @param requests at least one; their secret fields are overwritten when the future is done
   */
  public CompletableFuture<List<CompletableFuture<Message>>> answer(
      Origin origin, List<IdentifiedRequest> requests, Duration timeout) {
    List<Computing<?>> all = new ArrayList<>(requests.size());
    int bytes = 0;
    for (IdentifiedRequest asked : requests) {
      all.add(computing(origin, asked, timeout));
      bytes += asked.request().getSerializedSize();
    }
    PayloadBudget.Reservation held = payloads.take(origin.principal(), bytes);
    CompletableFuture<List<CompletableFuture<Message>>> done =
        CompletableFuture.allOf(
                all.stream().map(each -> each.answer).toArray(CompletableFuture<?>[]::new))
            .handle((none, failure) -> all.stream().map(computing -> computing.answer).toList());
    if (held == null) {
      all.forEach(Computing::shed);
    } else {
      long deadline = submitter.deadline(submitter.nanos(), timeout);
      send(new Sending(origin, deadline, bytes > LARGE_BYTES, 1), all, timeout);
    }
    return done.whenComplete((answers, failure) -> {
      all.forEach(Computing::wipe);
      if (held != null) {
        held.release();
      }
    });
  }

  private Computing<?> computing(Origin origin, IdentifiedRequest asked, Duration timeout) {
    Entry<?> entry =
        Objects.requireNonNull(
            byRequest.get(asked.request().getDescriptorForType()),
            "no operation accepts this request");
    return new Computing<>(
        entry, new RequestSubmitter.Request(origin, asked.id(), 0, timeout), asked);
  }

  /** One attempt to have the requests of a call evaluated. */
  private record Sending(Origin origin, long deadline, boolean isLarge, int attempt) {
    Sending next() {
      return new Sending(origin, deadline, isLarge, attempt + 1);
    }
  }

  private void send(Sending sending, List<Computing<?>> all, Duration timeout) {
    int level = featureLevel.getAsInt();
    GrantSet known = grants.get().forAccount(sending.origin().account());
    CallKeyUses shared = new CallKeyUses(level);
    List<Computing<?>> sent = all.stream().filter(each -> each.use(shared, level, known)).toList();
    if (sent.isEmpty()) {
      return;
    }
    useSubmitter.send(
        sending.origin(),
        shared.items(),
        timeout,
        results -> {
          if (sending.isLarge() || takeLong(sent, results)) {
            computeSlowly(sent, results, sending);
          } else {
            compute(sent, results, sending);
          }
        });
  }

  private void computeSlowly(List<Computing<?>> sent, List<KeyUseResult> results, Sending sending) {
    // One item at a time, so that other callers wait for one item, and not for a whole call.
    Executor turns = slow.of(sending.origin().principal());
    for (Computing<?> each : sent) {
      try {
        turns.execute(() -> compute(List.of(each), results, sending));
      } catch (RejectedExecutionException e) {
        each.fail(new RequestFailedException(RequestFailure.SHUTTING_DOWN));
      }
    }
  }

  private static boolean takeLong(List<Computing<?>> sent, List<KeyUseResult> results) {
    for (KeyUseResult result : results) {
      if (result instanceof KeyUseResult.Allowed use && !use.key().algorithm().isSecretKey()) {
        return true;
      }
    }
    for (Computing<?> each : sent) {
      if (each.entry.computation().takesLong()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Computes what is still waited for. Some signatures take a second: those that nobody waits for
   * any more would keep the others from theirs.
   *
   * <p>The log does not evaluate a use if this node lacked a grant that asks for fields of its
   * associated data. By now this node has applied that grant, so it sends the request again.
   */
  private void compute(List<Computing<?>> sent, List<KeyUseResult> results, Sending sending) {
    List<Computing<?>> again = new ArrayList<>(0);
    boolean isLate = submitter.nanos() - sending.deadline() >= 0;
    keys.lend(loan -> {
      for (Computing<?> each : sent) {
        if (!isLate && sending.attempt() < MAX_ATTEMPTS && each.wasNotJudged(results)) {
          again.add(each);
        } else {
          each.compute(results, isLate, loan);
        }
      }
    });
    if (!again.isEmpty()) {
      long left = Math.max(1, sending.deadline() - submitter.nanos());
      send(sending.next(), again, Duration.ofNanos(left));
    }
  }

  /** A request on its way to its response. */
  private final class Computing<Q extends Message> {
    private final Entry<Q> entry;
    private final RequestSubmitter.Request submission;
    private final Q request;
    private final CompletableFuture<Message> answer = new CompletableFuture<>();
    private final List<CallKeyUses.Place> places = new ArrayList<>(1);

    @SuppressWarnings("unchecked") // the entry was found by the type of the request
    Computing(Entry<Q> entry, RequestSubmitter.Request submission, IdentifiedRequest asked) {
      this.entry = entry;
      this.submission = submission;
      this.request = (Q) asked.request();
    }

    void fail(RuntimeException why) {
      answer.completeExceptionally(why);
    }

    /** There is no room or no time for it. Nothing was computed. */
    void shed() {
      fail(new RequestFailedException(RequestFailure.OVERLOADED));
    }

    void wipe() {
      entry.schema().wipe(request);
    }

    /** Says which keys it uses. False if it has failed already. */
    boolean use(CallKeyUses shared, int level, GrantSet known) {
      try {
        entry.schema().gate().check(request, level);
        places.clear();
        int expected = entry.expectedVersion(request);
        for (CommandBody.Use asked : entry.computation().uses(request)) {
          ExtendedNamesCheck.check(asked.name(), level);
          boolean expects =
              expected != 0
                  && asked.kind().protects()
                  && Feature.EXPECTED_VERSIONS.isEnabledAt(level);
          CommandBody.Use use = expects ? asked.expecting(expected) : asked;
          use = Feature.KEY_USE_VARIANTS.isEnabledAt(level) ? use : use.as(KeyUseVariant.PLAIN);
          use = Feature.USE_COUNTERPARTS.isEnabledAt(level) ? use : use.with("");
          CommandBody.Use told = known.lookIntoUses() ? compared(use, places.size(), known) : use;
          places.add(shared.add(told, submission.id()));
        }
        return true;
      } catch (InvalidCryptoInputException e) {
        refuse(new CommandBody.FailedUse(null, 0, entry.kind(), 0), true);
      } catch (RuntimeException e) {
        fail(e);
      }
      return false;
    }

    /**
     * The use, with what its associated data has of the fields that the grants ask for.
     *
     * @param number among the uses of the request, from 0
     */
    private CommandBody.Use compared(CommandBody.Use use, int number, GrantSet known) {
      List<Grant> asking =
          known.askingForFields(
              submission.origin().principal(), use.kind().permission(), use.name().toString());
      if (asking.isEmpty()) {
        return use;
      }
      ByteString data = bytesOf(ASSOCIATED_DATA.get(number));
      return use.meeting(
          FieldsMet.compare(
              (data.isEmpty() ? bytesOf(CONTEXTS.get(number)) : data).toByteArray(), asking));
    }

    private ByteString bytesOf(String name) {
      FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
      return field == null ? ByteString.EMPTY : (ByteString) request.getField(field);
    }

    boolean wasNotJudged(List<KeyUseResult> results) {
      for (CallKeyUses.Place place : places) {
        if (results.get(place.index()) instanceof KeyUseResult.Failed failed
            && failed.failure() == RequestFailure.TOO_MUCH_CONTENTION) {
          return true;
        }
      }
      return false;
    }

    /** Computes with what the log said of the uses of the whole call. */
    void compute(List<KeyUseResult> results, boolean isLate, KeyHandleProvider.Loan loan) {
      List<KeyUseResult.Allowed> allowed = new ArrayList<>(places.size());
      for (CallKeyUses.Place place : places) {
        KeyUseResult result = results.get(place.index());
        if (result instanceof KeyUseResult.Refused refused) {
          fail(RequestRejectedException.of(refused.rejection()));
          return;
        }
        if (result instanceof KeyUseResult.Failed failed) {
          fail(new RequestFailedException(failed.failure()));
          return;
        }
        allowed.add((KeyUseResult.Allowed) result);
      }
      if (isLate) {
        shed();
        return;
      }
      try {
        List<KeyHandle> lent = new ArrayList<>(places.size());
        for (int i = 0; i < places.size(); i++) {
          lent.add(loan.keyOf(allowed.get(i), places.get(i)));
        }
        answer.complete(entry.answer(request, lent));
      } catch (InvalidCryptoInputException e) {
        KeyUseResult.Allowed first = allowed.get(0);
        refuse(
            new CommandBody.FailedUse(
                first.key().name(), first.version().number(), entry.kind(), first.sequence()),
            first.key().algorithm().isSecretKey());
      } catch (RequestRejectedException e) {
        refuse(allowed.get(0), e);
      } catch (RuntimeException e) {
        fail(e);
      }
    }

    /** The use was recorded as allowed, but the request does not fit its key. */
    private void refuse(KeyUseResult.Allowed use, RequestRejectedException why) {
      CommandBody.Refusal refusal =
          new CommandBody.Refusal(
              entry.kind().permission().name(),
              use.key().name().toString(),
              use.version().number(),
              RefusalRecorder.reasonOf(why.error()),
              "",
              "",
              use.sequence());
      var unused = refusals.record(submission, refusal).thenRun(() -> fail(why));
    }

    /**
     * Tells the caller only after the log has it.
     *
     * @param bySecretKey whether a secret key must have made what was given
     */
    private void refuse(CommandBody.FailedUse failed, boolean bySecretKey) {
      var unused =
          submitter
              .submit(submission, failed)
              .thenAccept(outcome -> {
                throw InvalidInputDiagnosis.of(
                    Objects.requireNonNull(outcome.rejection()),
                    request,
                    failed.name(),
                    bySecretKey);
              })
              .exceptionally(why -> {
                answer.completeExceptionally(why);
                return null;
              });
    }
  }
}
