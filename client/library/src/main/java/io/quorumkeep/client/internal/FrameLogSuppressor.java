// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLogger;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * Keeps keys out of the log of the application.
 *
 * <p>gRPC's copy of Netty logs every frame at level DEBUG, before TLS encrypts it, and a frame may
 * hold a key. Setting another level would not help, because the application can change it again. So
 * this class gives Netty a logger for frames that never writes anything. All other loggers come
 * from the factory that was installed before.
 */
final class FrameLogSuppressor extends InternalLoggerFactory {
  /** The class whose name gRPC gives to the frames of a client. */
  private static final String FRAMES =
      NettyChannelBuilder.class.getPackageName() + ".NettyClientHandler";

  private static final InternalLogger SILENT =
      (InternalLogger)
          Proxy.newProxyInstance(
              InternalLogger.class.getClassLoader(),
              new Class<?>[] {InternalLogger.class},
              (logger, method, arguments) -> {
                if (method.getReturnType() == boolean.class) {
                  return false;
                }
                return method.getReturnType() == String.class ? FRAMES : null;
              });

  private final InternalLoggerFactory others;
  private final Method newInstance;

  private FrameLogSuppressor(InternalLoggerFactory others) throws NoSuchMethodException {
    this.others = others;
    this.newInstance = InternalLoggerFactory.class.getDeclaredMethod("newInstance", String.class);
    newInstance.setAccessible(true); // It is protected, and the factory is another object.
  }

  /** Takes effect for all connections that are opened later. */
  static synchronized void install() {
    InternalLoggerFactory present = InternalLoggerFactory.getDefaultFactory();
    if (present instanceof FrameLogSuppressor) {
      return;
    }
    try {
      InternalLoggerFactory.setDefaultFactory(new FrameLogSuppressor(present));
    } catch (NoSuchMethodException e) {
      throw incompatible(e);
    }
  }

  @Override
  protected InternalLogger newInstance(String name) {
    if (name.equals(FRAMES)) {
      return SILENT;
    }
    try {
      return (InternalLogger) newInstance.invoke(others, name);
    } catch (ReflectiveOperationException e) {
      throw incompatible(e);
    }
  }

  private static IllegalStateException incompatible(ReflectiveOperationException cause) {
    return new IllegalStateException(
        "this version of grpc-netty-shaded cannot be kept from logging keys; use the one that"
            + " quorumkeep-client names",
        cause);
  }
}
