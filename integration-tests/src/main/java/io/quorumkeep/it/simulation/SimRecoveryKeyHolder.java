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

/**
 * The holder of the recovery key, outside of the cluster. An escrow copy is only a number there,
 * and whoever has the number here has the payload; so nothing in the cluster can open one.
 */
final class SimRecoveryKeyHolder implements EscrowSealer {
  private static final String IMAGE = "image ";

  private final List<byte[]> payloads = new ArrayList<>();
  private final Map<KeyVersionName, List<Integer>> numbers = new HashMap<>();

  @Override
  public boolean isConfigured() {
    return true;
  }

  @Override
  public byte[] seal(SecretBytes payload) {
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
    String number = new String(sealed, StandardCharsets.US_ASCII).substring(IMAGE.length());
    return payloads.get(Integer.parseInt(number) - 1).clone();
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

  @Override
  public List<Recipient> recipients(byte[] image) {
    return List.of();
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
