// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.spring.QuorumkeepProperties;
import io.quorumkeep.spring.QuorumkeepSettingsException;
import jakarta.persistence.EntityManagerFactory;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;

/** Connects every {@code EntityManagerFactory} bean to the client. Not for applications. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(
    name = {
      "org.hibernate.Session",
      "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean"
    })
public final class JpaConfiguration {
  JpaConfiguration() {}

  @Bean
  EncryptedColumns encryptedColumns() {
    return new EncryptedColumns();
  }

  /** Unlike a {@code HibernatePropertiesCustomizer}, this is the same in Boot 3 and 4. */
  @Bean
  static BeanPostProcessor quorumkeepJpaSettings(
      ObjectProvider<EncryptedColumns> columns,
      ObjectProvider<QuorumkeepClient> client,
      ObjectProvider<QuorumkeepProperties> properties) {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AbstractEntityManagerFactoryBean factory) {
          QuorumkeepProperties settings = properties.getObject();
          PersistenceUnit unit =
              new PersistenceUnit(
                  settings.jpa(),
                  key -> EncryptingConverter.configured(client.getObject(), settings, key));
          columns.getObject().units().add(unit);
          factory.getJpaPropertyMap().put(PersistenceUnit.SETTING, unit);
        }
        return bean;
      }
    };
  }

  @Bean
  SmartInitializingSingleton quorumkeepJpaCheck(
      EncryptedColumns columns,
      ObjectProvider<EntityManagerFactory> factories,
      QuorumkeepProperties properties) {
    return () -> {
      // This waits for a factory that starts in the background.
      factories.forEach(EntityManagerFactory::getMetamodel);
      requireKnown(properties.jpa(), columns);
      columns.units().forEach(PersistenceUnit::start);
    };
  }

  private static void requireKnown(QuorumkeepProperties.Jpa settings, EncryptedColumns columns) {
    List<String> known =
        columns.units().stream()
            .flatMap(unit -> unit.ciphers().stream())
            .map(AttributeCipher::binding)
            .distinct()
            .sorted()
            .toList();
    List<String> steps =
        Stream.of(settings.writePlaintext(), settings.readPlaintext(), settings.decrypt())
            .flatMap(names -> names.stream().distinct())
            .toList();
    for (String name : Stream.concat(steps.stream(), settings.readRandomized().stream()).toList()) {
      if (!known.contains(name)) {
        throw new QuorumkeepSettingsException(
            "A migration names " + name + ", but the @Encrypted columns are " + known);
      }
      if (Collections.frequency(steps, name) > 1) {
        throw new QuorumkeepSettingsException(
            name + " is in several of quorumkeep.jpa.write-plaintext, read-plaintext and decrypt");
      }
    }
  }
}
