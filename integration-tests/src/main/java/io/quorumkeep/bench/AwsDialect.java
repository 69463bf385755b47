// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** The API of AWS KMS. The load signs a request once, but the node checks it every time. */
final class AwsDialect implements HttpApiDialect {
  private final AwsCredentialsIdentity credential;

  AwsDialect(String id, String secret) {
    this.credential = AwsCredentialsIdentity.create(id, secret);
  }

  @Override
  public String resultField() {
    return "CiphertextBlob";
  }

  @Override
  public boolean offers(CryptoWorkload workload, CallMode mode) {
    return mode.keysPerCall() == 1;
  }

  @Override
  public RawHttpRequest request(CryptoWorkload workload, CallMode mode, String keyId) {
    String field =
        workload.encrypts()
            ? "\"Plaintext\":\"" + workload.base64() + "\""
            : "\"NumberOfBytes\":" + workload.bytes();
    String body = "{\"KeyId\":\"" + keyId + "\"," + field + "}";
    SdkHttpRequest request =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.POST)
            .uri(URI.create("https://" + RawHttpRequest.HOST + "/"))
            .putHeader("Content-Type", "application/x-amz-json-1.1")
            .putHeader(
                "X-Amz-Target",
                workload.encrypts() ? "TrentService.Encrypt" : "TrentService.GenerateDataKey")
            .build();
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    AwsV4HttpSigner.create()
        .sign(signing ->
            signing
                .identity(credential)
                .request(request)
                .payload(ContentStreamProvider.fromUtf8String(body))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "kms")
                .putProperty(AwsV4HttpSigner.REGION_NAME, BenchRequests.NAMESPACE))
        .request()
        .forEachHeader((name, values) -> headers.put(name, values.get(0)));
    headers.remove("Host");
    return RawHttpRequest.post("/", headers, body);
  }
}
