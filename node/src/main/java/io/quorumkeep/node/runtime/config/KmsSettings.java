// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import io.quorumkeep.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys in external key management services that can unseal a node. Holds no secret.
 *
 * @param timeout of one HTTP request
 * @param checkInterval how often an unsealed node checks that it could unseal again
 */
public record KmsSettings(List<Key> keys, Duration timeout, Duration checkInterval) {
  public KmsSettings {
    keys = List.copyOf(keys);
  }

  /** A key in one service. */
  public sealed interface Key {
    /** Identifies its envelope in the epoch file, so the format must never change. */
    String providerName();
  }

  /** A key behind the transit API. Its name omits the address, so that the server can move. */
  public record Transit(
      String address,
      @Nullable String namespace,
      String mount,
      String key,
      @Nullable Path ca,
      @Nullable TlsFiles clientCertificate,
      TransitLogin login)
      implements Key {
    @Override
    public String providerName() {
      return "transit key " + (namespace == null ? "" : namespace + "/") + mount + "/" + key;
    }
  }

  /** At most one of the files is set. With none, the node logs in by its client certificate. */
  public record TransitLogin(
      @Nullable Path tokenFile,
      @Nullable Path jwtFile,
      @Nullable Path secretIdFile,
      @Nullable String roleId,
      @Nullable String role,
      String authMount) {}

  /** Where a cloud's KMS and metadata service are. No URL ends with a slash. */
  public record Endpoints(String kms, String metadata, @Nullable Path ca) {}

  /** Where the AWS seal gets its credentials. */
  public enum AwsCredentials {
    ENVIRONMENT,
    WEB_IDENTITY,
    CONTAINER,
    PROFILE,
    INSTANCE
  }

  /**
   * A key in AWS KMS, by its ARN.
   *
   * @param credentials null for the first source that the environment configures
   */
  public record Aws(
      String key,
      String region,
      Endpoints endpoints,
      String stsEndpoint,
      @Nullable AwsCredentials credentials)
      implements Key {
    /** Replaces the default endpoints. In GovCloud, that of STS is a FIPS endpoint already. */
    public Aws withFips() {
      String kms = endpoints.kms().replace("//kms." + region + ".", "//kms-fips." + region + ".");
      String sts =
          key.startsWith("arn:aws-us-gov:")
              ? stsEndpoint
              : stsEndpoint.replace("//sts." + region + ".", "//sts-fips." + region + ".");
      return new Aws(
          key, region, new Endpoints(kms, endpoints.metadata(), endpoints.ca()), sts, credentials);
    }

    @Override
    public String providerName() {
      return "AWS KMS " + key;
    }
  }

  /** A key in Google Cloud KMS, by its resource name. */
  public record Gcp(String key, Endpoints endpoints) implements Key {
    @Override
    public String providerName() {
      return "Google Cloud KMS " + key;
    }
  }

  /** A key in Azure Key Vault, by its URL. */
  public record Azure(String key, Endpoints endpoints, @Nullable String clientId) implements Key {
    @Override
    public String providerName() {
      return "Azure Key Vault " + key;
    }
  }
}
