// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static io.quorumkeep.node.transport.kmip.KmipTestClient.request;

import io.grpc.Status;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.runtime.time.SystemTime;
import io.quorumkeep.node.transport.kmip.operations.KmipExchange;
import io.quorumkeep.node.transport.kmip.operations.KmipSession;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.node.transport.kmip.wire.TtlvDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * What must hold for any bytes. {@code deploy/bin/fuzz} has Jazzer call this, and {@link
 * KmipPropertiesTest} calls it with seeded mutations. What decodes goes on to a node in memory.
 */
public final class KmipFuzzer implements AutoCloseable {
  /** After so many messages the node is replaced, because its log and store only grow. */
  private static final int MESSAGES_PER_NODE = 5_000;

  private static final int MAX_MESSAGE = 1 << 20;
  private static final String ACTIVE = "@ActivationDate=2020-01-01T00:00:00Z";
  private static final String AES =
      "Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES"
          + (" @CryptographicLength=128 @x-a=1 " + ACTIVE + "}");
  private static final String PAIR =
      "CreateKeyPair CommonTemplateAttribute{@CryptographicAlgorithm=EC @CryptographicLength=256 "
          + (ACTIVE + "} PublicKeyTemplateAttribute{@ObjectGroup=\"g\"}");
  private static final String TAGGED =
      "Register ObjectType=SecretData Attributes{Description=\"d\" Sensitive=false}"
          + " SecretData{SecretDataType=Password KeyBlock{KeyFormatType=Opaque"
          + " KeyValue{KeyMaterial=#0102}}}";
  private static final String REVOKE =
      "Revoke RevocationReason{RevocationReasonCode=KeyCompromise RevocationMessage=\"m\"}"
          + " CompromiseOccurrenceDate=2020-01-01T00:00:00Z";
  private static final String GCM = " CryptographicParameters{BlockCipherMode=GCM TagLength=16} ";

  /** Where mutation begins. Batches reach their objects through the placeholder. */
  static final List<Ttlv> SAMPLES =
      List.of(
          request("1.0", AES, "Get KeyFormatType=Raw", "GetAttributes", "GetAttributeList"),
          request("1.1", AES, "AddAttribute @Name=\"n\"", "DeleteAttribute AttributeName=\"Name\""),
          request("1.2", AES, "ModifyAttribute @x-a=2001-01-01T00:00:00Z", "ReKey Offset=60s"),
          request("1.3", AES, "AddAttribute @DeactivationDate=2100-01-01T00:00:00Z", "ReKey"),
          request("1.4", AES, "Encrypt" + GCM + "Data=#01", "Decrypt Data=#02 IVCounterNonce=#03"),
          request("1.4", AES, "Check CryptographicUsageMask=Encrypt", REVOKE, "Destroy"),
          request(
              "1.4", PAIR, "Sign Data=#01", "Get", "SignatureVerify Data=#01 SignatureData=#02"),
          request(
              "1.4", PAIR, "Locate MaximumItems=1 @ObjectGroup=\"g\"", "Get", REVOKE, "Destroy"),
          request(
              "1.4", AES.replace("@x-a=1", "@CryptographicUsageMask=MACGenerate"), "MAC Data=#01"),
          request("1.4", "Locate MaximumItems=2 OffsetItems=1 @State=Active @InitialDate=$NOW"),
          request(
              "1.4", "Register ObjectType=Template TemplateAttribute{} Template{@x-a=1}", "Get"),
          request("2.0", TAGGED, "Activate", "Get", "SetAttribute NewAttribute{Comment=\"c\"}"),
          request("2.1", TAGGED, "DeleteAttribute AttributeReference=Description", "GetAttributes"),
          request("2.1", "DiscoverVersions", "Query QueryFunction=QueryObjects"),
          request("2.1", "RNGRetrieve DataLength=1", "Interop InteropFunction=Begin"));

  private static @Nullable KmipFuzzer running;

  private final Set<Status.Code> codes = ConcurrentHashMap.newKeySet();
  private final SingleNode node = SingleNode.start();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final KmipSession session =
      new KmipSession(
          new Origin(SingleNode.ADMIN, SingleNode.NODE),
          "db",
          node.gateway(),
          Duration.ofMinutes(1),
          /* opaqueEncryption= */ true,
          new SystemTime(),
          thread,
          (service, operation, code, nanos) -> codes.add(code));
  private int messages;

  /** Writes the samples into a directory, for Jazzer. */
  public static void main(String[] arguments) throws IOException {
    for (int i = 0; i < SAMPLES.size(); i++) {
      Files.write(Path.of(arguments[0], "sample-" + i), SAMPLES.get(i).encode());
    }
  }

  public static void fuzzerTestOneInput(byte[] bytes) {
    if (running != null && running.messages == MESSAGES_PER_NODE) {
      running.close();
      running = null;
    }
    if (running == null) {
      running = new KmipFuzzer();
    }
    running.check(bytes);
  }

  /** The response; null if the bytes are not TTLV. */
  @Nullable Ttlv check(byte[] bytes) {
    ProtocolVersion.guess(ByteBuffer.wrap(bytes));
    Ttlv request;
    try {
      request = TtlvDecoder.decode(ByteBuffer.wrap(bytes));
    } catch (KmipException refused) {
      require(refused.reason() == ResultReason.INVALID_MESSAGE, "the reason is Invalid Message");
      return null;
    }
    require(request.size() == bytes.length, "every byte belongs to an item");
    require(isDecodedAsEncoded(request), "the request is decoded as it is encoded");
    messages++;
    Ttlv response =
        KmipExchange.answer(session, request, MAX_MESSAGE, size -> true).join().orElseThrow();
    require(response.encode().length <= MAX_MESSAGE, "the response is within its limit");
    require(
        !codes.remove(Status.Code.INTERNAL),
        "no internal error: " + KmipTestClient.messagesIn(response));
    return response;
  }

  private static boolean isDecodedAsEncoded(Ttlv item) {
    return TtlvDecoder.decode(ByteBuffer.wrap(item.encode())).equals(item);
  }

  private static void require(boolean holds, String property) {
    if (!holds) {
      throw new AssertionError("violated: " + property);
    }
  }

  @Override
  public void close() {
    thread.shutdown();
    node.close();
  }
}
