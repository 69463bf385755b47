// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.test;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Objects;

/** Calls {@code io.quorumkeep.node.EmbeddedNode} in the {@link NodeClassLoader}. */
final class IsolatedNode implements AutoCloseable {
  private final ClassLoader loader;
  private final Class<?> type;
  private final AutoCloseable node;

  IsolatedNode(Path directory, Clock clock) throws IOException {
    this.loader = NodeClassLoader.instance();
    this.type = call(loader, () -> loader.loadClass("io.quorumkeep.node.EmbeddedNode"));
    this.node =
        (AutoCloseable)
            call(
                loader,
                () -> type.getConstructor(Path.class, Clock.class).newInstance(directory, clock));
  }

  void start() {
    // Ratis installs a handler for the whole JVM, which would report the application's exceptions.
    Thread.UncaughtExceptionHandler own = Thread.getDefaultUncaughtExceptionHandler();
    try {
      call(loader, () -> type.getMethod("start").invoke(node));
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(own);
    }
  }

  String address() {
    return (String) call(loader, () -> type.getMethod("address").invoke(node));
  }

  String addClient(String name) {
    return (String)
        call(loader, () -> type.getMethod("addClient", String.class).invoke(node, name));
  }

  void catchUpWithClock() {
    call(loader, () -> type.getMethod("catchUpWithClock").invoke(node));
  }

  @Override
  public void close() {
    call(loader, () -> type.getMethod("close").invoke(node));
  }

  /** Libraries find services by the context class loader, which new threads inherit. */
  private static <T> T call(ClassLoader loader, Reflection<T> reflection) {
    Thread thread = Thread.currentThread();
    ClassLoader own = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return reflection.call();
    } catch (InvocationTargetException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      if (cause instanceof InterruptedException) {
        thread.interrupt();
      }
      throw cause instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException("the test node failed: " + cause, cause);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the node inside quorumkeep-test is of another build", e);
    } finally {
      thread.setContextClassLoader(own);
    }
  }

  private interface Reflection<T> {
    T call() throws ReflectiveOperationException;
  }
}
