// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.AwsProfiles;
import io.quorumkeep.node.runtime.config.AwsPartitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;

/** The AWS KMS seal accepts what the SDK accepts for S3. */
class AwsDefaultsTest {
  @Test
  void givenRegionOfTheSdk_whenASealNamesIt_thenItsPartitionIsKnown() {
    assertThat(Region.regions())
        .map(PartitionMetadata::of)
        .allSatisfy(
            each -> assertThat(AwsPartitions.DOMAINS).containsEntry(each.id(), each.dnsSuffix()));
  }

  @Test
  void givenProfile_whenTheSealAsks_thenItGetsTheCredentials(@TempDir Path home)
      throws IOException {
    String profile = "[seal]\naws_access_key_id=ID\naws_secret_access_key=secret\n";
    System.setProperty(
        "aws.sharedCredentialsFile", Files.writeString(home.resolve("aws"), profile).toString());
    try {
      assertThat(ServiceLoader.load(AwsProfiles.class).findFirst().orElseThrow().resolve("seal"))
          .isEqualTo(new AwsProfiles.Credentials("ID", "secret", null));
    } finally {
      System.clearProperty("aws.sharedCredentialsFile");
    }
  }
}
