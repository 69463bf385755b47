// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.s3;

import io.quorumkeep.common.AwsProfiles;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;

/** Gives the AWS KMS seal the same profiles that S3 accepts. */
public final class SdkAwsProfiles implements AwsProfiles {
  @Override
  public Credentials resolve(String profile) {
    try (ProfileCredentialsProvider provider = ProfileCredentialsProvider.create(profile)) {
      AwsCredentials found = provider.resolveCredentials();
      return new Credentials(
          found.accessKeyId(),
          found.secretAccessKey(),
          found instanceof AwsSessionCredentials session ? session.sessionToken() : null);
    } catch (SdkException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}
