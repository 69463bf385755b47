// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/** Where keys come from: a running Vault, or its saved responses. */
interface KeySource {
  /** The material of one version, wrapped for the import key. The HMAC secret may be empty. */
  record Wrapped(ByteString material, ByteString macSecret) {}

  /** The names of all keys, sorted. */
  List<String> names();

  /** A key with the settings that it had before any migration changed them. */
  TransitKey describe(String name);

  /** The oldest version that can be read with the user's flags. */
  int oldestReadable(TransitKey key);

  /** What to do so that older versions can be read. */
  String adviceOnOlderVersions();

  boolean hasMacSecrets();

  /**
   * Throws if a plan cannot be carried out. Returns what would change in the source, for the user.
   */
  List<String> review(KeyPlan plan);

  /**
   * Whether the cluster's key has the source's material; empty if that cannot be told now.
   *
   * @param opened whether this is called within {@link #withOpen}
   */
  Optional<Boolean> hasSameMaterial(KeyPlan plan, ClusterKey existing, boolean opened);

  /** Runs {@code work} while the versions that the plan needs can be read. */
  void withOpen(KeyPlan plan, Runnable work);

  Wrapped export(TransitKey key, int version);

  /** Checks the versions of a copy against the original, as far as the source can. */
  void check(KeyPlan plan, ClusterKey copy, KeyReport report);

  /** Undoes what can be undone of this run's and of earlier runs' changes. */
  void cleanUp();
}
