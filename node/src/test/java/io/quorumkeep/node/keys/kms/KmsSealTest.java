// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.keys.seal.UnsealException;
import io.quorumkeep.node.runtime.config.KmsSettings;
import io.quorumkeep.node.runtime.config.SealYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.SdkSystemSetting;

/** The logins and failures of each service. */
class KmsSealTest {
  private static final byte[] DATA = {1};

  /** The SDK reads these by itself, from the environment of the process or from properties. */
  private static final List<SdkSystemSetting> SDK_SETTINGS =
      Stream.of(SdkSystemSetting.values())
          .filter(each -> each.name().startsWith("AWS_CONTAINER_"))
          .toList();

  @TempDir Path directory;
  private FakeKms kms;

  @BeforeEach
  void start() throws IOException {
    kms = new FakeKms(directory);
  }

  @AfterEach
  void stop() {
    kms.close();
    SDK_SETTINGS.forEach(each -> System.clearProperty(each.property()));
  }

  @ParameterizedTest
  @CsvSource({
    "transit, POST /v1/transit/encrypt, ''",
    "gcpKms, GET /computeMetadata, ''",
    "awsKms, PUT /latest/api/token, ''",
    "awsKms, POST /, AWS_ROLE_ARN=role AWS_WEB_IDENTITY_TOKEN_FILE=$jwt",
    "awsKms, POST /, AWS_ACCESS_KEY_ID=ID AWS_SECRET_ACCESS_KEY="
        + FakeKms.AWS_SECRET
        + " AWS_SESSION_TOKEN="
        + FakeKms.TOKEN,
    "awsKms, GET /v1/credentials, AWS_CONTAINER_CREDENTIALS_FULL_URI=$url/v1/credentials"
        + " AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=$jwt",
    "awsKms, GET /v1/credentials, AWS_CONTAINER_SERVICE_ENDPOINT=$url"
        + " AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=/v1/credentials"
        + " AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=$jwt",
    "azureKeyVault, GET /metadata, ''",
    "azureKeyVault, POST /tenant, AZURE_AUTHORITY_HOST=$url/ AZURE_TENANT_ID=tenant"
        + " AZURE_CLIENT_ID=app AZURE_FEDERATED_TOKEN_FILE=$jwt"
  })
  void givenIdentity_whenTheKeyRotatesAfterSealing_thenItUnseals(
      String kind, String firstRequest, String variables) {
    byte[] sealed = seal(open(kind, variables));
    kms.version = 2;

    try (SecretBytes opened = open(kind, variables).unseal(sealed, DATA)) {
      assertThat(opened.<byte[]>lend(byte[]::clone)).containsExactly(4, 2);
    }
    assertThat(kms.requests.get(0)).startsWith(firstRequest);
  }

  @ParameterizedTest
  @CsvSource({
    "awsKms, AWS_ACCESS_KEY_ID=ID, AWS_SECRET_ACCESS_KEY",
    "awsKms, AWS_ROLE_ARN=role, AWS_WEB_IDENTITY_TOKEN_FILE",
    "awsKms, AWS_ROLE_ARN=role AWS_WEB_IDENTITY_TOKEN_FILE=$jwt.gone, cannot read",
    "awsKms, AWS_CONTAINER_CREDENTIALS_FULL_URI=x$url, must be an https:// URL",
    "awsKms, AWS_EC2_METADATA_DISABLED=true, no AWS credentials",
    "awsKms, AWS_PROFILE=work, from the source profile",
    "gcpKms, GOOGLE_APPLICATION_CREDENTIALS=$jwt, not supported",
    "azureKeyVault, AZURE_CLIENT_SECRET=s, not supported"
  })
  void givenUnusableIdentity_whenSealing_thenNoOtherIsTried(
      String kind, String variables, String message) {
    assertThatThrownBy(() -> seal(open(kind, variables)))
        .isInstanceOf(UnsealException.class)
        .hasMessageContaining(message);
    assertThat(kms.requests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "HANG, did not respond within 100 ms",
    "DISCONNECT, failed",
    "NOT_FOUND, status 404: errors: no handler",
    "REDIRECT, status 307",
    "HTML, at http://127.0.0.1",
    "EMPTY, unexpected response",
    "OVERSIZED, longer than 65536 bytes",
    "DENY_DECRYPT, status 403: permission denied",
    "WRONG_PLAINTEXT, does not decrypt what it encrypted"
  })
  @Tag("slow")
  void givenFault_whenSealing_thenTheErrorNamesKeyAndCause(FakeKms.Fault fault, String pattern) {
    kms.fault = fault;
    Duration timeout = Duration.ofMillis(fault == FakeKms.Fault.HANG ? 100 : 30_000);
    for (String kind : List.of("transit", "awsKms", "gcpKms", "azureKeyVault")) {
      KmsSeal seal =
          kms.seal(
              kind,
              Map.of(
                  "AWS_ACCESS_KEY_ID",
                  "ID",
                  "AWS_SECRET_ACCESS_KEY",
                  FakeKms.AWS_SECRET,
                  "AWS_SESSION_TOKEN",
                  FakeKms.TOKEN),
              timeout);

      assertThatThrownBy(() -> seal(seal))
          .isInstanceOf(UnsealException.class)
          .hasMessageStartingWith(seal.name())
          .hasMessageFindingMatch(pattern);
    }
    assertThat(kms.requests).noneMatch(request -> request.endsWith("/elsewhere"));
  }

