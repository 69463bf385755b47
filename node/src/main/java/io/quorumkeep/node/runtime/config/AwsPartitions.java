// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import java.util.Map;

/** The partitions of AWS. A test compares them with those of the SDK that S3 uses. */
public final class AwsPartitions {
  /** The DNS suffix of each partition. */
  public static final Map<String, String> DOMAINS =
      Map.of(
          "aws", "amazonaws.com",
          "aws-us-gov", "amazonaws.com",
          "aws-cn", "amazonaws.com.cn",
          "aws-eusc", "amazonaws.eu",
          "aws-iso", "c2s.ic.gov",
          "aws-iso-b", "sc2s.sgov.gov",
          "aws-iso-e", "cloud.adc-e.uk",
          "aws-iso-f", "csp.hci.ic.gov");

  private AwsPartitions() {}
}
