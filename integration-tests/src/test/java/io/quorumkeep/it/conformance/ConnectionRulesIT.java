// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.tls.TestPki;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.MemberContact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionRulesIT extends ScriptedNodes {
  @EachLibrary
  @Rule("C1")
  void givenSettingsFile_whenConnecting_thenTheEnvironmentOverridesIt(Driver driver)
      throws IOException {
    Files.writeString(
        Files.createDirectories(directory.resolve(".config/quorumkeep")).resolve("client.env"),
        """
        # A comment.
        export QUORUMKEEP_CA="$HOME/ca.crt"
        QUORUMKEEP_CERT=~/caller.crt # Another one.
        QUORUMKEEP_KEY='../../caller.key'
        QUORUMKEEP_NODES=ADDRESS
        """
            .replace("ADDRESS", nodes.get(0).address()));
    settings.keySet().retainAll(Set.of("HOME"));
    set("NODES", nodes.get(1).address());
    set("CA", "");

    connect(driver);
    createMany(driver, 1);

    assertThat(calls(nodes.get(0))).isZero();
  }

  @EachLibrary
  @Rule("C1")
  void givenWrongSetting_whenConnecting_thenItIsRefused(Driver driver) throws IOException {
    Path token = Files.writeString(directory.resolve("token"), "token");
    Path script = Files.writeString(directory.resolve("script"), "QUORUMKEEP_CA=$(pwd)");

    for (String wrong :
        List.of(
            "NODES=",
            "NODES=127.0.0.1:99999",
            "NODES=https://127.0.0.1:1",
            "TIMEOUT=soon",
            "TIMEOUT=0s",
            "DISCOVER_MEMBERS=no",
            "TOKEN_FILE=" + token,
            "CA=" + token,
            "KEY=" + directory.resolve("node.key"),
            "CONFIG=" + script,
            "CONFIG=" + directory.resolve("missing"))) {
      Map<String, String> changed = new HashMap<>(settings);
      String[] pair = wrong.split("=", 2);
      changed.put("QUORUMKEEP_" + pair[0], pair[1]);

      assertThat(driver.outcome("connect", "env", changed)).as(wrong).isEqualTo("INVALID_ARGUMENT");
    }
  }

  @EachLibrary
  @Rule("C2")
  void givenNodeOfAnotherNameOrCa_whenCalling_thenItGetsNoRequest(Driver driver)
      throws IOException {
    for (Path certificate : List.of(pki.misnamedNode(), otherPki().node())) {
      try (FakeNode impostor = FakeNode.start(pki, certificate, "TLSv1.3")) {
        set("NODES", impostor.address());
        connect(driver);
        JsonNode refused = create(driver).join();
        set("NODES", impostor.address() + "," + nodes.get(0).address());
        connect(driver);
        createMany(driver, 5);

        assertThat(Lines.outcome(refused)).isEqualTo("TLS_HANDSHAKE_FAILED");
        assertThat(refused.at("/error/unknown").asBoolean()).isFalse();
        assertThat(impostor.requests(Message.class)).isEmpty();
      }
    }
  }

  @EachLibrary
  @Rule("C3")
  void givenRenewalUnderAnotherCa_whenReconnecting_thenOnlyCompletePairsAreUsed(Driver driver)
      throws IOException {
    set("NODES", nodes.get(0).address());
    connect(driver);
    createMany(driver, 1);
    TestPki next = otherPki();
    Path renewed = next.caller();

    install(renewed);
    restart(pki);
    createMany(driver, 1);

    install(TestPki.keyOf(renewed));
    install(next.authority());
    restart(next);
    callUntil(driver, () -> true);
  }

  @EachLibrary
  @Rule("C3")
  void givenReplacedCa_whenReconnecting_thenTheFormerOneIsNotTrusted(Driver driver)
      throws IOException {
    Path trusted = Files.copy(pki.authority(), directory.resolve("trusted.crt"));
    set("CA", trusted);
    set("NODES", nodes.get(0).address());
    connect(driver);
    createMany(driver, 1);

    Files.copy(otherPki().authority(), trusted, StandardCopyOption.REPLACE_EXISTING);

    until(() -> {
      restart(pki);
      return Lines.outcome(create(driver).join()).equals("TLS_HANDSHAKE_FAILED");
    });
  }

  @EachLibrary
  @Rule("C5")
  void givenAdvertisedMembers_whenCalling_thenOnlyThoseOfTheSameClusterAndRouteAreUsed(
      Driver driver) {
    nodes.add(FakeNode.start(pki));
    List<MemberContact> members =
        IntStream.range(0, 4)
            .mapToObj(i ->
                MemberContact.newBuilder()
                    .setNode("node-" + i)
                    .setClientAddress(nodes.get(i).address())
                    .build())
            .toList();
    List<GetNodeStatusResponse.Builder> statuses =
        List.of(
            status(0),
            status(1),
            status(2).setClusterId("theirs"),
            status(3).setCallerAddress("127.0.0.2"));
    IntStream.range(0, 4)
        .forEach(i ->
            nodes.get(i).answer("GetNodeStatus", statuses.get(i).addAllMembers(members).build()));
    set("NODES", nodes.get(0).address());
    set("DISCOVER_MEMBERS", "false");
    connect(driver);
    createMany(driver, 30);
    assertThat(nodes.get(1).requests(Message.class)).isEmpty();

    set("DISCOVER_MEMBERS", "");
    connect(driver);
    callUntil(
        driver,
        () ->
            calls(nodes.get(1)) > 0
                && nodes.stream().noneMatch(node -> node.requests(Message.class).isEmpty()));
    nodes.get(0).close();
    createMany(driver, 30);

    assertThat(nodes.subList(2, 4)).map(ScriptedNodes::calls).containsOnly(0);
  }

  /** The libraries wait side by side, each for nodes of its own. */
  @Test
  @Rule("C6")
  void givenOverloadedNodes_whenCallsTimeOut_thenTheyGetAtMostOneMoreConnection() {
    set("TIMEOUT", "6s");
    Map<Driver, List<FakeNode>> slow = new LinkedHashMap<>();
    for (Driver driver : Library.drivers()) {
      List<FakeNode> own =
          Stream.generate(() -> FakeNode.start(pki).hang("GetNodeStatus").hang("CreateKey"))
              .limit(2)
              .toList();
      nodes.addAll(own);
      slow.put(driver, own);
      set("NODES", own.get(0).address() + "," + own.get(1).address());
      connect(driver);
    }

    slow.keySet().stream().map(ScriptedNodes::create).toList().forEach(CompletableFuture::join);

    slow.forEach((driver, own) ->
        assertThat(own)
            .as("%s", driver)
            .map(FakeNode::connections)
            .allMatch(count -> count <= 2)
            .anyMatch(count -> count > 0));
  }

  private TestPki otherPki() throws IOException {
    return TestPki.create(Files.createDirectories(directory.resolve("other")), "other");
  }

  private void install(Path file) throws IOException {
    Files.copy(file, directory.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
  }

  private void restart(TestPki under) {
    nodes.get(0).close();
    nodes.set(
        0,
        FakeNode.start(
            under, nodes.get(0).port(), node -> node.on("CreateKey", request -> CREATED)));
  }
}
