// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.Credential;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.GetCallerRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyDates;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import io.quorumkeep.v1.ListCredentialsRequest;
import io.quorumkeep.v1.ListCredentialsResponse;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.ListErasuresResponse;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.ListKeptRecordsRequest;
import io.quorumkeep.v1.ListKeptRecordsResponse;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.ListNamespacesRequest;
import io.quorumkeep.v1.ListNamespacesResponse;
import io.quorumkeep.v1.Namespace;
import io.quorumkeep.v1.Permission;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster holds beside its audit trail. Each part is read when a section first asks for
 * it. What the caller may not see becomes a gap of the report, and no failure.
 */
final class ClusterInventory {
  private static final int PAGE = 1_000;
  private static final int CALLS_AT_ONCE = 32;
  private static final int MOST_NAMED = 10;

  private final QuorumkeepAdmin admin;
  private final String principal;
  private final ReportScope scope;
  private final Instant now;
  private final Consumer<String> progress;
  private final Set<String> gaps = new LinkedHashSet<>();
  private final Map<KeyAlgorithm, Long> livingKeys = new EnumMap<>(KeyAlgorithm.class);
  private final Map<String, KeyVersion> versions = new HashMap<>();
  private final Map<String, KeyDates> dates = new HashMap<>();
  private final TruncatedList<String> closedNamespaces = new TruncatedList<>(MOST_NAMED);
  private boolean lacksKeys;
  private boolean lacksGrants;
  private @Nullable TruncatedList<Key> keys;
  private @Nullable List<Grant> grants;
  private @Nullable List<String> groups;
  private @Nullable GetClusterStatusResponse status;

  ClusterInventory(
      QuorumkeepAdmin admin,
      String principal,
      ReportScope scope,
      Instant now,
      Consumer<String> progress) {
    this.admin = admin;
    this.principal = principal;
    this.scope = scope;
    this.now = now;
    this.progress = progress;
  }

  /** The time of the cluster when reading began. */
  Instant now() {
    return now;
  }

  List<String> gaps() {
    return List.copyOf(gaps);
  }

  /** Empty if the caller may not see it. */
  GetClusterStatusResponse status() {
    if (status == null) {
      status = GetClusterStatusResponse.getDefaultInstance();
      unlessDenied(
          "the members and restores of the cluster (read-cluster)",
          () -> status = admin.getClusterStatus(GetClusterStatusRequest.getDefaultInstance()));
    }
    return status;
  }

  /** The keys that are not destroyed. */
  TruncatedList<Key> keys() {
    if (keys == null) {
      TruncatedList<Key> found = new TruncatedList<>(scope.maxLines());
      lacksKeys =
          !unlessDenied(
              "which namespaces there are, and so no key (list-keys)",
              () -> namespaces().forEach(namespace -> readKeys(namespace, found)));
      if (!closedNamespaces.kept().isEmpty()) {
        lacksKeys = true;
        long more = closedNamespaces.leftOut();
        hidden(
            "the keys of "
                + String.join(", ", closedNamespaces.kept())
                + (more == 0 ? "" : " and of " + more + " more namespaces")
                + " (list-keys)");
      }
      if (scope.namespace().isEmpty() && grants().stream().noneMatch(this::listsAllKeys)) {
        lacksKeys = true;
        gaps.add(
            "Namespaces may be missing: the author of this report sees no grant that allows"
                + " listing them all.");
      }
      lacksKeys |= noteDenies(Permission.PERMISSION_LIST_KEYS, "the keys ");
      readVersions(found.kept());
      keys = found;
    }
    return keys;
  }

  /** Whether some may be missing in {@link #keys}, once those were read. */
  boolean lacksKeys() {
    return lacksKeys;
  }

  /** The same for {@link #grants}. */
  boolean lacksGrants() {
    return lacksGrants;
  }

  /** A key with something that was due, and has not happened. */
  record OverdueKey(String name, KeyDates dates) {}

  /** The overdue ones of all keys, also of those beyond the lines of a table. */
  TruncatedList<OverdueKey> overdue(int most) {
    TruncatedList<OverdueKey> found = new TruncatedList<>(most);
    unlessDenied(
        "which keys are overdue (list-keys)",
        () -> namespaces().forEach(namespace -> readOverdue(namespace, found)));
    return found;
  }

