// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.audit.AuditChainVerifier;
import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.client.audit.ChainBreak;
import io.quorumkeep.client.audit.ClaimedRecord;
import io.quorumkeep.client.audit.JsonAuditRecords;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.VerifiedAuditTrail;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.storm.Evidence.Entry;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.ReactivateKeyRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads the cluster and the topic through their public interfaces, once the callers have stopped.
 */
final class EvidenceCollector {
  private static final int VERSIONS_PER_CALL = 100;

  private final StormCluster cluster;
  private final List<Call> history;
  private final Map<String, KeyModel> keys = new TreeMap<>();
  private final Map<String, String> material = new TreeMap<>();
  private final Map<String, String> digests = new TreeMap<>();
  private final List<Entry> trail = new ArrayList<>();
  private final List<Entry> topic = new ArrayList<>();

  EvidenceCollector(StormCluster cluster, List<Call> history) {
    this.cluster = cluster;
    this.history = history;
  }

  Evidence collect() {
    cluster.await("no request of a caller is still in flight", this::readKeysAndTrail);
    keys.forEach(this::readMaterial);
    // After a timeout, the checker reports what is missing or differs.
    if (!cluster.eventually(() -> isPublished() && readTopic() && readDigests())) {
      readTopic();
      readDigests();
    }
    return new Evidence(trail, topic, keys, material, digests);
  }

  /** Returns false if a request that had timed out took effect while the keys were being read. */
  private boolean readKeysAndTrail() {
    long before = cluster.status().getAuditSequence();
    Set<String> granted = cluster.retry(EvidenceCollector::grantedKeys);
    history.stream()
        .map(Call::key)
        .distinct()
        .forEach(key -> keys.put(key, readKey(key, granted.contains(key))));
    cluster.retry(client -> {
      trail.clear();
      return VerifiedAuditTrail.read(client.admin(), record -> trail.add(Entry.of(record)));
    });
    Set<String> late =
        trail.stream()
            .filter(entry -> entry.sequence() > before)
            .map(Entry::requestId)
            .collect(Collectors.toSet());
    return history.stream().map(Call::requestId).noneMatch(late::contains);
  }

  private static Set<String> grantedKeys(QuorumkeepClient client) {
    Set<String> resources = new HashSet<>();
    ListGrantsRequest.Builder request = ListGrantsRequest.newBuilder();
    do {
      ListGrantsResponse page = client.admin().listGrants(request.build());
      page.getGrantsList().forEach(grant -> resources.add(grant.getResource()));
      request.setPageToken(page.getNextPageToken());
    } while (!request.getPageToken().isEmpty());
    return resources;
  }

  private KeyModel readKey(String name, boolean granted) {
    try {
      var key =
          cluster.retry(client -> client.admin().getKey(CommonRequests.getKey(name))).getKey();
      return new KeyModel(key.getState(), key.getCurrentVersion(), granted);
    } catch (QuorumkeepException.NotFound e) {
      return new KeyModel(KeyModel.ABSENT.state(), 0, granted);
    }
  }

  /**
   * The administrator may retrieve compromised versions, but nobody may retrieve suspended ones.
   */
  private void readMaterial(String key, KeyModel model) {
    if (model.state() == KeyState.KEY_STATE_SUSPENDED) {
      cluster.change(
          admin -> admin.reactivateKey(ReactivateKeyRequest.newBuilder().setName(key).build()));
    }
    for (int first = 1; first <= model.version(); first += VERSIONS_PER_CALL) {
      List<String> names =
          IntStream.rangeClosed(first, model.version())
              .limit(VERSIONS_PER_CALL)
              .mapToObj(version -> key + "/versions/" + version)
              .toList();
      material.putAll(cluster.retry(client -> fingerprints(client.retrieveAll(names))));
    }
  }

  private static Map<String, String> fingerprints(List<RetrievalResult> results) {
    Map<String, String> fingerprints = new HashMap<>();
    for (RetrievalResult result : results) {
      try (RetrievedKey key = result.orElseThrow()) {
        fingerprints.put(key.name(), Caller.fingerprint(key));
      }
    }
    return fingerprints;
  }

  private boolean isPublished() {
    return cluster.status().getPublishedSequence() >= trail.size();
  }

  /** Verifies the topic's hash chain, and returns whether it has caught up with the trail. */
  private boolean readTopic() {
    if (topic.size() < trail.size()) {
      topic.clear();
      AuditChainVerifier verifier = new AuditChainVerifier();
      JsonAuditRecords parser = new JsonAuditRecords();
      Map<String, String> properties =
          Map.of("bootstrap.servers", cluster.broker().bootstrapServers());
      new AuditTopic(AuditTopic.DEFAULT_NAME, properties)
          .read(value -> append(parser.read(value), verifier));
    }
    return topic.size() >= trail.size();
  }

  private boolean append(ClaimedRecord claimed, AuditChainVerifier verifier) {
    Optional<ChainBreak> broken = verifier.accept(claimed);
    if (broken.isPresent()) {
      throw new IllegalStateException("the topic's hash chain is broken: " + broken.get());
    }
    return topic.add(Entry.of(claimed.record()));
  }

  /** Returns whether all members report the same digest at the same index. */
  private boolean readDigests() {
    for (NodeProcess node : cluster.members()) {
      String digest = node.get("/digest", ChaosInvariants.TIMEOUT);
      digests.put(node.name(), digest == null ? "no response from " + node : digest.strip());
    }
    return Set.copyOf(digests.values()).size() == 1;
  }
}
