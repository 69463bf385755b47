// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import org.jspecify.annotations.Nullable;

/**
 * Reads credentials from a profile of the AWS CLI, for the AWS KMS seal. The command line provides
 * it as a service, so that a node loads the AWS SDK only if it uses a profile.
 */
public interface AwsProfiles {
  /**
   * Resolves a profile, whether it has access keys, a role, a process or IAM Identity Center.
   *
   * @throws IllegalStateException if it gives no credentials
   */
  Credentials resolve(String profile);

  /** What signs a request to AWS. */
  record Credentials(String accessKeyId, String secretAccessKey, @Nullable String sessionToken) {
    @Override
    public String toString() {
      return "Credentials(redacted)";
    }
  }
}
