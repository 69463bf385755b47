// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.common.Feature;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.v1.DeleteNamespaceRequest;
import io.quorumkeep.v1.GetNamespaceRequest;
import io.quorumkeep.v1.GetNamespaceResponse;
import io.quorumkeep.v1.ListNamespacesRequest;
import io.quorumkeep.v1.ListNamespacesResponse;
import io.quorumkeep.v1.Namespace;
import io.quorumkeep.v1.SetNamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** The paths below sys/mounts. A mount is a namespace that is declared, or has keys in use. */
record VaultMountEndpoints(HttpCall call, CallerIdentity who) {
  private static final String TYPE = "transit";
  private static final String DESCRIPTION = "description";
  private static final String NAMESPACES = "namespaces/";

  /** The cluster's own keys are no mount. */
  private static final String SYSTEM = NAMESPACES + "quorumkeep-system";

  private static final int PAGE_SIZE = 1_000;
  private static final int MAX_PAGES = 10;
  private static final String ONLY_DECLARED =
      "there are too many namespaces to list, so only the mounts that were enabled are"
          + " shown; use quorumkeep namespace list";

  /** Transit issues no leases, so these have no effect in Vault either. Clients read them back. */
  private static final List<String> TTLS = List.of("default_lease_ttl", "max_lease_ttl");

  private static final String LABEL = "vault:";

  /** What Vault shows as the TTL of a mount that has none: 32 days. */
  private static final long SYSTEM_TTL = 2_764_800;

  /**
   * Answers a call.
   *
   * @param path what follows sys/mounts
   */
  CompletableFuture<HttpApiResponse> answer(List<String> path) {
    if (path.isEmpty()) {
      if (!call.verb().equals("GET")) {
        throw HttpRefusal.wrongVerb("GET");
      }
      return list(new ArrayList<>(), "", 1, /* declaredOnly= */ false);
    }
    boolean isTune = path.size() > 1 && path.get(path.size() - 1).equals("tune");
    String name =
        NAMESPACES + MountPath.namespaceOf(path.subList(0, path.size() - (isTune ? 1 : 0)));
    if (name.equals(SYSTEM)) {
      throw HttpRefusal.invalid("", "this path is reserved: choose another");
    }
    JsonValue body = VaultParameters.of(call);
    Function<Namespace, CompletableFuture<HttpApiResponse>> action =
        switch (call.verb()) {
          case "GET" -> found -> CompletableFuture.completedFuture(read(existing(found), isTune));
          case "POST", "PUT" -> found -> isTune ? tune(existing(found), body) : enable(found, body);
          default -> {
            if (isTune || !call.verb().equals("DELETE")) {
              throw HttpRefusal.wrongVerb(isTune ? "GET, POST, PUT" : "GET, POST, PUT, DELETE");
            }
            VaultParameters.requireOnly(body, Set.of());
            yield this::disable;
          }
        };
    return call.ask(
            who,
            GetNamespaceRequest.newBuilder().setName(name).build(),
            GetNamespaceResponse::getNamespace)
        .thenCompose(action);
  }

  private static boolean isMount(Namespace namespace) {
    return (namespace.getDeclared() || namespace.getInUse()) && !namespace.getName().equals(SYSTEM);
  }

  /** Clients look for these words. */
  private static Namespace existing(Namespace namespace) {
    if (!isMount(namespace)) {
      throw HttpRefusal.invalid("", "No secret engine mount at " + pathOf(namespace));
    }
    return namespace;
  }

  private static String pathOf(Namespace namespace) {
    return MountPath.of(namespace.getName().substring(NAMESPACES.length())) + "/";
  }

  /** A namespace that has only keys can be enabled: so a migration may come before the setup. */
  private CompletableFuture<HttpApiResponse> enable(Namespace namespace, JsonValue body) {
    VaultParameters.requireOnly(body, Set.of("type", DESCRIPTION, "config"));
    if (!body.get("type").text("").equals(TYPE)) {
      throw body.get("type").refusal("must be transit: there is no other secrets engine");
    }
    if (namespace.getDeclared()) {
      throw HttpRefusal.invalid("", "path is already in use at " + pathOf(namespace));
    }
    SetNamespaceRequest.Builder request =
        SetNamespaceRequest.newBuilder()
            .setName(namespace.getName())
            .setDescription(body.get(DESCRIPTION).text(""));
    return body.get("config").isPresent() ? set(request, body.get("config")) : send(request);
  }

