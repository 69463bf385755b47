// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.backup.ObjectStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Pauses the first writer of a secret to a directory, between its check and its write. */
final class PausingStore {
  interface Action {
    void run(Path folder) throws IOException;
  }

  Action duringPause = folder -> {};

  /** The check and {@link #duringPause} have passed, so the write was attempted. */
  boolean resumed;

  /** Null until the paused write has ended. */
  @Nullable Boolean secretArrived;

  ObjectStore around(ObjectStore store) {
    return (ObjectStore)
        Proxy.newProxyInstance(
            ObjectStore.class.getClassLoader(),
            new Class<?>[] {ObjectStore.class},
            (proxy, method, args) -> {
              if (method.getName().equals("putSecret") && secretArrived == null) {
                pause(
                    store, (String) args[0], (byte[]) args[1], (ObjectStore.Precondition) args[2]);
                return null;
              }
              try {
                Object result = method.invoke(store, args);
                return result instanceof ObjectStore child ? around(child) : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private void pause(ObjectStore store, String file, byte[] secret, ObjectStore.Precondition check)
      throws IOException {
    Path folder = Path.of(store.toString());
    try {
      store.putSecret(
          file,
          secret,
          () -> {
            check.check();
            duringPause.run(folder);
            resumed = true;
          });
    } finally {
      secretArrived = Files.exists(folder.resolve(file));
    }
  }
}
