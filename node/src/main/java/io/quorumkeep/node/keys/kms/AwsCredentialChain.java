// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.kms;

import io.quorumkeep.common.AwsProfiles;
import io.quorumkeep.common.AwsProfiles.Credentials;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.keys.seal.UnsealException;
import io.quorumkeep.node.runtime.config.KmsSettings;
import io.quorumkeep.node.runtime.config.KmsSettings.AwsCredentials;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds AWS credentials: access keys in the environment, web identity (IRSA), the container agent
 * (EKS Pod Identity, ECS), a profile, or IMDSv2. Unless the settings name one, the first that is
 * configured is used. Its failure is final.
 */
final class AwsCredentialChain {
  private static final String FULL_URI = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
  private static final String RELATIVE_URI = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
  private static final String ECS_ENDPOINT = "AWS_CONTAINER_SERVICE_ENDPOINT";

  private final KmsSettings.Aws settings;
  private final CredentialSource source;
  private final KmsConnection sts;
  private final KmsConnection agent;
  private final KmsConnection metadata;

  AwsCredentialChain(KmsSettings.Aws settings, Duration timeout, CredentialSource source) {
    this.settings = settings;
    this.source = source;
    this.sts = new KmsConnection("STS", timeout, settings.endpoints().ca());
    this.agent = new KmsConnection("the container credential agent", timeout, null);
    this.metadata = new KmsConnection("the instance metadata service", timeout, null);
  }

  Credentials resolve() {
    return switch (settings.credentials() == null ? detect() : settings.credentials()) {
      case ENVIRONMENT ->
          new Credentials(
              source.required("AWS_ACCESS_KEY_ID"),
              source.required("AWS_SECRET_ACCESS_KEY"),
              source.optional("AWS_SESSION_TOKEN"));
      case WEB_IDENTITY -> fromWebIdentity();
      case CONTAINER -> fromContainerAgent();
      case PROFILE -> fromProfile();
      case INSTANCE -> fromInstanceMetadata();
    };
  }

  private AwsCredentials detect() {
    if (source.has("AWS_ACCESS_KEY_ID")) {
      return AwsCredentials.ENVIRONMENT;
    }
    if (source.has("AWS_WEB_IDENTITY_TOKEN_FILE") || source.has("AWS_ROLE_ARN")) {
      return AwsCredentials.WEB_IDENTITY;
    }
    if (source.has(FULL_URI) || source.has(RELATIVE_URI)) {
      return AwsCredentials.CONTAINER;
    }
    return source.has("AWS_PROFILE") ? AwsCredentials.PROFILE : AwsCredentials.INSTANCE;
  }

  private Credentials fromProfile() {
    String profile = Objects.requireNonNullElse(source.optional("AWS_PROFILE"), "default");
    AwsProfiles profiles =
        ServiceLoader.load(AwsProfiles.class)
            .findFirst()
            .orElseThrow(
                () -> new UnsealException("AWS profiles need the command line on the class path"));
    try {
      return profiles.resolve(profile);
    } catch (IllegalStateException | IllegalArgumentException e) {
      throw new UnsealException("cannot use the AWS profile " + profile + ": " + e.getMessage(), e);
    }
  }

  private String containerAgent() {
    if (source.has(FULL_URI) || !source.has(RELATIVE_URI)) {
      return source.url(FULL_URI);
    }
    String host = source.has(ECS_ENDPOINT) ? source.url(ECS_ENDPOINT) : "http://169.254.170.2";
    return host + "/" + source.required(RELATIVE_URI).replaceFirst("^/", "");
  }

  private Credentials fromWebIdentity() {
    String session =
        Objects.requireNonNullElse(source.optional("AWS_ROLE_SESSION_NAME"), "quorumkeep");
    Map<String, String> form =
        Map.of(
            "Action",
            "AssumeRoleWithWebIdentity",
            "Version",
            "2011-06-15",
            "DurationSeconds",
            "900",
            "RoleArn",
            source.required("AWS_ROLE_ARN"),
            "RoleSessionName",
            session,
            "WebIdentityToken",
            source.file("AWS_WEB_IDENTITY_TOKEN_FILE"));
    String xml = sts.text(KmsRequest.form(settings.stsEndpoint() + "/", form));
    return new Credentials(
        element(xml, "AccessKeyId"), element(xml, "SecretAccessKey"), element(xml, "SessionToken"));
  }

  /** The three values have no character that XML escapes, so they need no parser. */
  private static String element(String xml, String name) {
    Matcher element = Pattern.compile("<" + name + ">([^<&]+)</").matcher(xml);
    if (!element.find()) {
      throw new UnsealException("the response of STS has no " + name);
    }
    return element.group(1).strip();
  }

  private Credentials fromContainerAgent() {
    String token =
        source.has("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE")
            ? source.file("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE")
            : source.optional("AWS_CONTAINER_AUTHORIZATION_TOKEN");
    return agent.json(
        KmsRequest.get(containerAgent()).header("Authorization", token), AwsCredentialChain::parse);
  }

  private Credentials fromInstanceMetadata() {
    if (Boolean.parseBoolean(source.optional("AWS_EC2_METADATA_DISABLED"))) {
      throw new UnsealException(
          "the environment has no AWS credentials, and AWS_EC2_METADATA_DISABLED is set");
    }
    String base = settings.endpoints().metadata() + "/latest/";
    String token =
        metadata.text(
            new KmsRequest("PUT", base + "api/token", new byte[0])
                .header("X-aws-ec2-metadata-token-ttl-seconds", "300"));
    String roles = base + "meta-data/iam/security-credentials/";
    String role = metadata.text(KmsRequest.get(roles).header("X-aws-ec2-metadata-token", token));
    if (!role.matches("[\\w+=,.@-]{1,64}")) {
      throw new UnsealException("the instance metadata service names no IAM role");
    }
    return metadata.json(
        KmsRequest.get(roles + role).header("X-aws-ec2-metadata-token", token),
        AwsCredentialChain::parse);
  }

  private static Credentials parse(JsonValue json) {
    return new Credentials(
        json.get("AccessKeyId").text(),
        json.get("SecretAccessKey").text(),
        json.get("Token").text());
  }
}
