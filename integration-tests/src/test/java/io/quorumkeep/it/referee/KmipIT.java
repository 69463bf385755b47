// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.AuditRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** KMIP clients, unmodified, each with the settings that {@code kmip enroll} printed for it. */
@RealClients
class KmipIT {
  private static final String ROUNDS =
      """

      import os, time
      for number in range(5000):
          if os.path.exists("stop"):
              break
          one_round(number)
          print("round", number, flush=True)
          time.sleep(0.1)
      """;

  private static final String PYKMIP =
      """
      from kmip.core import enums
      from kmip.pie import client, exceptions, objects
      AES, Mask = enums.CryptographicAlgorithm.AES, enums.CryptographicUsageMask
      CBC = {"cryptographic_algorithm": AES, "block_cipher_mode": enums.BlockCipherMode.CBC,
             "padding_method": enums.PaddingMethod.PKCS5}
      kmip = client.ProxyKmipClient(config_file="pykmip.conf")
      kmip.open()
      newer = client.ProxyKmipClient(config_file="pykmip.conf",
                                     kmip_version=enums.KMIPVersion.KMIP_2_0)
      newer.open()
      def one_round(number):
          name = kmip.attribute_factory.create_attribute(enums.AttributeType.NAME, f"key-{number}")
          key = kmip.create(AES, 256, name=f"key-{number}")
          assert kmip.locate(attributes=[name]) == [key]
          assert len(kmip.get(key).value) == 32 and newer.get(key) == kmip.get(key)
          assert "State" in kmip.get_attribute_list(key) and kmip.get_attributes(key)[1]
          kmip.activate(key)
          data, iv = kmip.encrypt(b"tangerine", key, CBC)
          assert kmip.decrypt(data, key, CBC, iv) == b"tangerine"
          secret = newer.register(objects.SecretData(b"pin", enums.SecretDataType.PASSWORD))
          assert kmip.get(secret).value == b"pin"
          kmip.revoke(enums.RevocationReasonCode.CESSATION_OF_OPERATION, key)
          kmip.destroy(key)
          try:
              kmip.get(key)
              raise AssertionError("a destroyed key was released")
          except exceptions.KmipOperationFailure as refused:
              assert refused.reason == enums.ResultReason.ITEM_NOT_FOUND
      """;

  /** A new ClientEncryption has no cached key, so each round needs the cluster. */
  private static final String MONGODB =
      """
      from os import environ
      from pymongo import MongoClient
      from pymongo.encryption import Algorithm, ClientEncryption
      exec(open("mongodb.conf").read())
      db = MongoClient("127.0.0.1", int(environ["PORT"]), serverSelectionTimeoutMS=90_000)
      def encryption():
          return ClientEncryption(kms_providers, "vault.keys", db, db.codec_options,
                                  kms_tls_options=kms_tls_options)
      def one_round(number):
          with encryption() as writer, encryption() as reader:
              key = writer.create_data_key("kmip", {"delegated": True} if number % 2 else {})
              pin = writer.encrypt("tangerine", Algorithm.AEAD_AES_256_CBC_HMAC_SHA_512_Random, key)
              db.shop.cards.insert_one({"_id": number, "pin": pin})
              for stored in (db.shop.cards.find_one(each)["pin"] for each in (0, number)):
                  assert b"tangerine" not in stored and reader.decrypt(stored) == "tangerine"
      """;

  private static final String BARBICAN =
      """
      from base64 import b64decode, b64encode
      from barbican.plugin import kmip_secret_store
      from barbican.plugin.interface.secret_store import KeySpec, SecretDTO, SecretType
      kmip_secret_store.CONF([], default_config_files=["barbican.conf"])
      store = kmip_secret_store.KMIPSecretStore()
      def one_round(number):
          made = store.generate_symmetric_key(KeySpec("aes", 256))
          assert len(b64decode(store.get_secret(SecretType.SYMMETRIC, made).secret)) == 32
          store.delete_secret(made)
          for kind, spec in ((SecretType.PASSPHRASE, KeySpec()), (SecretType.OPAQUE, KeySpec()),
                             (SecretType.SYMMETRIC, KeySpec("aes", 128))):
              secret = b64encode(b"0123456789abcdef")
              stored = store.store_secret(SecretDTO(kind, secret, spec, "application/octet-stream"))
              assert store.get_secret(kind, stored).secret == secret
              store.delete_secret(stored)
      """;

  /** The words for the Go program: what the block of OpenBao's settings says. */
  private static final String SETTINGS =
      " $(sed -n 's/^ *\\([a-z_]*\\) *= \"\\(.*\\)\"$/\\1=\\2/p' openbao.conf)";

  @Test
  void givenRunningClients_whenTheLeaderIsKilled_thenNoneFailsAndAllIsAudited(
      SharedCluster cluster, ThirdPartyClients user) {
    user.set("PORT", Ports.free(1).get(0));
    user.start("mkdir db; exec mongod --dbpath db --bind_ip 127.0.0.1 --port $PORT --nounixsocket");
    user.sh(
        """
        for product in pykmip mongodb barbican openbao; do
          quorumkeep kmip enroll $product --product $product >$product.conf
        done
        sed -n 's/^# First: //p' openbao.conf | sh
        quorumkeep key create openbao/gcm --without-end
        chmod 400 kmip-barbican/client.key
        """);
    Map.of("use_pykmip.py", PYKMIP, "use_mongodb.py", MONGODB, "use_barbican.py", BARBICAN)
        .forEach((file, program) -> user.write(file, program + ROUNDS));
    List<ShellJob> clients =
        Stream.of(
                "python use_pykmip.py",
                "python use_mongodb.py",
                "python use_barbican.py",
                "kmip-go-clients kmip-go" + SETTINGS,
                "kmip-go-clients seal" + SETTINGS,
                "kmip-go-clients seal" + SETTINGS + " kms_key_id=gcm encrypt_alg=AES_GCM")
            .map(user::start)
            .toList();

    cluster.killLeaderUnder(clients);

    user.write("stop", "");
    clients.forEach(client -> client.awaitSuccess(Duration.ofMinutes(2)));
    List<AuditRecord> records = cluster.records("namespaces/");
    for (String namespace : List.of("pykmip", "mongodb", "barbican", "openbao")) {
      assertThat(records)
          .filteredOn(record -> record.getPrincipal().endsWith("/kmip/" + namespace + "/client"))
          .allMatch(record -> SharedCluster.detail(record, "front").equals("kmip"))
          .anyMatch(record -> record.getOperation().startsWith("RETRIEVE_KEY"));
    }
  }

  @Test
  void givenRequestOfAnAppliance_whenEnrolledAndLaterRevoked_thenItsOwnKeyWorksUntilThen(
      ThirdPartyClients user) {
    user.sh(
        """
        openssl req -new -newkey rsa:2048 -nodes -subj /CN=vcenter -keyout own.key -out own.csr
        quorumkeep kmip enroll array --csr own.csr --product pykmip >array.conf
        cp own.key kmip-array/client.key
        """);
    String program =
        """
        from kmip.pie import client, exceptions
        with client.ProxyKmipClient(config_file="array.conf") as kmip:
            try:
                print(kmip.locate())
            except exceptions.KmipOperationFailure as refused:
                print(refused.reason.name)
        """;
    assertThat(user.python(program)).isEqualTo("[]");

    user.sh("quorumkeep grant revoke kmip.array.client --yes");

    assertThat(user.python(program)).isEqualTo("PERMISSION_DENIED");
  }
}
