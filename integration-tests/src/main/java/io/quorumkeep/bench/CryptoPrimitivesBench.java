// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.algorithm.EncryptionScheme;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.crypto.algorithm.SignatureScheme;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * What the nodes compute, called in a loop with one key: no cluster, no audit, no network. Nothing
 * that uses the same code can be faster.
 */
final class CryptoPrimitivesBench {
  private static final byte[] NOTHING = {};

  private final String label;
  private final byte[] data;
  private final EntropySource entropy = new SystemEntropy();
  private final SecretBytes key;

  private CryptoPrimitivesBench(CryptoWorkload workload) {
    this.label = workload.algorithm().label();
    this.data = entropy.bytes(workload.bytes());
    this.key = KeyKindRegistry.of(label).generate(entropy);
  }

  /**
   * How fast it was.
   *
   * @param perSecond what all CPUs of this machine did together
   * @param cpuMicros the CPU time of one
   */
  record Measured(double perSecond, double cpuMicros) {}

  /** Measures after a warm-up of the same length. */
  static Measured measure(CryptoWorkload workload, double seconds) throws InterruptedException {
    Runnable operation = workload.bare().apply(new CryptoPrimitivesBench(workload));
    var unused = measure(operation, seconds);
    return measure(operation, seconds);
  }

  private static Measured measure(Runnable operation, double seconds) throws InterruptedException {
    Map<String, Long> self = Map.of("self", ProcessHandle.current().pid());
    double cpuBefore = ProcFsStats.cpuSeconds(self).getOrDefault("self", 0.0);
    LongAdder done = new LongAdder();
    long start = System.nanoTime();
    long end = start + (long) (seconds * TimeUnit.SECONDS.toNanos(1));
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      Thread thread =
          new Thread(
              () -> {
                while (System.nanoTime() - end < 0) {
                  operation.run();
                  done.increment();
                }
              },
              "primitive-" + i);
      thread.start();
      threads.add(thread);
    }
    for (Thread thread : threads) {
      thread.join();
    }
    double cpu = ProcFsStats.cpuSeconds(self).getOrDefault("self", 0.0) - cpuBefore;
    return new Measured(done.sum() * 1e9 / (System.nanoTime() - start), cpu * 1e6 / done.sum());
  }

  Runnable encrypt() {
    EncryptionScheme scheme = SchemeRegistry.encryption(label, /* deterministic= */ false);
    return () -> use(scheme.encrypt(key, nonce(), entropy, NOTHING, data));
  }

  Runnable decrypt() {
    EncryptionScheme scheme = SchemeRegistry.encryption(label, /* deterministic= */ false);
    byte[] body = scheme.encrypt(key, nonce(), entropy, NOTHING, data);
    return () -> use(scheme.decrypt(key, NOTHING, body));
  }

  Runnable dataKey() {
    EncryptionScheme scheme = SchemeRegistry.encryption(label, /* deterministic= */ false);
    return () -> use(scheme.encrypt(key, nonce(), entropy, NOTHING, entropy.bytes(data.length)));
  }

  Runnable sign() {
    SignatureScheme scheme = SchemeRegistry.signing(label);
    return () -> use(scheme.sign(key, entropy, data));
  }

  Runnable verify() {
    SignatureScheme scheme = SchemeRegistry.signing(label);
    byte[] open = KeyKindRegistry.of(label).publicKey(key);
    if (open == null) {
      throw new IllegalArgumentException(label + " has no public key");
    }
    byte[] signature = scheme.sign(key, entropy, data);
    return () -> {
      if (!scheme.verify(open, data, signature)) {
        throw new IllegalStateException("a signature of " + label + " is not valid");
      }
    };
  }

  private byte[] nonce() {
    return entropy.bytes(EncryptionScheme.NONCE_BYTES);
  }

  private static void use(byte[] result) {
    if (result.length == 0) {
      throw new IllegalStateException("no result");
    }
  }
}
