// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.SecretBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.AuthProvider;
import java.security.GeneralSecurityException;
import java.security.InvalidParameterException;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.security.UnrecoverableKeyException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import javax.security.auth.login.FailedLoginException;
import javax.security.auth.login.LoginException;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated PKCS#11 session with an HSM, through the JDK, and the key in it.
 *
 * <p>The key never is in this process: what is here as a {@link SecretKey} is a handle. For one
 * thread at a time.
 */
final class Pkcs11Session implements AutoCloseable {
  private static final int KEY_BITS = 256;

  private final Provider provider;
  private final KeyStore keys;

  private Pkcs11Session(Provider provider, KeyStore keys) {
    this.provider = provider;
    this.keys = keys;
  }

  /**
   * Logs in.
   *
   * @throws WrongPinException if the HSM refuses the PIN
   * @throws UnsealException if the HSM cannot be reached
   */
  static Pkcs11Session open(HsmSettings settings) {
    char[] pin = pin(settings);
    try {
      Provider provider = provider(settings);
      if (provider.getService("KeyStore", "PKCS11") == null) {
        throw new ProviderException("the slot is empty");
      }
      KeyStore keys = KeyStore.getInstance("PKCS11", provider);
      keys.load(null, pin);
      return new Pkcs11Session(provider, keys);
    } catch (IOException e) {
      if (causes(e).stream().anyMatch(Pkcs11Session::isWrongPin)) {
        throw new WrongPinException(
            "the HSM rejected the PIN in " + settings.pinFile() + ": correct it and restart");
      }
      throw unreachable(settings, e);
    } catch (GeneralSecurityException | ProviderException | InvalidParameterException e) {
      throw unreachable(settings, e);
    } finally {
      Arrays.fill(pin, '\0');
    }
  }

  /** The HSM counts wrong PINs and locks itself, so nobody may try the same again. */
  static final class WrongPinException extends UnsealException {
    private static final long serialVersionUID = 1L;

    WrongPinException(String message) {
      super(message);
    }
  }

  Provider provider() {
    return provider;
  }

  /** The key with this label, or null if there is none. */
  @Nullable SecretKey key(String label) throws GeneralSecurityException {
    Key key = keys.getKey(label, null);
    return key instanceof SecretKey secret ? secret : null;
  }

  /** Makes an AES key in the HSM, which never gives it away. */
  SecretKey create(String label) throws GeneralSecurityException {
    KeyGenerator generator = KeyGenerator.getInstance("AES", provider);
    generator.init(KEY_BITS);
    keys.setKeyEntry(label, generator.generateKey(), null, null);
    SecretKey made = key(label);
    if (made == null) {
      throw new GeneralSecurityException("the HSM did not store the key that it generated");
    }
    return made;
  }

  @Override
  public void close() {
    if (provider instanceof AuthProvider session) {
      try {
        session.logout();
      } catch (LoginException e) {
        throw new UnsealException("cannot log out of the HSM", e);
      }
    }
  }

  private static Provider provider(HsmSettings settings) {
    Provider pkcs11 = Security.getProvider("SunPKCS11");
    if (pkcs11 == null) {
      throw new UnsealException("this JVM does not support PKCS#11 (SunPKCS11)");
    }
    return pkcs11.configure(
        String.format(
            Locale.ROOT,
            """
            --name = quorumkeep
            library = %s
            slot = %d
            attributes(generate, CKO_SECRET_KEY, CKK_AES) = {
              CKA_SENSITIVE = true
              CKA_EXTRACTABLE = false
              CKA_ENCRYPT = true
              CKA_DECRYPT = true
            }
            """,
            settings.library(),
            settings.slot()));
  }

  private static char[] pin(HsmSettings settings) {
    try (SecretBytes pin = PassphraseFile.readPin(settings.pinFile())) {
      return pin.lend(Pkcs11Session::characters);
    }
  }

  private static char[] characters(byte[] bytes) {
    CharBuffer decoded = StandardCharsets.UTF_8.decode(ByteBuffer.wrap(bytes));
    char[] characters = new char[decoded.remaining()];
    decoded.get(characters);
    Arrays.fill(decoded.array(), '\0');
    return characters;
  }

  private static UnsealException unreachable(HsmSettings settings, Exception failure) {
    List<Throwable> causes = causes(failure);
    return new UnsealException(
        "cannot reach the HSM in slot "
            + settings.slot()
            + " with "
            + settings.library()
            + ": "
            + causes.get(causes.size() - 1).getMessage(),
        failure);
  }

  private static boolean isWrongPin(Throwable cause) {
    return cause instanceof UnrecoverableKeyException || cause instanceof FailedLoginException;
  }

  /** The failure and what led to it, the first cause last. */
  private static List<Throwable> causes(Throwable failure) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable each = failure; each != null; each = each.getCause()) {
      causes.add(each);
    }
    return causes;
  }
}
