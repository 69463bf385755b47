// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.Objects;
import org.hibernate.engine.spi.LoadQueryInfluencers;
import org.hibernate.query.spi.QueryOptions;
import org.hibernate.query.spi.QueryParameterBindings;
import org.hibernate.query.sqm.internal.DomainParameterXref;
import org.hibernate.query.sqm.sql.SqmTranslator;
import org.hibernate.query.sqm.sql.SqmTranslatorFactory;
import org.hibernate.query.sqm.sql.StandardSqmTranslatorFactory;
import org.hibernate.query.sqm.tree.SqmDmlStatement;
import org.hibernate.query.sqm.tree.select.SqmSelectStatement;
import org.hibernate.sql.ast.spi.SqlAstCreationContext;
import org.hibernate.sql.ast.tree.MutationStatement;
import org.hibernate.sql.ast.tree.select.SelectStatement;

/**
 * Translates as Hibernate does. It remains for settings that name it: the starter checks queries
 * whichever translator they have.
 */
public final class QueryCheckFactory implements SqmTranslatorFactory {
  /** For Hibernate. */
  public QueryCheckFactory() {}

  @Override
  public SqmTranslator<SelectStatement> createSelectTranslator(
      SqmSelectStatement<?> statement,
      QueryOptions options,
      DomainParameterXref parameters,
      QueryParameterBindings bindings,
      LoadQueryInfluencers influencers,
      SqlAstCreationContext context,
      boolean deduplicates) {
    return ofDialect(context)
        .createSelectTranslator(
            statement, options, parameters, bindings, influencers, context, deduplicates);
  }

  @Override
  public SqmTranslator<? extends MutationStatement> createMutationTranslator(
      SqmDmlStatement<?> statement,
      QueryOptions options,
      DomainParameterXref parameters,
      QueryParameterBindings bindings,
      LoadQueryInfluencers influencers,
      SqlAstCreationContext context) {
    return ofDialect(context)
        .createMutationTranslator(statement, options, parameters, bindings, influencers, context);
  }

  private static SqmTranslatorFactory ofDialect(SqlAstCreationContext context) {
    return Objects.requireNonNullElseGet(
        context.getSessionFactory().getJdbcServices().getDialect().getSqmTranslatorFactory(),
        StandardSqmTranslatorFactory::new);
  }
}
