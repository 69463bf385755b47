// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.s3;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/**
 * Finds S3 by the variables and files that all tools for AWS read. The library looks for the
 * credentials and the endpoint. Only what it does not do by itself is here.
 */
final class S3Connection {
  /** PEM: the CAs that are trusted instead of those of Java. */
  private static final String AUTHORITIES = "AWS_CA_BUNDLE";

  /** For one part, before it is sent again. Java alone would wait forever until it is taken. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private S3Connection() {}

  /** The connection lasts as long as the process. */
  static S3Client open(Map<String, String> environment) {

    String endpoint =
        environment.getOrDefault(
            "AWS_ENDPOINT_URL_S3", environment.getOrDefault("AWS_ENDPOINT_URL", ""));

    String authorities = environment.getOrDefault(AUTHORITIES, "");

    S3ClientBuilder builder =
        builder()
            .httpClient(
                AwsHttpClient.of(
                    environment,
                    authorities.isEmpty() ? null : Path.of(authorities),
                    endpoint.startsWith("http:") ? "http" : "https"))
            .region(
                region(
                    new AwsRegionProviderChain(
                        new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())));
    String kmsKey = environment.getOrDefault("AWS_S3_SSE_KMS_KEY_ID", "");
    if (!kmsKey.isEmpty()) {
      builder.overrideConfiguration(
          builder.overrideConfiguration().toBuilder()
              .addExecutionInterceptor(new KmsEncryption(kmsKey))
              .build());
    }
    S3Client client = builder.build();
    // Other servers than those of AWS seldom have a name in the DNS for each bucket.
    if (client.serviceClientConfiguration().endpointOverride().isPresent()) {
      return builder.forcePathStyle(true).build();
    }
    // Only the machine knows its partition, such as GovCloud, if no setting names a region.
    return builder.region(region(new DefaultAwsRegionProviderChain())).build();
  }

  /** Not every server knows the newer checksums. A backup has digests of its own. */
  static S3ClientBuilder builder() {
    return S3Client.builder()
        .crossRegionAccessEnabled(true)
        .overrideConfiguration(common ->
            common
                .apiCallAttemptTimeout(TIMEOUT)
                .retryStrategy(retries -> retries.retryOnException(S3Connection::isConflict)))
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
  }

  /** AWS asks for a retry if two conditional writes overlap. */
  private static boolean isConflict(Throwable failure) {
    return failure instanceof S3Exception refusal
        && refusal.awsErrorDetails() != null
        && "ConditionalRequestConflict".equals(refusal.awsErrorDetails().errorCode());
  }

  /** AWS says where a bucket is if it is not in this region. Other servers do not care. */
  private static Region region(AwsRegionProviderChain sources) {
    try {
      return sources.getRegion();
    } catch (SdkClientException e) {
      return Region.US_EAST_1;
    }
  }

  /** Some bucket policies refuse a write that does not name their key. */
  private record KmsEncryption(String key) implements ExecutionInterceptor {
    @Override
    public SdkRequest modifyRequest(Context.ModifyRequest context, ExecutionAttributes attributes) {
      if (context.request() instanceof PutObjectRequest put) {
        return put.toBuilder()
            .serverSideEncryption(ServerSideEncryption.AWS_KMS)
            .ssekmsKeyId(key)
            .build();
      }
      return context.request() instanceof CreateMultipartUploadRequest create
          ? create.toBuilder()
              .serverSideEncryption(ServerSideEncryption.AWS_KMS)
              .ssekmsKeyId(key)
              .build()
          : context.request();
    }
  }
}
