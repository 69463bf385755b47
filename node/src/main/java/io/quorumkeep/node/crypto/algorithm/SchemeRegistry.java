// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The registry of all cryptographic schemes. Numbers are permanent, because ciphertexts hold them.
 * Rows are only added.
 *
 * <p>For each use there is one method that finds a scheme by its number, and one that gives the
 * default for a kind of keys. The first throws a {@link InvalidCryptoInputException} for a number
 * that is none of that use, because numbers come from outside. The second throws an {@link
 * IllegalArgumentException} if keys of that kind have no such use: see {@link #forKey}.
 */
public final class SchemeRegistry {
  private static final List<Scheme> ALL =
      Stream.of(SymmetricSchemes.ALL, AsymmetricSchemes.ALL).flatMap(List::stream).toList();
  private static final Map<Use, List<Scheme>> BY_USE = new ConcurrentHashMap<>();
  private static final Map<Integer, Scheme> BY_NUMBER =
      ALL.stream().collect(Collectors.toUnmodifiableMap(Scheme::number, Function.identity()));

  private record Use(Class<? extends Scheme> use, String keyLabel) {}

  private SchemeRegistry() {}

  /** All schemes, in the order of the documentation. */
  public static List<Scheme> all() {
    return ALL;
  }

  /**
   * The schemes of one use that work with keys of a kind. The first is the default: the one that
   * names this kind first, or else stands first in the catalog.
   */
  @SuppressWarnings("unchecked") // what is found for a use is of that use
  public static <T extends Scheme> List<T> forKey(Class<T> use, String keyLabel) {
    return (List<T>) BY_USE.computeIfAbsent(new Use(use, keyLabel), SchemeRegistry::find);
  }

  private static List<Scheme> find(Use wanted) {
    return ALL.stream()
        .filter(scheme ->
            wanted.use().isInstance(scheme) && scheme.keyLabels().contains(wanted.keyLabel()))
        .sorted(
            Comparator.comparing(
                scheme -> !scheme.keyLabels().iterator().next().equals(wanted.keyLabel())))
        .toList();
  }

  public static EncryptionScheme encryption(int number) {
    return numbered(EncryptionScheme.class, number);
  }

  /** The default for a kind of keys; a deterministic one shows when two plaintexts are equal. */
  public static EncryptionScheme encryption(String keyLabel, boolean deterministic) {
    return first(
        EncryptionScheme.class,
        keyLabel,
        forKey(EncryptionScheme.class, keyLabel).stream()
            .filter(scheme -> scheme.deterministic() == deterministic));
  }

  public static SignatureScheme signing(int number) {
    return numbered(SignatureScheme.class, number);
  }

  public static SignatureScheme signing(String keyLabel) {
    return byDefault(SignatureScheme.class, keyLabel);
  }

  public static MacScheme authentication(int number) {
    return numbered(MacScheme.class, number);
  }

  public static MacScheme authentication(String keyLabel) {
    return byDefault(MacScheme.class, keyLabel);
  }

  public static KeyWrapScheme wrapping(int number) {
    return numbered(KeyWrapScheme.class, number);
  }

  public static KeyWrapScheme wrapping(String keyLabel) {
    return byDefault(KeyWrapScheme.class, keyLabel);
  }

  public static KemScheme encapsulation(int number) {
    return numbered(KemScheme.class, number);
  }

  public static KemScheme encapsulation(String keyLabel) {
    return byDefault(KemScheme.class, keyLabel);
  }

  public static KeyAgreementScheme agreement(int number) {
    return numbered(KeyAgreementScheme.class, number);
  }

  public static KeyAgreementScheme agreement(String keyLabel) {
    return byDefault(KeyAgreementScheme.class, keyLabel);
  }

  public static KeyDerivationScheme derivation(int number) {
    return numbered(KeyDerivationScheme.class, number);
  }

  public static KeyDerivationScheme derivation(String keyLabel) {
    return byDefault(KeyDerivationScheme.class, keyLabel);
  }

  private static <T extends Scheme> T numbered(Class<T> use, int number) {
    Scheme scheme = BY_NUMBER.get(number);
    if (!use.isInstance(scheme)) {
      throw new InvalidCryptoInputException();
    }
    return use.cast(scheme);
  }

  private static <T extends Scheme> T byDefault(Class<T> use, String keyLabel) {
    return first(use, keyLabel, forKey(use, keyLabel).stream());
  }

  private static <T extends Scheme> T first(Class<T> use, String keyLabel, Stream<T> schemes) {
    return schemes
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "keys of type " + keyLabel + " do not support " + use.getSimpleName()));
  }
}
