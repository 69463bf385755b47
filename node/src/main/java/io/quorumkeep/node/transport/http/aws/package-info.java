// SPDX-License-Identifier: Apache-2.0
/**
 * The protocol of AWS KMS: JSON 1.1 with Signature Version 4, and one action of STS.
 * docs/guides/aws-kms.md says how it maps.
 *
 * <p>Each action becomes requests of the public API, so no rule of keys, grants or audit is here.
 * An action names the parameters that it honors, and all others are refused.
 */
@NullMarked
package io.quorumkeep.node.transport.http.aws;

import org.jspecify.annotations.NullMarked;
