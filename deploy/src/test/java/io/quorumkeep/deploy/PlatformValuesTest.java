// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.certmanager.api.model.v1.Certificate;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.openshift.api.model.Route;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformValuesTest {
  private static final HelmChart.Rendered CHART = render(Map.of());

  @Test
  void givenPlatformConventions_whenRendered_thenEveryObjectAndPodFollowsThem() {
    assertThat(CHART.objects())
        .allSatisfy(object -> {
          assertThat(object.getMetadata().getLabels())
              .containsEntry("example.org/team", "security");
          assertThat(object.getMetadata().getAnnotations())
              .containsEntry("example.org/owner", "alice");
        });
    assertThat(CHART.pods())
        .hasSize(7)
        .allSatisfy(pod -> {
          assertThat(pod.getSecurityContext())
              .extracting("runAsUser", "runAsGroup", "fsGroup")
              .containsOnlyNulls();
          assertThat(pod.getNodeSelector()).isEqualTo(Map.of("pool", "keys"));
          assertThat(pod.getImagePullSecrets()).extracting("name").containsExactly("mirror");
          assertThat(pod.getContainers().get(0).getImage())
              .startsWith("mirror.example.org/hub/security/quorumkeep:");
        });
  }

  @Test
  void givenPlacementOfOneJob_whenRendered_thenNoOtherPodMoves() {
    assertThat(render(Map.of("backup.nodeSelector.pool", "batch")).pods())
        .filteredOn(pod -> pod.getNodeSelector().containsValue("batch"))
        .extracting(pod -> pod.getContainers().get(0).getName())
        .containsExactly("create");
  }

  @Test
  void givenExternalDomain_whenRendered_thenEachPodHasAServiceAndCertificatesForIt() {
    assertThat(CHART.named(Service.class, "quorumkeep-listener-1").getMetadata().getAnnotations())
        .containsValue("quorumkeep-listener-1.west.example.org");
    assertThat(CHART.named(Certificate.class, "quorumkeep-peer-4").getSpec().getDnsNames())
        .contains("quorumkeep-4.west.example.org");
    assertThat(CHART.named(Certificate.class, "quorumkeep-client").getSpec().getDnsNames())
        .contains("*.west.example.org", "keys.example.org", "http.example.org");
  }

  @Test
  void givenOpenShiftRoute_whenRendered_thenItPassesTlsThrough() {
    Route route =
        HelmChart.render(
                "smallest",
                "1.33.0",
                Map.of("route.kind", "Route", "route.host", "keys.example.org"))
            .named(Route.class, "quorumkeep-client");

    assertThat(route.getSpec().getTls().getTermination()).isEqualTo("passthrough");
    assertThat(route.getSpec().getPort().getTargetPort().getStrVal()).isEqualTo("client");
  }

  /** A StatefulSet does not replace pods that are not ready, and a Job cannot be changed. */
  @Test
  void givenCorrectedRestoreValues_whenRendered_thenOnlyTheJobIsReplaced() {
    HelmChart.Rendered corrected = render(Map.of("restore.from", "s3://backups/other"));

    assertThat(corrected.all(StatefulSet.class)).isEqualTo(CHART.all(StatefulSet.class));
    assertThat(jobNames(corrected)).hasSize(2).isNotEqualTo(jobNames(CHART));
  }

  @Test
  void givenJoinOnlyInPlaceOfRestoreValues_whenRendered_thenNoPodRestarts() {
    HelmChart.Rendered after =
        render(Map.of("restore.from", "", "restore.keySecret", "", "joinOnly", true));

    assertThat(after.all(StatefulSet.class)).isEqualTo(CHART.all(StatefulSet.class));
    assertThat(jobNames(after)).containsExactly("quorumkeep-apply");
  }

  @ParameterizedTest
  @CsvSource({
    "restore.from, '', restore.keySecret needs restore.from",
    "restore.from, /backups/monday, needs restore.claim",
    "restore.from, s3://backups/new/, needs a new backup.follow.target",
    "apply.configMap, mine, needs an empty apply.configMap",
    "seal.kmsSecret, '', 'seal.transit[0].ca must be an absolute path'",
    "podLabels.app\\.kubernetes\\.io/name, other, app.kubernetes.io/name"
  })
  void givenConflictingValue_whenRendered_thenItSaysWhatIsNeeded(
      String key, String value, String message) {
    assertThatThrownBy(() -> render(Map.of(key, value))).hasMessageContaining(message);
  }

  private static List<String> jobNames(HelmChart.Rendered chart) {
    return chart.all(Job.class).stream().map(job -> job.getMetadata().getName()).toList();
  }

  private static HelmChart.Rendered render(Map<String, Object> others) {
    return HelmChart.render("platform", "1.33.0", others);
  }
}
