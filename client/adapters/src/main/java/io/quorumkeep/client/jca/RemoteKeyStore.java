// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.jca;

import java.io.InputStream;
import java.io.OutputStream;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds keys of the cluster with their certificates while the program runs. Other key stores want
 * the bytes of a private key, and TLS wants a key store.
 */
final class RemoteKeyStore extends KeyStoreSpi {
  private final Map<String, Entry> entries =
      new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

  private record Entry(RemotePrivateKey key, Certificate[] chain, Instant since) {}

  @Override
  public void engineSetKeyEntry(
      String alias, Key key, char @Nullable [] unused, Certificate @Nullable [] chain)
      throws KeyStoreException {
    if (!(key instanceof RemotePrivateKey remote) || chain == null || chain.length == 0) {
      throw new KeyStoreException("expected a RemotePrivateKey and its certificate");
    }
    entries.put(alias, new Entry(remote, chain.clone(), Instant.now()));
  }

  @Override
  public @Nullable Key engineGetKey(String alias, char @Nullable [] unused) {
    Entry entry = entries.get(alias);
    return entry == null ? null : entry.key();
  }

  @Override
  public Certificate @Nullable [] engineGetCertificateChain(String alias) {
    Entry entry = entries.get(alias);
    return entry == null ? null : entry.chain().clone();
  }

  @Override
  public @Nullable Certificate engineGetCertificate(String alias) {
    Entry entry = entries.get(alias);
    return entry == null ? null : entry.chain()[0];
  }

  @SuppressWarnings("JavaUtilDate") // the interface has it
  @Override
  public @Nullable Date engineGetCreationDate(String alias) {
    Entry entry = entries.get(alias);
    return entry == null ? null : Date.from(entry.since());
  }

  @Override
  public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain)
      throws KeyStoreException {
    throw new KeyStoreException("a remote key has no encoded form");
  }

  @Override
  public void engineSetCertificateEntry(String alias, Certificate certificate)
      throws KeyStoreException {
    throw new KeyStoreException("keep trusted certificates in another key store");
  }

  @Override
  public void engineDeleteEntry(String alias) {
    entries.remove(alias);
  }

  @Override
  public Enumeration<String> engineAliases() {
    return Collections.enumeration(entries.keySet());
  }

  @Override
  public boolean engineContainsAlias(String alias) {
    return entries.containsKey(alias);
  }

  @Override
  public int engineSize() {
    return entries.size();
  }

  @Override
  public boolean engineIsKeyEntry(String alias) {
    return entries.containsKey(alias);
  }

  @Override
  public boolean engineIsCertificateEntry(String alias) {
    return false;
  }

  @Override
  public @Nullable String engineGetCertificateAlias(Certificate certificate) {
    return entries.keySet().stream()
        .filter(alias -> Objects.equals(engineGetCertificate(alias), certificate))
        .findFirst()
        .orElse(null);
  }

  @Override
  public void engineStore(@Nullable OutputStream stream, char @Nullable [] password) {
    throw new UnsupportedOperationException(
        "there is nothing to store: the keys stay in the cluster");
  }

  /** Begins empty. */
  @Override
  public void engineLoad(@Nullable InputStream stream, char @Nullable [] password) {
    if (stream != null) {
      throw new UnsupportedOperationException("load this with null, and set the keys");
    }
    entries.clear();
  }
}
