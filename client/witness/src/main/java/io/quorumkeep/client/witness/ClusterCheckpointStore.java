// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import com.google.protobuf.FieldMask;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps checkpoints in another cluster. For each witnessed cluster there is a key that is never
 * activated, and its description is the last checkpoint. So every checkpoint is in the history and
 * the audit trail there, and the etag refuses a second writer.
 *
 * <p>A description has no room for a signature of ML-DSA. It has those of Ed25519.
 */
public final class ClusterCheckpointStore implements CheckpointStore {
  private static final String PREFIX = "checkpoint-";
  private static final int HASH_DIGITS = 32;

  /** A description has no line feeds. Names of keys are ASCII, so none has this sign. */
  private static final String LINE_END = "¶";

  private static final int ED25519_BYTES = 64;

  private final QuorumkeepAdmin cluster;
  private final String namespace;

  /** Of the keys as they were last seen, by their names. */
  private final Map<String, String> etags = new HashMap<>();

  /** The namespace is given by its full name, and serves one witness. */
  public ClusterCheckpointStore(QuorumkeepAdmin cluster, String namespace) {
    this.cluster = cluster;
    this.namespace = namespace;
  }

  @Override
  public List<CosignedCheckpoint> recall() throws IOException {
    ListKeysRequest.Builder request =
        ListKeysRequest.newBuilder().setParent(namespace).setFilter("name = \"" + PREFIX + "*\"");
    List<Key> keys;
    try {
      keys =
          Pages.of(
                  token -> cluster.listKeys(request.setPageToken(token).build()),
                  ListKeysResponse::getNextPageToken)
              .flatMap(page -> page.getKeysList().stream())
              .toList();
    } catch (QuorumkeepException e) {
      throw new IOException(this + " cannot be read: " + e.getMessage(), e);
    }
    List<CosignedCheckpoint> all = new ArrayList<>();
    etags.clear();
    for (Key key : keys) {
      etags.put(key.getName(), key.getEtag());
      all.add(
          CosignedCheckpoint.read(
              "the description of " + key.getName(), key.getDescription().replace(LINE_END, "\n")));
    }
    return all;
  }

  @Override
  public void keep(CosignedCheckpoint checkpoint) throws IOException {
    String id = PREFIX + checkpoint.originHash().substring(0, HASH_DIGITS);
    String name = namespace + "/keys/" + id;
    String etag = etags.get(name);
    String description = describe(checkpoint);
    try {
      Key key = etag == null ? create(id, description) : update(name, etag, description);
      etags.put(name, key.getEtag());
    } catch (QuorumkeepException e) {
      throw new IOException(name + " cannot be written: " + e.getMessage(), e);
    }
  }

  private static String describe(CosignedCheckpoint checkpoint) {
    List<SignedNote.Line> small =
        checkpoint.note().signatures().stream()
            .filter(line -> line.signature().length == ED25519_BYTES)
            .limit(1)
            .toList();
    return new SignedNote(checkpoint.note().text(), small)
        .and(List.of(checkpoint.cosignature()))
        .toString()
        .replace("\n", LINE_END);
  }

  private Key create(String id, String description) {
    return cluster
        .createKey(
            CreateKeyRequest.newBuilder()
                .setParent(namespace)
                .setKeyId(id)
                .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                .setPreActive(true)
                .setExportable(false)
                .setDeletable(false)
                .setDescription(description)
                .build())
        .getKey();
  }

  private Key update(String name, String etag, String description) {
    return cluster
        .updateKey(
            UpdateKeyRequest.newBuilder()
                .setKey(Key.newBuilder().setName(name).setEtag(etag).setDescription(description))
                .setUpdateMask(FieldMask.newBuilder().addPaths("description"))
                .build())
        .getKey();
  }

  @Override
  public String toString() {
    return namespace + " of the other cluster";
  }
}
