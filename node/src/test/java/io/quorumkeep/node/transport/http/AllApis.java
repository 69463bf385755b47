// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.node.transport.http.aws.KmsUser;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.KeyUsage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** One node, and its administrator as a client of each API. In a body, ' stands for ". */
final class AllApis implements AutoCloseable {
  static final String KEYS = "namespaces/pay/keys/";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpFixture http;
  private final ApiFixture grpc;
  private final KmsUser aws;

  AllApis(Path directory) {
    SingleNode node = SingleNode.start();
    http = HttpFixture.withLargeBodies(node, directory);
    grpc = ApiFixture.of(node);
    aws = KmsUser.of(http, "admin");
  }

  /** A response over HTTP. */
  record Reply(int code, String body) {
    /** The body of a successful response. */
    JsonNode ok() {
      assertThat(code).as(() -> body.substring(0, Math.min(body.length(), 300))).isEqualTo(200);
      try {
        return JSON.readTree(body);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** The bytes at a JSON pointer, without the prefix that Vault gives them. */
    ByteString bytes(String pointer) {
      String text = ok().at(pointer).textValue();
      return ByteString.copyFrom(
          Base64.getDecoder().decode(text.substring(text.lastIndexOf(':') + 1)));
    }
  }

  static String base64(ByteString bytes) {
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  void create(String key, KeyAlgorithm algorithm, KeyUsage... usages) {
    var unused =
        KeyServiceGrpc.newBlockingStub(grpc.client("admin"))
            .createKey(
                CreateKeyRequest.newBuilder()
                    .setParent("namespaces/pay")
                    .setKeyId(key)
                    .setAlgorithm(algorithm)
                    .addAllUsages(List.of(usages))
                    .build());
  }

  CryptoServiceGrpc.CryptoServiceBlockingStub grpc() {
    return CryptoServiceGrpc.newBlockingStub(grpc.client("admin"));
  }

  Reply json(String path, Object body) {
    return post(http.request("/v1/" + path).header("Content-Type", "application/json"), body);
  }

  Reply get(String path) {
    return reply(http.send("admin", http.request("/v1/" + path)));
  }

  Reply vault(String path, Object body) {
    return post(http.request("/v1/pay/" + path).header("X-Vault-Request", "true"), body);
  }

  Reply aws(String action, Object body) {
    return reply(aws.send(aws.signed(action, "%s", body)));
  }

  private Reply post(HttpRequest.Builder request, Object body) {
    String json = body.toString().replace('\'', '"');
    return reply(http.send("admin", request.POST(HttpRequest.BodyPublishers.ofString(json))));
  }

  private static Reply reply(HttpResponse<String> answer) {
    return new Reply(answer.statusCode(), answer.body());
  }

  @Override
  public void close() {
    http.plane().close();
    grpc.close();
  }
}
