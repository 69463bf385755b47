// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import org.hibernate.boot.Metadata;
import org.hibernate.boot.ResourceStreamLocator;
import org.hibernate.boot.spi.AdditionalMappingContributions;
import org.hibernate.boot.spi.AdditionalMappingContributor;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.boot.spi.InFlightMetadataCollector;
import org.hibernate.boot.spi.MetadataBuildingContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

/** Hibernate finds this as a service. It does nothing unless an attribute is encrypted. */
public final class HibernateExtension implements AdditionalMappingContributor, Integrator {
  /** For the service loader. */
  public HibernateExtension() {}

  @Override
  public void contribute(
      AdditionalMappingContributions contributions,
      InFlightMetadataCollector metadata,
      ResourceStreamLocator resources,
      MetadataBuildingContext context) {
    if (PersistenceUnit.of(context.getBootstrapContext()).ciphers().stream()
        .anyMatch(AttributeCipher::isSearchable)) {
      contributions.contributeEntity(ColumnKeyRow.class);
    }
  }

  @Override
  public void integrate(
      Metadata metadata, BootstrapContext context, SessionFactoryImplementor factory) {
    PersistenceUnit unit = PersistenceUnit.of(context);
    unit.integrate(metadata, factory);
    if (unit.columns().isEmpty() && unit.ciphers().isEmpty()) {
      return;
    }
    CheckingTranslators.install(unit);
    UpdateListener listener = new UpdateListener(unit);
    EventListenerRegistry listeners =
        factory.getServiceRegistry().requireService(EventListenerRegistry.class);
    listeners.appendListeners(EventType.PRE_UPDATE, listener);
    listeners.appendListeners(EventType.POST_UPDATE, listener);
  }

  @Override
  public void disintegrate(
      SessionFactoryImplementor factory, SessionFactoryServiceRegistry services) {}
}
