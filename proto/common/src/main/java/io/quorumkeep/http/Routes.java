// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.api.AnnotationsProto;
import com.google.api.HttpRule;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.quorumkeep.v1.ArchiveServiceGrpc;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.BackupServiceGrpc;
import io.quorumkeep.v1.CheckpointServiceGrpc;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.ErasureServiceGrpc;
import io.quorumkeep.v1.EvidenceServiceGrpc;
import io.quorumkeep.v1.GovernanceServiceGrpc;
import io.quorumkeep.v1.GrantServiceGrpc;
import io.quorumkeep.v1.HistoryServiceGrpc;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.OffsiteServiceGrpc;
import io.quorumkeep.v1.PlanServiceGrpc;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.TrustServiceGrpc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** All unary methods of the API, by the paths that their option {@code google.api.http} names. */
public final class Routes {
  /** All services of {@code quorumkeep.v1}. */
  public static final List<ServiceDescriptor> SERVICES =
      List.of(
          ArchiveServiceGrpc.getServiceDescriptor(),
          AuditServiceGrpc.getServiceDescriptor(),
          BackupServiceGrpc.getServiceDescriptor(),
          CheckpointServiceGrpc.getServiceDescriptor(),
          ClusterServiceGrpc.getServiceDescriptor(),
          CredentialServiceGrpc.getServiceDescriptor(),
          CryptoServiceGrpc.getServiceDescriptor(),
          ErasureServiceGrpc.getServiceDescriptor(),
          EvidenceServiceGrpc.getServiceDescriptor(),
          PlanServiceGrpc.getServiceDescriptor(),
          TrustServiceGrpc.getServiceDescriptor(),
          OffsiteServiceGrpc.getServiceDescriptor(),
          GovernanceServiceGrpc.getServiceDescriptor(),
          GrantServiceGrpc.getServiceDescriptor(),
          HistoryServiceGrpc.getServiceDescriptor(),
          KeyServiceGrpc.getServiceDescriptor(),
          RetrievalServiceGrpc.getServiceDescriptor());

  private final List<Route> all = new ArrayList<>();

  /** By what follows the colon, as in {@code :encrypt}. Few paths share that. */
  private final Map<String, Map<Route, PathTemplate>> byAction = new HashMap<>();

  public Routes() {
    for (ServiceDescriptor service : SERVICES) {
      for (MethodDescriptor<?, ?> method : service.getMethods()) {
        if (method.getType() == MethodDescriptor.MethodType.UNARY) {
          Route route = routeOf(method);
          all.add(route);
          byAction
              .computeIfAbsent(action(route.path()), action -> new LinkedHashMap<>())
              .put(route, new PathTemplate(route.path()));
        }
      }
    }
  }

  public List<Route> all() {
    return List.copyOf(all);
  }

  /** Whether a method has this path, with any verb. */
  public boolean has(String rawPath) {
    return byAction.getOrDefault(action(rawPath), Map.of()).values().stream()
        .anyMatch(template -> template.match(rawPath).isPresent());
  }

  /**
   * The method that a request asks for.
   *
   * @param rawPath as it was sent, without the query
   * @throws HttpRefusal if there is none
   */
  public Match find(String verb, String rawPath) {
    Set<String> otherVerbs = new TreeSet<>();
    Map<Route, PathTemplate> templates = byAction.getOrDefault(action(rawPath), Map.of());
    for (Map.Entry<Route, PathTemplate> each : templates.entrySet()) {
      Optional<Map<String, String>> fields = each.getValue().match(rawPath);
      if (fields.isPresent()) {
        if (each.getKey().verb().equals(verb)) {
          return new Match(each.getKey(), fields.get());
        }
        otherVerbs.add(each.getKey().verb());
      }
    }
    throw otherVerbs.isEmpty()
        ? HttpRefusal.unknownPath()
        : HttpRefusal.wrongVerb(String.join(", ", otherVerbs));
  }

  private static String action(String path) {
    int colon = path.indexOf(':');
    return colon < 0 ? "" : path.substring(colon);
  }

  @SuppressWarnings("unchecked") // All methods of the schema take and give messages.
  private static Route routeOf(MethodDescriptor<?, ?> any) {
    var method = (MethodDescriptor<Message, Message>) any;
    HttpRule rule = Route.schemaOf(method).getOptions().getExtension(AnnotationsProto.http);
    String path =
        switch (rule.getPatternCase()) {
          case GET -> rule.getGet();
          case PUT -> rule.getPut();
          case POST -> rule.getPost();
          case DELETE -> rule.getDelete();
          case PATCH -> rule.getPatch();
          case CUSTOM, PATTERN_NOT_SET -> "";
        };
    if (path.isEmpty() || !List.of("", "*").contains(rule.getBody())) {
      throw new IllegalStateException(
          method.getFullMethodName() + " needs a path, and either no body or the body \"*\"");
    }
    return new Route(method, rule.getPatternCase().name(), path, !rule.getBody().isEmpty());
  }

  /** A route, and the fields of the request that the path sets. */
  public record Match(Route route, Map<String, String> fields) {}
}
