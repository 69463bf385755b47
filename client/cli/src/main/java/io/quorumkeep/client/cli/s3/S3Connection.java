// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.s3;

import io.quorumkeep.tls.ReloadingTrustManager;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.TlsTrustManagersProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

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
    UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder();
    String endpoint =
        environment.getOrDefault(
            "AWS_ENDPOINT_URL_S3", environment.getOrDefault("AWS_ENDPOINT_URL", ""));
    // The library reads the proxy of one scheme, and by default that of HTTP.
    http.proxyConfiguration(proxy -> proxy.scheme(endpoint.startsWith("http:") ? "http" : "https"));
    String authorities = environment.getOrDefault(AUTHORITIES, "");
    if (!authorities.isEmpty()) {
      http.tlsTrustManagersProvider(trusting(Path.of(authorities)));
    }
    S3ClientBuilder builder =
        builder()
            .httpClientBuilder(http)
            .region(
                region(
                    new AwsRegionProviderChain(
                        new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())));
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
        .overrideConfiguration(common -> common.apiCallAttemptTimeout(TIMEOUT))
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
  }

  /** AWS says where a bucket is if it is not in this region. Other servers do not care. */
  private static Region region(AwsRegionProviderChain sources) {
    try {
      return sources.getRegion();
    } catch (SdkClientException e) {
      return Region.US_EAST_1;
    }
  }

  private static TlsTrustManagersProvider trusting(Path file) {
    try {
      TrustManager[] trust = {new ReloadingTrustManager("CA", file)};
      return () -> trust;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "the file " + file + " named by " + AUTHORITIES + " contains no certificates", e);
    }
  }
}
