// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.kafka;

import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.raft.local.Ports;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;

/** A broker with ACLs and a listener for each SASL mechanism, with its KDC and token endpoint. */
final class SecuredBroker implements AutoCloseable {
  private static final String KAFKA = "org.apache.kafka.common.security.";
  private static final String OAUTH = KAFKA + "oauthbearer.OAuthBearer";

  final Admin admin;

  private final Path directory;
  private final KafkaBroker broker;
  private final List<Integer> ports = Ports.free(2);
  private final SimpleKdcServer kdc = new SimpleKdcServer();
  private final HttpServer tokens =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  SecuredBroker(Path directory) throws Exception {
    this.directory = directory;
    this.broker = KafkaBroker.openOrCreate(directory);
    startKdc();
    startTokens();
    Path file = directory.resolve("server.properties");
    String own = "listener.name.sasl_plaintext.";
    Files.writeString(
        file,
        String.join(
            "\n",
            Files.readString(file)
                .replaceAll("(?m)listeners=.*", "$0,SASL_PLAINTEXT://" + address())
                .replace("protocol.map=", "protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,"),
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users=User:ANONYMOUS",
            "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512,OAUTHBEARER,GSSAPI",
            "sasl.kerberos.service.name=kafka",
            "sasl.oauthbearer.jwks.endpoint.url=" + url("keys"),
            "sasl.oauthbearer.expected.audience=kafka",
            "sasl.oauthbearer.expected.issuer=test",
            own
                + "plain.sasl.jaas.config="
                + KAFKA
                + "plain.PlainLoginModule required user_kms=\"first\";",
            own + "scram-sha-512.sasl.jaas.config=" + KAFKA + "scram.ScramLoginModule required;",
            own + "oauthbearer.sasl.jaas.config=" + OAUTH + "LoginModule required;",
            own
                + "oauthbearer.sasl.server.callback.handler.class="
                + OAUTH
                + "ValidatorCallbackHandler",
            own + "gssapi.sasl.jaas.config=" + kerberos("kafka/localhost")));
    broker.addFlags(jvmFlags());
    broker.start();
    this.admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    setPassword("first");
    allow(
        ResourceType.TOPIC,
        "quorumkeep",
        "WRITE",
        "READ",
        "DESCRIBE",
        "DESCRIBE_CONFIGS",
        "CREATE");
    allow(ResourceType.TOPIC, "readonly", "READ", "DESCRIBE");
    allow(ResourceType.TRANSACTIONAL_ID, "team-", "WRITE", "DESCRIBE");
    broker.createTopic("readonly");
  }

  String address() {
    return "localhost:" + ports.get(0);
  }

  String openAddress() {
    return broker.bootstrapServers();
  }

  List<String> jvmFlags() {
    return List.of(
        "-Djava.security.krb5.conf=" + directory.resolve("krb5.conf"),
        "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + url("keys") + "," + url("token"));
  }

  Map<String, String> properties(String mechanism) {
    Map<String, String> all =
        new TreeMap<>(
            Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.kerberos.service.name",
                "kafka"));
    if (mechanism.equals("OAUTHBEARER")) {
      all.put("sasl.oauthbearer.token.endpoint.url", url("token"));
      all.put("sasl.login.callback.handler.class", OAUTH + "LoginCallbackHandler");
    }
    return all;
  }

  String jaas(String mechanism, String password) {
    String user = "LoginModule required username=\"kms\" password=\"" + password + "\";";
    String login =
        switch (mechanism) {
          case "PLAIN" -> KAFKA + "plain.Plain" + user;
          case "GSSAPI" -> kerberos("kms");
          case "OAUTHBEARER" -> OAUTH + "LoginModule required clientId=\"kms\" clientSecret=\"s\";";
          default -> KAFKA + "scram.Scram" + user;
        };
    return "KafkaClient { " + login + " };";
  }

  void setPassword(String password) throws Exception {
    admin
        .alterUserScramCredentials(
            List.of(
                new UserScramCredentialUpsertion(
                    "kms", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password)))
        .all()
        .get();
  }

  private void allow(ResourceType type, String prefix, String... operations) throws Exception {
    for (String operation : operations) {
      admin
          .createAcls(
              List.of(
                  new AclBinding(
                      new ResourcePattern(type, prefix, PatternType.PREFIXED),
                      new AccessControlEntry(
                          "User:kms",
                          "*",
                          AclOperation.valueOf(operation),
                          AclPermissionType.ALLOW))))
          .all()
          .get();
    }
  }

  private String kerberos(String principal) {
    return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true"
        + " keyTab=\""
        + directory.resolve("keytab")
        + "\" principal=\""
        + principal
        + "@EXAMPLE.COM\";";
  }

  private void startKdc() throws KrbException {
    kdc.setWorkDir(directory.toFile());
    kdc.setKdcHost("localhost");
    kdc.setAllowUdp(false);
    kdc.setKdcTcpPort(ports.get(1));
    kdc.init();
    kdc.start();
    kdc.createAndExportPrincipals(directory.resolve("keytab").toFile(), "kms", "kafka/localhost");
  }

  private void startTokens() throws Exception {
    RsaJsonWebKey key = RsaJwkGenerator.generateJwk(2048);
    key.setKeyId("1");
    JwtClaims claims = JwtClaims.parse("{\"sub\":\"kms\",\"aud\":\"kafka\",\"iss\":\"test\"}");
    claims.setIssuedAtToNow();
    claims.setExpirationTimeMinutesInTheFuture(60);
    JsonWebSignature token = new JsonWebSignature();
    token.setPayload(claims.toJson());
    token.setKey(key.getPrivateKey());
    token.setKeyIdHeaderValue("1");
    token.setAlgorithmHeaderValue("RS256");
    Map.of(
            "/keys",
            new JsonWebKeySet(key).toJson(),
            "/token",
            "{\"access_token\":\"" + token.getCompactSerialization() + "\"}")
        .forEach((path, body) ->
            tokens.createContext(
                path,
                exchange -> {
                  exchange.sendResponseHeaders(200, 0);
                  exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                  exchange.close();
                }));
    tokens.start();
  }

  private String url(String path) {
    return "http://127.0.0.1:" + tokens.getAddress().getPort() + "/" + path;
  }

  @Override
  public void close() throws KrbException {
    admin.close();
    broker.close();
    tokens.stop(0);
    kdc.stop();
  }
}
