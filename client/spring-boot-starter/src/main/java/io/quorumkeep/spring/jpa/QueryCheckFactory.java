// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import org.hibernate.engine.spi.LoadQueryInfluencers;
import org.hibernate.query.spi.QueryOptions;
import org.hibernate.query.spi.QueryParameterBindings;
import org.hibernate.query.sqm.internal.DomainParameterXref;
import org.hibernate.query.sqm.sql.SqmTranslator;
import org.hibernate.query.sqm.sql.SqmTranslatorFactory;
import org.hibernate.query.sqm.tree.SqmDmlStatement;
import org.hibernate.query.sqm.tree.select.SqmSelectStatement;
import org.hibernate.sql.ast.spi.SqlAstCreationContext;
import org.hibernate.sql.ast.tree.MutationStatement;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.jspecify.annotations.Nullable;

/** Checks HQL and criteria queries, unless the dialect needs a translator of its own. */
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
    SqmTranslatorFactory own = ofDialect(context);
    return own == null
        ? new QueryCheck<>(
            statement, options, parameters, bindings, influencers, context, deduplicates)
        : own.createSelectTranslator(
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
    SqmTranslatorFactory own = ofDialect(context);
    return own == null
        ? new QueryCheck<MutationStatement>(
            statement,
            options,
            parameters,
            bindings,
            influencers,
            context,
            /* deduplicates= */ false)
        : own.createMutationTranslator(
            statement, options, parameters, bindings, influencers, context);
  }

  private static @Nullable SqmTranslatorFactory ofDialect(SqlAstCreationContext context) {
    return context.getSessionFactory().getJdbcServices().getDialect().getSqmTranslatorFactory();
  }
}
