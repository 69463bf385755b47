// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.backup.s3.S3Folder;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/** A real S3 server on loopback, with one versioned bucket. */
public final class SeaweedS3Server implements AutoCloseable {
  public static final String BUCKET = "backups";

  private static final String ACCESS_KEY = "backup";
  private static final String SECRET_KEY = "secret-of-a-test";

  private final Map<String, String> environment;
  private final ShellJob job;
  private final S3Client client;

  /** Starts it, and points all later commands of {@code user} to it. */
  public SeaweedS3Server(ThirdPartyClients user) {
    List<Integer> ports = Ports.free(8);
    String endpoint = "http://127.0.0.1:" + ports.get(0);
    environment =
        Map.of(
            "AWS_ENDPOINT_URL",
            endpoint,
            "AWS_REGION",
            Region.US_EAST_1.id(),
            "AWS_ACCESS_KEY_ID",
            ACCESS_KEY,
            "AWS_SECRET_ACCESS_KEY",
            SECRET_KEY,
            "AWS_EC2_METADATA_DISABLED",
            "true");
    environment.forEach(user::set);
    job = user.start(command(ports));
    client = connect(endpoint);
    Await.until(
        "the S3 server responds", Duration.ofMinutes(2), () -> succeeds(client::listBuckets));
    client.createBucket(create -> create.bucket(BUCKET));
    client.putBucketVersioning(put ->
        put.bucket(BUCKET)
            .versioningConfiguration(
                versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
    // The gateway can respond before it has a volume to write to.
    Await.until(
        "the S3 server accepts writes", Duration.ofMinutes(2), () -> succeeds(this::writeProbe));
  }

  /** A client with the credentials of this server. */
  public static S3Client connect(String endpoint) {
    return S3Client.builder()
        .httpClientBuilder(UrlConnectionHttpClient.builder())
        .endpointOverride(URI.create(endpoint))
        .forcePathStyle(true)
        .region(Region.US_EAST_1)
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create(ACCESS_KEY, SECRET_KEY)))
        .build();
  }

  private void writeProbe() {
    client.putObject(put -> put.bucket(BUCKET).key("probe"), RequestBody.fromString("ready"));
  }

  private static String command(List<Integer> ports) {
    return String.format(
        Locale.ROOT,
        """
        mkdir seaweed
        exec weed server -dir=seaweed -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false \
        -master.volumeSizeLimitMB=256 -master.electionTimeout=1s -volume.max=32 \
        -volume.minFreeSpace=64MiB -volume.preStopSeconds=0 -filer.localSocket=filer.sock \
        -s3 -s3.ip.bind=127.0.0.1 -s3.port.iceberg=0 -s3.localSocket=s3.sock \
        -s3.port=%d -s3.port.grpc=%d -master.port=%d -master.port.grpc=%d \
        -volume.port=%d -volume.port.grpc=%d -filer.port=%d -filer.port.grpc=%d
        """,
        ports.toArray());
  }

  private boolean succeeds(Runnable request) {
    try {
      request.run();
      return true;
    } catch (SdkException e) {
      if (!job.isAlive()) {
        throw new IllegalStateException("the S3 server has ended:\n" + job.output(), e);
      }
      return false;
    }
  }

  /** What a process needs to reach the server. */
  public Map<String, String> environment() {
    return environment;
  }

  public S3Folder folder(String prefix) {
    return new S3Folder(client, BUCKET, prefix + "/");
  }

  @Override
  public void close() {
    client.close();
    job.close();
  }
}
