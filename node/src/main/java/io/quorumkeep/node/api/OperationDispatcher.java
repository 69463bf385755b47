// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Message;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.api.operations.CanonicalMessages;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.ExtendedNamesCheck;
import io.quorumkeep.node.api.operations.LocalOperation;
import io.quorumkeep.node.api.operations.MethodSchema;
import io.quorumkeep.node.api.operations.Operation;
import io.quorumkeep.node.api.operations.OperationRouter;
import io.quorumkeep.node.api.operations.OperationRouter.Route;
import io.quorumkeep.node.api.operations.PolledOperation;
import io.quorumkeep.node.api.operations.PrincipalLengthCheck;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.cluster.backup.OffsiteWaiters;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.audit.RestoreHandling;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.checks.UseChecks;
import io.quorumkeep.node.domain.credential.LoginLookup;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.keys.material.EscrowCopyFactory;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.node.state.commit.ReserveAccount;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches the requests from the {@link ApiGateway} that are not key uses.
 *
 * <p>Every replica evaluates a request and keeps it on disk, so the logged request must be
 * deterministic and free of plaintext secrets. After validation, this node therefore settles
 * whatever is random or secret. For example, it generates and wraps a new key's material. It then
 * submits the request, and builds the response from the outcome.
 */
public final class OperationDispatcher {
  private static final Logger LOG = LoggerFactory.getLogger(OperationDispatcher.class);
  private static final int MAX_ATTEMPTS = 8;
  private static final Pattern RESOURCE_NAME = Pattern.compile("[\\w.~/*-]{1,256}");

  /** New key pairs that may wait to be made: each takes up to seconds. */
  private static final int MAX_SLOW = 32;

  /** Stands in for a caller whose own origin may be what the feature level does not allow. */
  private static final Origin LEVEL_CHECK =
      new Origin(new Principal("spiffe://quorumkeep.invalid/feature-level"), "");

  private final OperationRouter operations;
  private final RequestSubmitter submitter;
  private final IntSupplier featureLevel;
  private final Function<Origin, GrantSet> grants;
  private final CallerCertificates certificates;
  private final Executor worker;
  private final Supplier<CompletableFuture<Void>> storeConfirmed;
  private final EscrowBackfill missing;
  private final OffsiteResponder offsite;
  private final BooleanSupplier isSealedByCommand;
  private final DeferredAuditRecorder lateRecords;
  private final PayloadBudget slow = new PayloadBudget(MAX_SLOW, 1 << 20);

  /**
   * Serves these operations.
   *
   * @param featureLevel the rules that are in force here
   * @param grants as this node has them now, for a request of that origin
   * @param worker where escrow copies for the archive are made, since public-key cryptography takes
   *     its time
   * @param storeConfirmed completes when all entries that are in the store now are confirmed
   */
  public OperationDispatcher(
      OperationRouter operations,
      RequestSubmitter submitter,
      EscrowCopyFactory escrowCopies,
      IntSupplier featureLevel,
      Function<Origin, GrantSet> grants,
      CallerCertificates certificates,
      Executor worker,
      Supplier<CompletableFuture<Void>> storeConfirmed,
      OffsiteWaiters offsite,
      BooleanSupplier isSealedByCommand) {
    this.isSealedByCommand = isSealedByCommand;
    this.offsite = new OffsiteResponder(offsite);
    this.operations = operations;
    this.submitter = submitter;
    this.featureLevel = featureLevel;
    this.grants = grants;
    this.certificates = certificates;
    this.worker = worker;
    this.storeConfirmed = storeConfirmed;
    this.missing = new EscrowBackfill(submitter, escrowCopies, worker);
    this.lateRecords = new DeferredAuditRecorder(submitter, worker);
  }

  CallerCertificates certificates() {
    return certificates;
  }

  /**
   * The caller and its timeout.
   *
   * @param id by which a repetition of a change is known; for a question any
   */
  public record Caller(Origin origin, RequestId id, Duration timeout) {}

  /**
   * Answers a request. The future fails with {@link RequestRejectedException} if the request was
   * refused, and with {@link RequestFailedException} if it got no decision.
   *
   * @param request its secret fields are overwritten when the future is done
   */
  public CompletableFuture<? extends Message> answer(Caller caller, Message request) {
    return answer(operations.of(request), caller, request);
  }

