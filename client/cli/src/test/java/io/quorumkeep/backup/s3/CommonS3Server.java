// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.s3;

import io.quorumkeep.backup.s3.S3FaultProxy.Fate;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * One server for all classes of tests, because it takes long to start. While such a class runs, the
 * system properties lead to the server, and its methods may take it as a parameter.
 */
public final class CommonS3Server
    implements BeforeAllCallback, AfterAllCallback, ParameterResolver {
  @Override
  public void beforeAll(ExtensionContext context) {
    server(context).gate().obey(request -> Fate.PASSES);
    server(context).settings().forEach(System::setProperty);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    server(context).settings().keySet().forEach(System::clearProperty);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == S3Server.class;
  }

  @Override
  public S3Server resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return server(context);
  }

  private static S3Server server(ExtensionContext context) {
    return context
        .getRoot()
        .getStore(Namespace.create(CommonS3Server.class))
        .computeIfAbsent(S3Server.class, key -> start(), S3Server.class);
  }

  private static S3Server start() {
    try {
      return S3Server.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
