// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring;

import io.micrometer.observation.ObservationRegistry;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.telemetry.MicrometerInterceptor;
import io.quorumkeep.spring.jpa.JpaConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Provides the {@link QuorumkeepClient}, its metrics and its health indicator. */
@AutoConfiguration
@EnableConfigurationProperties(QuorumkeepProperties.class)
@Import({Boot3HealthConfiguration.class, Boot4HealthConfiguration.class, JpaConfiguration.class})
public final class QuorumkeepAutoConfiguration {
  QuorumkeepAutoConfiguration() {}

  @Bean
  @ConditionalOnMissingBean
  QuorumkeepClient quorumkeepClient(
      QuorumkeepProperties properties,
      ObjectProvider<SslBundles> bundles,
      ObjectProvider<ObservationRegistry> observations,
      ObjectProvider<QuorumkeepClientCustomizer> customizers) {
    return new ClientFactory(properties, bundles)
        .create(builder -> {
          observations.ifUnique(
              registry -> builder.interceptor(new MicrometerInterceptor(registry)));
          customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        });
  }
}