  private <Q extends Message, A extends Message, D> CompletableFuture<A> answer(
      Route<Q, A, D> route, Caller caller, Q request) {
    if (route.operation() instanceof LocalOperation<Q, A, D> local) {
      if (certificates.isRevoked(caller.origin())) {
        route.schema().wipe(request);
        return CompletableFuture.failedFuture(RequestRejectedException.of(LoginLookup.ENDED));
      }
      Login login = caller.origin().withoutCertificate().login();
      if (login != null && local.needsCertificate()) {
        route.schema().wipe(request);
        logRefusal(route, caller);
        return CompletableFuture.failedFuture(
            RequestRejectedException.of(
                ErrorCatalog.PERMISSION_DENIED,
                "this needs a client certificate: send it without a JWT, credential or token"));
      }
      return login == null || !login.isRevocable()
          ? answerHere(route, local, caller, request)
          : confirm(caller)
              .thenCompose(holds -> answerHere(route, local, caller, request))
              .whenComplete((done, failure) -> route.schema().wipe(request));
    }
    AtomicBoolean isAccepted = new AtomicBoolean();
    CompletableFuture<A> answer;
    try {
      PendingCall<Q, A> asking = asking(route, caller, request);
      Principal principal = caller.origin().principal();
      if (route.operation() instanceof PolledOperation<Q, A, D> polled
          && polled.hasSession(principal, route.dependencies())
          && mayPoll(route, caller.origin())) {
        return polled.poll(request, principal, route.dependencies());
      }
      answer =
          submit(asking)
              .thenCompose(outcome -> {
                Rejection rejection = outcome.rejection();
                if (rejection != null) {
                  throw RequestRejectedException.of(rejection);
                }
                isAccepted.set(true);
                long remaining = Math.max(0, asking.deadline() - submitter.nanos());
                CompletableFuture<A> response =
                    offsite.answer(route, asking.request(), outcome, Duration.ofNanos(remaining));
                return outcome.visibility() != null || route.operation().answersFromStore()
                    ? response.thenCompose(this::whenConfirmed)
                    : response;
              });
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    return answer
        .exceptionallyCompose(failure -> explainSeal(route, caller, request, failure))
        .exceptionallyCompose(failure ->
            CompletableFuture.failedFuture(
                isAccepted.get() && route.schema().isRemembered() ? afterEffect(failure) : failure))
        .whenComplete((done, failure) -> route.schema().wipe(request));
  }

  /**
   * A change that needs key material fails before it reaches the log, so its refusal is recorded
   * here.
   */
  private <A> CompletableFuture<A> explainSeal(
      Route<?, ?, ?> route, Caller caller, Message request, Throwable failure) {
    if (!(CompletionExceptions.unwrap(failure) instanceof RequestFailedException failed)
        || failed.failure() != RequestFailure.SEALED
        || !isSealedByCommand.getAsBoolean()) {
      return CompletableFuture.failedFuture(failure);
    }
    ParsedRequest.Subject subject = route.schema().subject(request, List.of());
    // The request may have failed before its fields were checked.
    boolean isName = RESOURCE_NAME.matcher(subject.resource()).matches();
    CommandBody.Refusal refusal =
        new CommandBody.Refusal(
            subject.permission().name(),
            isName ? subject.resource() : "*",
            subject.version(),
            RejectionReason.SEALED,
            "",
            "",
            0);
    return new RefusalRecorder(submitter, featureLevel)
        .record(
            new RequestSubmitter.Request(caller.origin(), caller.id(), 0, caller.timeout()),
            refusal)
        .thenCompose(recorded ->
            CompletableFuture.failedFuture(RequestRejectedException.of(UseChecks.SEALED)));
  }

  /**
   * The log has accepted the request, and may have consumed a proposal for it. If this node lacks
   * the secret for the response, the caller must retry with the same request ID.
   */
  private static Throwable afterEffect(Throwable failure) {
    Throwable cause = CompletionExceptions.unwrap(failure);
    if (cause instanceof RequestFailedException failed) {
      cause = RequestRejectedException.of(ErrorCatalog.of(failed.failure()));
    }
    return cause instanceof RequestRejectedException refused
            && (refused.error() == ErrorCatalog.SEALED
                || refused.error() == ErrorCatalog.MATERIAL_UNREADABLE)
        ? refused.withUnknownOutcome()
        : failure;
  }

  /** Only the log can tell whether a login other than a certificate still holds. */
  private boolean mayPoll(Route<?, ?, ?> route, Origin origin) {
    return origin.withoutCertificate().login() == null
        && !certificates.isRevoked(origin)
        && grants.apply(origin).allow(origin.principal(), route.schema().permissions().get(0), "*");
  }

  /** A read may have seen entries after its own, such as newer audit records. */
  private <A> CompletableFuture<A> whenConfirmed(A response) {
    return storeConfirmed.get().thenApply(confirmed -> response);
  }

  /** Asks the log whether the login of a caller still holds. */
  private CompletableFuture<Void> confirm(Caller caller) {
    return barrier(caller.origin(), caller.id(), caller.timeout())
        .thenAccept(outcome -> {
          Rejection rejection = outcome.rejection();
          if (rejection != null) {
            throw RequestRejectedException.of(rejection);
          }
        });
  }

  private CompletableFuture<CommandOutcome> barrier(Origin origin, RequestId id, Duration timeout) {
    return submitter.submit(
        new RequestSubmitter.Request(origin, id, 0, timeout), InternalCommands.BARRIER);
  }

  /** Answers what must work without a leader, and puts it on record afterwards. */
  private <Q extends Message, A extends Message, D> CompletableFuture<A> answerHere(
      Route<Q, A, D> route, LocalOperation<Q, A, D> local, Caller caller, Q request) {
    PayloadBudget.Reservation held;
    try {
      // What leaves a record has a request id.
      held =
          route.schema().isRemembered()
              ? lateRecords.reserve(caller.origin().principal(), request.getSerializedSize())
              : () -> {};
    } catch (RequestFailedException e) {
      route.schema().wipe(request);
      return CompletableFuture.failedFuture(e);
    }
    return local
        .answerHere(request, route.dependencies())
        .thenApply(done -> {
          Q record = done.record();
          if (record == null) {
            held.release();
            return done.answer();
          }
          Q logged = route.schema().logged(record);
          lateRecords.add(
              new RequestSubmitter.Request(
                  caller.origin(), caller.id(), CanonicalMessages.hashOf(logged), caller.timeout()),
              new CommandBody.Request(
                  route.schema().number(), CanonicalMessages.bytesOf(logged), Settled.NOTHING),
              () -> route.schema().since() <= featureLevel.getAsInt(),
              held);
          return done.answer();
        })
        .whenComplete((done, failure) -> {
          route.schema().wipe(request);
          if (failure != null) {
            held.release();
            logRefusal(route, caller);
          }
        });
  }

  private static void logRefusal(Route<?, ?, ?> route, Caller caller) {
    LOG.warn(
        "operation {} of {} was refused here, without a record",
        route.schema().number(),
        caller.origin().principal());
  }

  /** Starts the {@code items} requests of a batch call, unless its caller is over its quota. */
  <T> T together(Origin origin, int items, Supplier<T> start) {
    submitter.requireRoom(origin, items);
    return submitter.together(start);
  }

  /** The feature level that is in force here. */
  public int featureLevel() {
    return featureLevel.getAsInt();
  }

  /**
   * Completes if the cluster is at this level. Fails with a retryable error if this node only
   * thought so because it was behind, or if it cannot find out.
   */
  CompletableFuture<Void> confirmLevel(int level, Duration timeout) {
    return barrier(LEVEL_CHECK, new RequestId(0, 0), timeout)
        .handle((outcome, failure) -> {
          if (failure != null || featureLevel() != level) {
            // Whatever became of the barrier, the caller's request had no effect.
            throw new RequestFailedException(RequestFailure.NO_LEADER);
          }
          return null;
        });
  }

  /** Sends a request through the log, and returns what became of it there. For tests and tools. */
  public CompletableFuture<CommandOutcome> submit(Caller caller, Message request) {
    try {
      return submit(asking(operations.of(request), caller, request));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * A request on its way.
   *
   * @param request with its defaults filled in, and with its secrets
   * @param logged the same without id and secrets
   * @param deadline after which no costly work is begun for it
   */
  private record PendingCall<Q extends Message, A extends Message>(
      Route<Q, A, ?> route,
      RequestSubmitter.Request submission,
      Q request,
      Q logged,
      long deadline) {}

  private <Q extends Message, A extends Message> PendingCall<Q, A> asking(
      Route<Q, A, ?> route, Caller caller, Q request) {
    int level = featureLevel.getAsInt();
    route.schema().gate().check(request, level);
    PrincipalLengthCheck.check(request, level);
    ExtendedNamesCheck.check(request, level);
    long hash = route.schema().isRemembered() ? CanonicalMessages.hashOf(request) : 0;
    Q complete = route.complete(request);
    return new PendingCall<>(
        route,
        new RequestSubmitter.Request(caller.origin(), caller.id(), hash, caller.timeout()),
        complete,
        route.schema().logged(complete),
        submitter.deadline(submitter.nanos(), caller.timeout()));
  }

  /**
   * Makes no key material for a caller whom the grants refuse. The log still evaluates and records
   * its request, in the same steps whether or not the key exists.
   */
  private <Q extends Message, A extends Message> CompletableFuture<CommandOutcome> submit(
      PendingCall<Q, A> asking) {
    Settled standIn = asking.route().operation().standIn();
    if (standIn == null || isGranted(asking, standIn)) {
      return submit(asking, null, MAX_ATTEMPTS);
    }
    // This node may not have applied a new grant yet.
    RequestSubmitter.Request request = asking.submission();
    return barrier(request.origin(), request.id(), request.timeout())
        .thenCompose(passed ->
            isGranted(asking, standIn)
                ? submit(asking, null, MAX_ATTEMPTS)
                : propose(asking, standIn, MAX_ATTEMPTS));
  }

  private <Q extends Message, A extends Message> boolean isGranted(
      PendingCall<Q, A> asking, Settled standIn) {
    Origin origin = asking.submission().origin();
    return asking.route().operation().read(asking.logged(), standIn)
            instanceof ParsedRequest.ChangeKey change
        && grants
            .apply(origin)
            .allow(
                origin.principal(),
                asking.route().schema().permissions().get(0),
                change.command().name().toString());
  }

  /** Settles, checks and submits, repeatedly while the log sends the request back. */
  private <Q extends Message, A extends Message> CompletableFuture<CommandOutcome> submit(
      PendingCall<Q, A> asking, @Nullable RejectionReason refused, int attempts) {
    if (attempts == 0) {
      return CompletableFuture.failedFuture(
          new RequestFailedException(RequestFailure.TOO_MUCH_CONTENTION));
    }
    if (!asking.route().settlesSlowly(asking.request())) {
      return propose(asking, settle(asking, refused), attempts);
    }
    Supplier<Settled> settle =
        () -> {
          dropIfLate(asking);
          return settle(asking, refused);
        };
    return slow.during(
            asking.submission().origin().principal(),
            () -> CompletableFuture.supplyAsync(settle, worker))
        .thenCompose(settled -> propose(asking, settled, attempts));
  }

  /**
   * Material that was valid for an earlier attempt may be invalid now: an erasure destroys the
   * secret that imported material is sealed with. Only the log knows the outcome of that attempt,
   * so the material is refused only after the log has sent the stand-in back.
   */
  private static <Q extends Message, A extends Message> Settled settle(
      PendingCall<Q, A> asking, @Nullable RejectionReason refused) {
    try {
      return asking.route().settle(asking.request(), refused);
    } catch (RequestRejectedException e) {
      Settled standIn = asking.route().operation().standIn();
      if (standIn == null || refused != null) {
        throw e;
      }
      return standIn;
    }
  }

  /** A restore replays exactly the methods that can restrict something. */
  private RequestSubmitter submitterOf(PendingCall<?, ?> asking) {
    MethodSchema schema = asking.route().schema();
    Origin origin = asking.submission().origin();
    boolean isStatus = schema.permissions().contains(Permission.READ_CLUSTER);
    boolean restricts =
        schema.afterRestore() == RestoreHandling.REPLAY
            && !schema.permissions().contains(Permission.LOG_IN);
    return (isStatus || restricts)
            && !certificates.isRevoked(origin)
            && grants.apply(origin).allowAnything(origin.principal())
        ? submitter.withReserve(
            new ReserveAccount(
                origin.principal(),
                isStatus,
                grants.apply(origin).allow(origin.principal(), Permission.CREATE_GRANT, "*")))
        : submitter;
  }

  /** Ends a request that has waited for the worker until its deadline. */
  private void dropIfLate(PendingCall<?, ?> asking) {
    if (submitter.nanos() - asking.deadline() >= 0) {
      throw new RequestFailedException(RequestFailure.OVERLOADED);
    }
  }

  private <Q extends Message, A extends Message> CompletableFuture<CommandOutcome> propose(
      PendingCall<Q, A> asking, Settled settled, int attempts) {
    Operation<Q, A, ?> operation = asking.route().operation();
    ParsedRequest.Change change = operation.read(asking.logged(), settled);
    return submitterOf(asking)
        .submit(
            asking.submission(),
            new CommandBody.Request(
                asking.route().schema().number(),
                CanonicalMessages.bytesOf(asking.logged()),
                settled))
        .thenCompose(outcome -> {
          Rejection rejection = outcome.rejection();
          RejectionReason reason = rejection == null ? null : rejection.reason();
          if (reason == RejectionReason.VERSION_TAKEN || reason == RejectionReason.EPOCH_STALE) {
            return submit(asking, reason, attempts - 1);
          }
          return reason == RejectionReason.ARCHIVE_IMAGE_REQUIRED
              ? missing
                  .make(asking.submission(), change, asking.route().schema().permissions().get(0))
                  .thenComposeAsync(
                      made -> {
                        // Only this command makes its escrow copy when it is settled.
                        if (change instanceof ParsedRequest.ChangeKey of
                            && of.command() instanceof KeyCommand.Archive) {
                          dropIfLate(asking);
                        }
                        return submit(asking, reason, attempts - 1);
                      },
                      worker)
              : CompletableFuture.completedFuture(outcome);
        });
  }
}