  private CompletableFuture<HttpApiResponse> tune(Namespace namespace, JsonValue config) {
    return set(
        SetNamespaceRequest.newBuilder()
            .setName(namespace.getName())
            .setDescription(namespace.getDescription())
            .putAllLabels(namespace.getLabelsMap()),
        config);
  }

  private CompletableFuture<HttpApiResponse> set(
      SetNamespaceRequest.Builder request, JsonValue config) {
    VaultParameters.requireOnly(config, Set.copyOf(TTLS), Set.of(DESCRIPTION));
    request.setDescription(config.get(DESCRIPTION).text(request.getDescription()));
    for (String name : TTLS) {
      JsonValue ttl = config.get(name);
      String text = ttl.text("");
      long seconds = text.equals("system") ? 0 : VaultParameters.seconds(ttl);
      if (seconds != 0) {
        request.putLabels(LABEL + name, Long.toString(seconds));
      } else if (!text.isEmpty()) {
        request.removeLabels(LABEL + name);
      }
    }
    return send(request);
  }

  private CompletableFuture<HttpApiResponse> send(SetNamespaceRequest.Builder request) {
    return call.ask(who, request.build(), answer -> VaultResponses.noContent());
  }

  /** Vault would destroy the keys. Here, each key is destroyed by a request of its own. */
  private CompletableFuture<HttpApiResponse> disable(Namespace namespace) {
    if (namespace.getInUse()) {
      throw HttpRefusal.invalid(
          "",
          "this mount has keys, and disabling it destroys none: first delete each of "
              + pathOf(namespace)
              + "keys");
    }
    return call.ask(
        who,
        DeleteNamespaceRequest.newBuilder().setName(namespace.getName()).build(),
        answer -> VaultResponses.noContent());
  }

  private static HttpApiResponse read(Namespace namespace, boolean isTune) {
    return VaultResponses.dataAlsoAtTop(
        isTune
            ? out ->
                config(out.text(DESCRIPTION, namespace.getDescription()), namespace, SYSTEM_TTL)
            : out -> describe(out, namespace));
  }

  /**
   * Anybody who may create keys can add namespaces, so beyond a bound only declared ones are
   * listed.
   */
  private CompletableFuture<HttpApiResponse> list(
      List<Namespace> mounts, String token, int page, boolean declaredOnly) {
    if (page > MAX_PAGES
        && !declaredOnly
        && Feature.DECLARED_NAMESPACE_FILTER.isEnabledAt(call.featureLevel())) {
      return list(new ArrayList<>(), "", 1, /* declaredOnly= */ true);
    }
    if (page > MAX_PAGES) {
      throw HttpRefusal.invalid("", "there are too many mounts: use quorumkeep namespace list");
    }
    ListNamespacesRequest request =
        ListNamespacesRequest.newBuilder()
            .setWithDetails(true)
            .setPageSize(PAGE_SIZE)
            .setPageToken(token)
            .setDeclaredOnly(declaredOnly)
            .build();
    return call.ask(who, request, (ListNamespacesResponse found) -> found)
        .thenCompose(found -> {
          found.getNamespacesList().stream()
              .filter(VaultMountEndpoints::isMount)
              .forEach(mounts::add);
          if (!found.getNextPageToken().isEmpty()) {
            return list(mounts, found.getNextPageToken(), page + 1, declaredOnly);
          }
          Consumer<JsonOutput> all =
              out ->
                  mounts.forEach(each -> out.object(pathOf(each), mount -> describe(mount, each)));
          return CompletableFuture.completedFuture(
              VaultResponses.dataAlsoAtTop(all, declaredOnly ? List.of(ONLY_DECLARED) : List.of()));
        });
  }

  private static void describe(JsonOutput out, Namespace namespace) {
    out.text("type", TYPE)
        .text(DESCRIPTION, namespace.getDescription())
        .text("accessor", TYPE + "_" + namespace.getName().substring(NAMESPACES.length()))
        .object("config", config -> config(config, namespace, 0))
        .texts("options", Map.of())
        .flag("local", false)
        .flag("seal_wrap", false)
        .flag("external_entropy_access", false);
  }

  private static void config(JsonOutput out, Namespace namespace, long unset) {
    for (String name : TTLS) {
      // The other APIs can put any text into a label.
      String seconds = namespace.getLabelsOrDefault(LABEL + name, "");
      out.number(name, seconds.matches("[0-9]{1,18}") ? Long.parseLong(seconds) : unset);
    }
    out.flag("force_no_cache", false);
  }
}
