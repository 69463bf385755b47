// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import io.quorumkeep.client.cli.args.UsageException;
import java.net.IDN;
import java.net.URI;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.util.IPAddress;

/** Parses subject alternative names: host names, IP addresses and URIs. */
final class SubjectAltNameParser {
  /**
   * Labels of letters, digits, "-" and "_", which internal names have; the first may be "*". The
   * last is no number, because that would be an address.
   */
  private static final Pattern HOST =
      Pattern.compile(
          "(?=.{1,253}$)([*][.])?(LABEL[.])*(?![0-9]+$)LABEL".replace("LABEL", label()));

  /** Java writes these as other letters, and so as the name of another host. */
  private static final Pattern MISREAD = Pattern.compile("[ßς\u200c\u200d]");

  private SubjectAltNameParser() {}

  private static String label() {
    return "(?!-)[A-Za-z0-9_-]{1,63}(?<!-)";
  }

  /** A host name; one in another script is written as DNS has it. */
  static GeneralName host(String text) {
    if (isAddress(withoutBrackets(text))) {
      throw new UsageException("\"" + text + "\" is an IP address; pass it with --ip");
    }
    String name = text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    try {
      String ascii = MISREAD.matcher(name).find() ? "" : IDN.toASCII(name);
      if (HOST.matcher(ascii).matches()) {
        return new GeneralName(GeneralName.dNSName, ascii);
      }
    } catch (IllegalArgumentException e) {
      throw new UsageException(notHost(text), e);
    }
    throw new UsageException(notHost(text));
  }

  private static String notHost(String text) {
    return "not a host name: \""
        + text
        + "\"; use a.example.org, *.example.org, or the xn--… form of an internationalized name";
  }

  static GeneralName address(String text) {
    String address = withoutBrackets(text);
    if (!isAddress(address)) {
      throw new UsageException(
          "not an IP address: \""
              + text
              + "\"; use 10.0.0.1 or 2001:db8::1, or --dns for a host name");
    }
    return new GeneralName(GeneralName.iPAddress, address);
  }

  static GeneralName uri(String text) {
    try {
      URI uri = URI.create(text);
      if (uri.isAbsolute()) {
        return new GeneralName(GeneralName.uniformResourceIdentifier, uri.toASCIIString());
      }
    } catch (IllegalArgumentException e) {
      throw new UsageException(notUri(text), e);
    }
    throw new UsageException(notUri(text));
  }

  private static String notUri(String text) {
    return "not a URI: \"" + text + "\"; use an absolute URI, such as spiffe://example.org/pay";
  }

  private static String withoutBrackets(String text) {
    return text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
  }

  /** Some programs read a part such as 010 as an octal number, so it is none here. */
  private static boolean isAddress(String text) {
    return (IPAddress.isValidIPv6(text) && text.length() > 1)
        || (IPAddress.isValidIPv4(text) && !text.matches("(.*[.])?0[0-9].*"));
  }
}