  @Test
  @Tag("slow")
  void givenBrokenMetadataService_whenSealing_thenTheErrorNamesItAndNoV1IsTried() {
    kms.fault = FakeKms.Fault.NOT_FOUND;

    assertThatThrownBy(() -> seal(kms.seal("awsKms")))
        .hasMessageContaining("from the source instance");
    assertThat(kms.requests).containsOnly("PUT /latest/api/token");
  }

  @Test
  void givenErrorThatQuotesTheToken_whenReported_thenItIsRedacted() {
    kms.fault = FakeKms.Fault.ECHO;

    assertThatThrownBy(() -> seal(kms.seal("transit")))
        .hasMessageEndingWith("bad token=(redacted).");
  }

  @Test
  void givenWrongToken_whenTheFileIsReplaced_thenSealingWorksAfterTheBackoff() throws IOException {
    KmsSeal seal = kms.seal("transit");
    Files.writeString(directory.resolve("token"), "expired");
    assertThatThrownBy(() -> seal(seal)).hasMessageContaining("403");
    Files.writeString(directory.resolve("token"), FakeKms.TOKEN);
    assertThatThrownBy(() -> seal(seal)).hasMessageContaining("403");

    kms.passBackoff();

    assertThat(seal(seal)).isNotEmpty();
    assertThat(kms.requests).endsWith("POST /v1/auth/token/renew-self");
  }

  @Test
  void givenDroppedConnection_whenSealingAgain_thenItIsRetried() {
    KmsSeal seal = kms.seal("transit");
    byte[] first = seal(seal);
    kms.connectionsToDrop.set(1);

    assertThat(seal(seal)).hasSameSizeAs(first);
  }

  @ParameterizedTest
  @CsvSource({"https://localhost:443, localhost", "http://localhost:443, localhost:443"})
  void givenEndpoint_whenSigned_thenOnlyTheDefaultPortIsOmitted(String endpoint, String host) {
    assertThat(AwsKmsClient.hostHeader(endpoint)).isEqualTo(host);
  }

  @Test
  void givenKeysOfABucketInTheEnvironment_whenTheSealNamesItsSource_thenTheyAreNotUsed() {
    String line = SealYaml.line("awsKms", kms.url()).replace("}]", ", credentials: instance}]");
    Map<String, String> ofBucket =
        Map.of("AWS_ACCESS_KEY_ID", "minio", "AWS_SECRET_ACCESS_KEY", "s");

    seal(KmsSeal.allOf(SealYaml.read(directory, line), ofBucket, new SystemEntropy(), kms).get(0));

    assertThat(kms.requests).startsWith("PUT /latest/api/token");
  }

  @ParameterizedTest
  @CsvSource({
    "aws, us-east-1, kms-fips.us-east-1.amazonaws.com, sts-fips.us-east-1.amazonaws.com",
    "aws-us-gov, us-gov-west-1, kms-fips.us-gov-west-1.amazonaws.com,"
        + " sts.us-gov-west-1.amazonaws.com",
    "aws-iso, us-iso-east-1, kms-fips.us-iso-east-1.c2s.ic.gov, sts-fips.us-iso-east-1.c2s.ic.gov"
  })
  void givenPartition_whenFipsIsRequired_thenItsEndpointsAreChosen(
      String partition, String region, String kmsHost, String stsHost) {
    String line = "awsKms: [{key: 'arn:" + partition + ":kms:" + region + ":111122223333:key/k'}]";

    var key = ((KmsSettings.Aws) SealYaml.read(directory, line).keys().get(0)).withFips();

    assertThat(key.endpoints().kms()).isEqualTo("https://" + kmsHost);
    assertThat(key.stsEndpoint()).isEqualTo("https://" + stsHost);
  }

  private KmsSeal open(String kind, String variables) {
    Map<String, String> environment = new TreeMap<>();
    Matcher variable = Pattern.compile("(\\w+)=(\\S+)").matcher(variables);
    while (variable.find()) {
      String value = variable.group(2).replace("$url", kms.url());
      environment.put(
          variable.group(1), value.replace("$jwt", directory.resolve("jwt").toString()));
    }
    SDK_SETTINGS.stream()
        .filter(each -> environment.containsKey(each.environmentVariable()))
        .forEach(each ->
            System.setProperty(each.property(), environment.get(each.environmentVariable())));
    return kms.seal(kind, environment, Duration.ofSeconds(30));
  }

  private static byte[] seal(KmsSeal seal) {
    try (SecretBytes secret = SecretBytes.takeOwnership(new byte[] {4, 2})) {
      return seal.seal(secret, DATA);
    }
  }
}
