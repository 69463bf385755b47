// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.crypto.EscrowPayload;
import io.quorumkeep.node.crypto.EscrowSealer;
import io.quorumkeep.node.crypto.MalformedEscrowException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.WrappingContext;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The holder of the recovery key, outside of the cluster. An escrow copy is only a number there,
 * and whoever has the number here has the payload; so nothing in the cluster can open one.
 */
final class SimRecoveryKeyHolder {
  private static final String IMAGE = "image ";

  private final List<byte[]> payloads = new ArrayList<>();
  private final Map<KeyVersionName, List<Integer>> numbers = new HashMap<>();

  private final List<List<String>> recipients = new ArrayList<>();
  private final Map<String, List<String>> configured = new TreeMap<>();

  /** Takes effect at once, without the restart that a real node needs. */
  void configure(String node, List<String> recoveryKeys) {
    configured.put(node, recoveryKeys);
  }

  Set<String> configuredAnywhere() {
    return configured.values().stream().flatMap(List::stream).collect(Collectors.toSet());
  }

  List<String> recipientsOf(byte[] sealed) {
    return recipients.get(indexOf(sealed));
  }

  EscrowSealer sealerOf(String node) {
    return new EscrowSealer() {
      @Override
      public boolean isConfigured() {
        return true;
      }

      @Override
      public List<String> fingerprints() {
        return names();
      }

      @Override
      public List<String> names() {
        return configured.getOrDefault(node, List.of());
      }

      @Override
      public byte[] seal(SecretBytes payload) {
        recipients.add(names());
        return keep(payload);
      }

      @Override
      public List<Recipient> recipients(byte[] image) {
        return List.of();
      }
    };
  }

  private byte[] keep(SecretBytes payload) {
    payloads.add(payload.lend(byte[]::clone));
    nameIn(payload)
        .ifPresent(
            name -> numbers.computeIfAbsent(name, first -> new ArrayList<>()).add(payloads.size()));
    return (IMAGE + payloads.size()).getBytes(StandardCharsets.US_ASCII);
  }

  static boolean isSealed(byte[] content) {
    return new String(content, StandardCharsets.ISO_8859_1).startsWith(IMAGE);
  }

  byte[] open(byte[] sealed) {
    return payloads.get(indexOf(sealed)).clone();
  }

  private static int indexOf(byte[] sealed) {
    String number = new String(sealed, StandardCharsets.US_ASCII).substring(IMAGE.length());
    return Integer.parseInt(number) - 1;
  }

  /** Empty for the keys of a backup. */
  private static Optional<KeyVersionName> nameIn(SecretBytes payload) {
    try (EscrowPayload decoded = EscrowPayload.decode(payload)) {
      WrappingContext context = decoded.context();
      return Optional.of(
          new KeyVersionName(new KeyName(context.namespace(), context.key()), context.version()));
    } catch (MalformedEscrowException e) {
      return Optional.empty();
    }
  }

  /** The payloads of all escrow copies that were ever made of a version, the oldest first. */
  List<byte[]> payloadsOf(KeyVersionName name) {
    return numbers.getOrDefault(name, List.of()).stream()
        .map(number -> payloads.get(number - 1))
        .toList();
  }

  /** Whether an escrow copy is one of that version. */
  boolean holds(byte[] image, KeyVersionName name) {
    String text = new String(image, StandardCharsets.US_ASCII);
    return text.startsWith(IMAGE)
        && numbers
            .getOrDefault(name, List.of())
            .contains(Integer.valueOf(text.substring(IMAGE.length())));
  }
}