  private void readOverdue(String namespace, TruncatedList<OverdueKey> into) {
    ListKeysRequest.Builder request =
        ListKeysRequest.newBuilder()
            .setParent(namespace)
            .setPageSize(PAGE)
            .setWithDates(true)
            .setDueBefore(Times.timestamp(now));
    unlessDenied(
        "whether the keys of some namespaces are overdue (list-keys)",
        () ->
            Pages.of(
                    token -> admin.listKeys(request.setPageToken(token).build()),
                    ListKeysResponse::getNextPageToken)
                .forEach(page ->
                    IntStream.range(0, page.getKeysCount())
                        .forEach(i ->
                            into.add(() ->
                                new OverdueKey(page.getKeys(i).getName(), page.getDates(i))))));
  }

  /** How many keys of each algorithm are not destroyed, also beyond the lines of a table. */
  Map<KeyAlgorithm, Long> livingKeys() {
    var unused = keys();
    return livingKeys;
  }

  /** The current version of one of the {@link #keys}, if the caller may see it. */
  Optional<KeyVersion> version(Key key) {
    return Optional.ofNullable(versions.get(key.getName()));
  }

  /** What a list says of the versions of one of the {@link #keys}. */
  KeyDates dates(Key key) {
    return dates.getOrDefault(key.getName(), KeyDates.getDefaultInstance());
  }

  /** All grants. A cluster has a bounded number of them. */
  List<Grant> grants() {
    if (grants == null) {
      grants = List.of();
      ListGrantsRequest.Builder request = ListGrantsRequest.newBuilder().setPageSize(PAGE);
      lacksGrants =
          !unlessDenied(
              "the grants, or what they hide (list-grants)",
              () ->
                  grants =
                      Pages.of(
                              token -> admin.listGrants(request.setPageToken(token).build()),
                              ListGrantsResponse::getNextPageToken)
                          .flatMap(page -> page.getGrantsList().stream())
                          .filter(grant -> scope.includes(grant.getResource()))
                          .toList());
      lacksGrants |=
          noteDenies(Permission.PERMISSION_LIST_GRANTS, "the grants that allow something on ");
    }
    return grants;
  }

  /** Shows a reader the credentials that are not revoked; false if it cannot. */
  boolean credentials(Consumer<Credential> reader) {
    ListCredentialsRequest.Builder request = ListCredentialsRequest.newBuilder().setPageSize(PAGE);
    return unlessDenied(
        "the credentials (list-credentials)",
        () ->
            Pages.of(
                    token -> admin.listCredentials(request.setPageToken(token).build()),
                    ListCredentialsResponse::getNextPageToken)
                .forEach(page -> page.getCredentialsList().forEach(reader)));
  }

  /** Shows a reader the certificates of erasure, the newest first; false if it cannot. */
  boolean certificates(Consumer<ErasureCertificate> reader) {
    ListErasuresRequest.Builder request = ListErasuresRequest.newBuilder().setPageSize(PAGE);
    return unlessDenied(
        "the certificates of erasure (read-cluster)",
        () ->
            Pages.of(
                    token -> admin.listErasures(request.setPageToken(token).build()),
                    ListErasuresResponse::getNextPageToken)
                .forEach(page -> page.getCertificatesList().forEach(reader)));
  }

  /** Shows a reader the records that are kept forever, the oldest first; false if it cannot. */
  boolean keptRecords(Consumer<AuditRecordView> reader) {
    ListKeptRecordsRequest.Builder request = ListKeptRecordsRequest.newBuilder().setPageSize(PAGE);
    return unlessDenied(
        "the records of root keys, custodians and drills (read-audit)",
        () ->
            Pages.of(
                    token -> admin.listKeptRecords(request.setPageToken(token).build()),
                    ListKeptRecordsResponse::getNextPageToken)
                .forEach(page ->
                    page.getRecordsList().stream().map(AuditRecordView::new).forEach(reader)));
  }

  /** Whether the principal or the resource of a grant means this one. */
  static boolean covers(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.regionMatches(0, pattern, 0, pattern.length() - 1)
        : pattern.equals(name);
  }

