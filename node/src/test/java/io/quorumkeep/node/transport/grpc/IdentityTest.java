// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.quorumkeep.node.crypto.bc.CertifiedKey;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.KeyServiceGrpc;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Who gets in. */
class IdentityTest {
  private static final String TLS_13 = "TLSv1.3";
  private static final String ADMIN = "spiffe://quorumkeep.test/admin";
  private static final List<KeyPurposeId> CLIENT = List.of(KeyPurposeId.id_kp_clientAuth);

  private static final AtomicInteger FAILED_HANDSHAKES = new AtomicInteger();

  private static ApiFixture api;

  private static final class Handshakes implements CallObserver {
    @Override
    public void finished(String service, String method, Status.Code code, long nanos) {
      // Other tests look at calls.
    }

    @Override
    public void handshakeFailed() {
      FAILED_HANDSHAKES.incrementAndGet();
    }
  }

  @BeforeAll
  static void start() {
    api = ApiFixture.start(ApiLimits.DEFAULTS, new Handshakes());
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static void status(ManagedChannel channel) {
    var unused =
        ClusterServiceGrpc.newBlockingStub(channel)
            .withDeadlineAfter(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS)
            .getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
  }

  /** The connection itself comes to nothing. */
  private static void assertNoConnection(@Nullable CertifiedKey key, String protocol) {
    ManagedChannel channel = api.connect(key, protocol);
    int before = api.server().connections();
    int failedBefore = FAILED_HANDSHAKES.get();

    StatusRuntimeException failure =
        catchThrowableOfType(StatusRuntimeException.class, () -> status(channel));

    assertThat(failure).isNotNull();
    assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(api.server().connections()).isLessThanOrEqualTo(before);
    await().untilAsserted(() -> assertThat(FAILED_HANDSHAKES.get()).isGreaterThan(failedBefore));
  }

  /** The connection is there, but nobody is known to be at its other end. */
  private static void assertNobody(CertifiedKey key, String complaint) {
    ManagedChannel channel = api.connect(key, TLS_13);

    ApiFixture.Refusal refusal = refusal(() -> status(channel));

    assertThat(refusal.code()).isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(refusal.reason()).isEqualTo("INVALID_IDENTITY");
    assertThat(refusal.status().getMessage()).contains(complaint);
  }

  @Test
  void givenClientOfTheCa_whenItCalls_thenItIsServed() {
    status(api.connect(api.pki().client("admin"), TLS_13));
  }

  @Test
  void givenNoCertificate_whenConnecting_thenRefused() {
    assertNoConnection(null, TLS_13);
  }

  @Test
  void givenCertificateOfAnotherCa_whenConnecting_thenRefused() {
    assertNoConnection(api.pki().strangersClient("admin"), TLS_13);
  }

  @Test
  void givenACertificate_whenItIsVerified_thenNoEventLoopDoesThat() {
    Queue<String> threads = new ConcurrentLinkedQueue<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            threads.add(event.getThreadName());
          }
        };
    Logger logger =
        (Logger)
            LoggerFactory.getLogger(
                "io.quorumkeep.node.transport.netty.CertificateRejectionLogger");
    appender.start();
    logger.setLevel(Level.WARN);
    logger.addAppender(appender);
    try {
      assertNoConnection(api.pki().server(), TLS_13);
    } finally {
      logger.detachAppender(appender);
      logger.setLevel(null);
    }

    assertThat(threads).isNotEmpty().allMatch(thread -> thread.startsWith("handshakes"));
  }

  @Test
  void givenCertificateOfThePeerPlane_whenConnecting_thenRefused() {
    assertNoConnection(api.pki().peer(), TLS_13);
  }

  @Test
  void givenCertificateOfServer_whenConnecting_thenRefused() {
    assertNoConnection(api.pki().server(), TLS_13);
  }

  @Test
  void givenTls12_whenConnecting_thenRefused() {
    assertNoConnection(api.pki().client("admin"), "TLSv1.2");
  }

  @Test
  void givenNoUri_whenCalling_thenTheCommonNameDoesNotCount() {
    assertNobody(api.pki().odd("admin", List.of(), CLIENT), "has 0");
  }

  @Test
  void givenTwoUris_whenCalling_thenNobody() {
    assertNobody(
        api.pki().odd("x", List.of(ADMIN, "spiffe://quorumkeep.test/other"), CLIENT), "has 2");
  }

  @Test
  void givenTheSameUriTwice_whenCalling_thenNobody() {
    assertNobody(api.pki().odd("x", List.of(ADMIN, ADMIN), CLIENT), "has 2");
  }

  @Test
  void givenUriOfAnotherTrustDomain_whenCalling_thenNobody() {
    assertNobody(
        api.pki().odd("x", List.of("spiffe://quorumkeep.test.evil/admin"), CLIENT),
        "another trust domain");
  }

  @Test
  void givenUriThatIsNoSpiffeId_whenCalling_thenNobody() {
    assertNobody(
        api.pki().odd("x", List.of("https://quorumkeep.test/admin"), CLIENT),
        "another trust domain");
    assertNobody(
        api.pki().odd("x", List.of("spiffe://quorumkeep.test/a/../admin"), CLIENT),
        "not a SPIFFE ID");
  }

  @Test
  void givenCertificateForNoPurpose_whenCalling_thenNobody() {
    assertNobody(api.pki().odd("x", List.of(ADMIN), List.of()), "clientAuth");
  }

  @Test
  void givenHealth_whenAskedByClients_thenTheyAreToldByServiceName() {
    HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(api.client("anyone"));

    assertThat(health.check(HealthCheckRequest.getDefaultInstance()).getStatus())
        .isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
    assertThat(
            health
                .check(
                    HealthCheckRequest.newBuilder().setService(KeyServiceGrpc.SERVICE_NAME).build())
                .getStatus())
        .isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
    assertThat(
            refusal(() -> health.check(HealthCheckRequest.newBuilder().setService("other").build()))
                .reason())
        .isEqualTo("SERVICE_UNKNOWN");
  }

  @Test
  void givenHealth_whenAskedByNobody_thenRefused() {
    ManagedChannel channel = api.connect(api.pki().odd("x", List.of(), CLIENT), TLS_13);

    assertThat(
            refusal(() ->
                    HealthGrpc.newBlockingStub(channel)
                        .check(HealthCheckRequest.getDefaultInstance()))
                .reason())
        .isEqualTo("INVALID_IDENTITY");
  }
}
