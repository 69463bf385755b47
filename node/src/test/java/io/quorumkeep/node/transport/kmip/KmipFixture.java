// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.quorumkeep.common.KmipPermissions;
import io.quorumkeep.node.AdjustableTime;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.crypto.bc.CertifiedKey;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.transport.grpc.TestPki;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A node in this process with its KMIP plane on a loopback port, and clients of it. */
final class KmipFixture implements AutoCloseable {
  static final int MAX_MESSAGE = 64 << 10;

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final TestPki pki = new TestPki();
  private final List<KmipTestClient> clients = new ArrayList<>();
  private final AdjustableTime time = new AdjustableTime();
  private final AtomicInteger expiryWarnings = new AtomicInteger();
  private final SingleNode node;
  private final KmipServer plane;

  enum Option {
    TLS_12,
    OPAQUE_ENCRYPTION
  }

  /** Serves a node, and closes it in the end. */
  KmipFixture(SingleNode node, Path directory, Option... options) {
    List<Option> chosen = List.of(options);
    this.node = node;
    this.plane =
        new KmipServer(
            new KmipSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                TestPki.DOMAIN,
                pki.serverFiles(directory),
                chosen.contains(Option.TLS_12),
                chosen.contains(Option.OPAQUE_ENCRYPTION),
                MAX_MESSAGE,
                256,
                TIMEOUT,
                TIMEOUT,
                new ProxyProtocol(source -> false)),
            node.gateway(),
            new CallObserver() {
              @Override
              public void finished(String service, String method, Status.Code code, long nanos) {}

              @Override
              public void kmipCertificateExpiring() {
                expiryWarnings.incrementAndGet();
              }
            },
            time);
    plane.start();
  }

  SingleNode node() {
    return node;
  }

  /** Lets the plane's request timeout pass again and again, until something is done. */
  void timeOutUntil(CompletableFuture<?> something) {
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          time.spend(TIMEOUT);
          return something.isDone();
        });
  }

  AdjustableTime time() {
    return time;
  }

  int expiryWarnings() {
    return expiryWarnings.get();
  }

  TestPki pki() {
    return pki;
  }

  void admin(Message request) {
    node.ask(SingleNode.ADMIN, request);
  }

  /** A client with the permissions that {@code kmip enroll} gives, and perhaps more. */
  KmipTestClient enroll(String namespace, Permission... more) {
    String principal = "spiffe://" + TestPki.DOMAIN + "/kmip/" + namespace + "/host";
    admin(
        grant(namespace, principal, "namespaces/" + namespace + "/keys/*")
            .addAllPermissions(KmipPermissions.ON_NAMESPACE)
            .addAllPermissions(List.of(more))
            .build());
    admin(
        grant(namespace + "-random", principal, "*")
            .addPermissions(Permission.PERMISSION_GENERATE_RANDOM_BYTES)
            .build());
    return connect(namespace);
  }

  private static CreateGrantRequest.Builder grant(String id, String principal, String resource) {
    return CreateGrantRequest.newBuilder()
        .setGrantId(id)
        .setEffect(Effect.EFFECT_ALLOW)
        .setPrincipal(principal)
        .setResource(resource);
  }

  /** Another connection of that client. */
  KmipTestClient connect(String namespace) {
    return connect(pki.client("kmip/" + namespace + "/host"));
  }

  KmipTestClient connect(@Nullable CertifiedKey certificate, String... protocols) {
    KmipTestClient client = new KmipTestClient(pki.tls(certificate), plane.port(), protocols);
    clients.add(client);
    return client;
  }

  /** Creates an active AES key with more attributes of 1.x, and keeps its identifier in $key. */
  static void createAes(KmipTestClient client, String attributes) {
    client.play(
        """
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
            @CryptographicLength=256 @ActivationDate=2020-01-01T00:00:00Z %s}
        < Create ObjectType=SymmetricKey ID=$key
        """,
        attributes);
  }

  /** The name of the key that a variable of a client of the namespace "db" identifies. */
  static String keyName(KmipTestClient client, String variable) {
    return "namespaces/db/keys/" + client.variable(variable).asText();
  }

  /** The audit records after a sequence number, without the one that reading them makes. */
  List<AuditRecord> recordsAfter(long sequence) {
    long last = node.auditSequence();
    List<AuditRecord> records = new ArrayList<>();
    for (long next = sequence + 1; next <= last; ) {
      ListAuditRecordsResponse page =
          (ListAuditRecordsResponse)
              node.ask(
                  SingleNode.ADMIN,
                  ListAuditRecordsRequest.newBuilder().setFromSequence(next).build());
      page.getRecordsList().stream()
          .filter(each -> each.getSequence() <= last)
          .forEach(records::add);
      next = page.getNextSequence();
    }
    return records;
  }

  /** Lets a namespace have RSA keys of 2048 bits. */
  void allowRsa2048(String namespace) {
    String approver = "spiffe://" + TestPki.DOMAIN + "/approver";
    String proposal = "proposals/" + namespace;
    GuardedAction action =
        GuardedAction.newBuilder()
            .setOperation(GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY)
            .setResource("namespaces/" + namespace)
            .setPolicy(NamespacePolicy.newBuilder().setMinimumStrengthBits(112))
            .build();
    admin(
        grant(namespace + "-approver", approver, "*")
            .addPermissions(Permission.PERMISSION_APPROVE_PROPOSAL)
            .build());
    admin(CreateProposalRequest.newBuilder().setProposalId(namespace).setAction(action).build());
    node.ask(
        new Principal(approver), ApproveProposalRequest.newBuilder().setName(proposal).build());
    admin(
        SetNamespacePolicyRequest.newBuilder()
            .setName(action.getResource())
            .setPolicy(action.getPolicy())
            .setProposal(proposal)
            .build());
  }

  @Override
  public void close() {
    clients.forEach(KmipTestClient::close);
    plane.close();
    node.close();
  }
}