  private Stream<String> namespaces() {
    if (!scope.namespace().isEmpty()) {
      return Stream.of(scope.namespace());
    }
    ListNamespacesRequest.Builder request = ListNamespacesRequest.newBuilder().setPageSize(PAGE);
    return Pages.of(
            token -> admin.listNamespaces(request.setPageToken(token).build()),
            ListNamespacesResponse::getNextPageToken)
        .flatMap(page -> page.getNamespacesList().stream().map(Namespace::getName));
  }

  private void readKeys(String namespace, TruncatedList<Key> into) {
    ListKeysRequest.Builder request =
        ListKeysRequest.newBuilder().setParent(namespace).setPageSize(PAGE).setWithDates(true);
    try {
      Pages.of(
              token -> admin.listKeys(request.setPageToken(token).build()),
              ListKeysResponse::getNextPageToken)
          .forEach(page ->
              IntStream.range(0, page.getKeysCount())
                  .forEach(i -> add(page.getKeys(i), page.getDates(i), into)));
    } catch (QuorumkeepException.PermissionDenied e) {
      closedNamespaces.add(() -> namespace);
    }
  }

  private void add(Key key, KeyDates ofKey, TruncatedList<Key> into) {
    if (key.getState() != KeyState.KEY_STATE_DESTROYED) {
      livingKeys.merge(key.getAlgorithm(), 1L, Long::sum);
      into.add(() -> {
        dates.put(key.getName(), ofKey);
        return key;
      });
      progress.accept("listed the keys up to " + key.getName());
    }
  }

  private void readVersions(List<Key> of) {
    for (int start = 0; start < of.size(); start += CALLS_AT_ONCE) {
      List<CompletableFuture<GetKeyResponse>> calls =
          of.subList(start, Math.min(of.size(), start + CALLS_AT_ONCE)).stream()
              .map(key -> key.getName() + "/versions/" + key.getCurrentVersion())
              .map(name -> GetKeyRequest.newBuilder().setName(name).build())
              .map(request -> admin.callAsync(KeyServiceGrpc.getGetKeyMethod(), request))
              .toList();
      for (CompletableFuture<GetKeyResponse> call : calls) {
        unlessDenied(
            "the dates of some keys (get-key)",
            () -> {
              GetKeyResponse answer = await(call);
              versions.put(answer.getKey().getName(), answer.getVersion());
            });
      }
      progress.accept("read the dates of " + versions.size() + " of " + of.size() + " keys");
    }
  }

  private static <T> T await(CompletableFuture<T> call) {
    try {
      return call.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof QuorumkeepException refused ? refused : e;
    }
  }

  /** Only a cluster that has a grant for a group is asked for groups, so it knows the question. */
  private boolean isForAuthor(Grant grant) {
    if (!grant.getPrincipal().startsWith("group:")) {
      return covers(grant.getPrincipal(), principal);
    }
    if (groups == null) {
      groups = admin.getCaller(GetCallerRequest.getDefaultInstance()).getGroupsList();
    }
    return groups.contains(grant.getPrincipal());
  }

  private boolean listsAllKeys(Grant grant) {
    return grant.getEffect() == Effect.EFFECT_ALLOW
        && grant.getResource().equals("*")
        && !grant.hasConditions()
        && grant.getPermissionsList().contains(Permission.PERMISSION_LIST_KEYS)
        && isForAuthor(grant);
  }

  /** The cluster leaves out of a list what a deny hides, and does not say so. */
  private boolean noteDenies(Permission permission, String what) {
    boolean any = false;
    for (Grant grant : grants()) {
      if (grant.getEffect() == Effect.EFFECT_DENY
          && grant.getPermissionsList().contains(permission)
          && isForAuthor(grant)) {
        hidden(
            what
                + ReportTextFormatter.name(grant.getResource())
                + " while "
                + grant.getName()
                + " counts");
        any = true;
      }
    }
    return any;
  }

  /** Returns whether it was read. */
  private boolean unlessDenied(String what, Runnable reading) {
    try {
      reading.run();
      return true;
    } catch (QuorumkeepException.PermissionDenied e) {
      hidden(what);
    } catch (QuorumkeepException e) {
      if (!e.reason().equals("FEATURE_NOT_ENABLED")) {
        throw e;
      }
      gaps.add("The feature level of the cluster is too low to show " + what + ".");
    }
    return false;
  }

  private void hidden(String what) {
    gaps.add("The author of this report may not see " + what + ".");
  }
}
