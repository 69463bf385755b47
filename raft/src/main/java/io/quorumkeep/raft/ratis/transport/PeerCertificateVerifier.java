// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.raft.PeerId;
import io.quorumkeep.tls.CertificatePath;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Trusts a certificate of the cluster CA only if it names a node: exactly one URI among the subject
 * alternative names, {@code spiffe://<trust domain>/node/<name>}. The subject is never read.
 *
 * <p>Who calls a node must find a member there, so that a leader does not send its log to a
 * stranger.
 */
public final class PeerCertificateVerifier extends X509ExtendedTrustManager {
  private static final int URI_NAME = 6;
  private static final int MAX_SERVERS = 1_000;

  private volatile X509ExtendedTrustManager clusterCa;
  private final String prefix;
  private volatile RaftMembership members;
  private volatile BiPredicate<String, CertificatePath> revocations;

  /** Whom this node has connected to. TLS does not tell when such a connection ends. */
  private final Set<Map.Entry<String, CertificatePath>> servers = ConcurrentHashMap.newKeySet();

  PeerCertificateVerifier(
      X509ExtendedTrustManager clusterCa,
      String trustDomain,
      RaftMembership members,
      BiPredicate<String, CertificatePath> revocations) {
    this.revocations = revocations;
    this.clusterCa = clusterCa;
    this.prefix = "spiffe://" + trustDomain + "/node/";
    this.members = members;
  }

  /** Believes other CAs from now on, also of peers that are connected already. */
  void trust(X509ExtendedTrustManager authorities) {
    clusterCa = authorities;
  }

  /**
   * Drops all references to a node that has closed, and accepts no member afterwards. Native code
   * holds this verifier until its TLS context is collected, and the node holds that context. So
   * without this call, neither could ever be collected.
   */
  public void detach() {
    members = new RaftMembership(List.of());
    revocations = (principal, path) -> true;
  }

  /**
   * Returns who is at the other end of a connection.
   *
   * @throws CertificateException as {@link #identity}
   */
  public Caller caller(X509Certificate... chain) throws CertificateException {
    return new Caller(identity(chain[0]), chain);
  }

  /**
   * Returns whom a certificate names.
   *
   * @throws CertificateException if it does not name exactly one node of this trust domain
   */
  PeerId identity(X509Certificate certificate) throws CertificateException {
    List<String> uris = uris(certificate);
    if (uris.size() != 1 || !uris.get(0).startsWith(prefix)) {
      throw new CertificateException("not exactly one name of the form " + prefix + "<node>");
    }
    try {
      return new PeerId(uris.get(0).substring(prefix.length()));
    } catch (IllegalArgumentException e) {
      throw new CertificateException("not a node name", e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    // Who calls may be on its way into the cluster. The gate says what it may ask.
    clusterCa.checkClientTrusted(chain, authType, engine);
    identity(chain[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    clusterCa.checkServerTrusted(chain, authType, engine);
    requireMember(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    throw new CertificateException("the peer plane does not use this socket type");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    throw new CertificateException("the peer plane does not use this socket type");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("the host name would not be verified");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("the host name would not be verified");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return clusterCa.getAcceptedIssuers();
  }

  private void requireMember(X509Certificate[] chain) throws CertificateException {
    PeerId id = identity(chain[0]);
    if (!members.contains(id)) {
      throw new CertificateException(id + " is not a member");
    }
    CertificatePath path = pathOf(chain);
    if (revocations.test(prefix + id.value(), path)) {
      throw new CertificateException("the certificate of " + id + " is revoked");
    }
    servers.add(Map.entry(prefix + id.value(), path));
  }

  /** Replaces this node's connections if one of them may lead to a revoked certificate. */
  public void dropRevoked(Runnable reconnect) {
    if (servers.size() > MAX_SERVERS
        || servers.stream().anyMatch(each -> revocations.test(each.getKey(), each.getValue()))) {
      servers.clear();
      reconnect.run();
    }
  }

  private CertificatePath pathOf(X509Certificate[] chain) {
    return CertificatePath.of(List.of(chain), List.of(clusterCa.getAcceptedIssuers()));
  }

  private static List<String> uris(X509Certificate certificate) throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    List<String> uris = new ArrayList<>();
    if (names != null) {
      for (List<?> name : names) {
        if (name.get(0) instanceof Integer type && type == URI_NAME) {
          uris.add(String.valueOf(name.get(1)));
        }
      }
    }
    return uris;
  }

  /** A peer that is connected. Connections last for months, and CAs may end before them. */
  public final class Caller {
    private final PeerId id;
    private final X509Certificate[] chain;
    private final String principal;
    private final CertificatePath path;
    private volatile @Nullable X509ExtendedTrustManager trustedBy;

    private Caller(PeerId id, X509Certificate... chain) {
      this.id = id;
      this.chain = chain;
      this.principal = prefix + id.value();
      this.path = pathOf(chain);
    }

    public PeerId id() {
      return id;
    }

    /** Whether it is a member with such a certificate. */
    public boolean isWelcome() {
      return members.contains(id) && isTrusted();
    }

    /**
     * Whether its CA is trusted now, and it is not revoked. A certificate that ends stays good for
     * its connections: members often have theirs from the same day, and would all lose each other
     * in one moment.
     */
    public boolean isTrusted() {
      X509ExtendedTrustManager now = clusterCa;
      if (!now.equals(trustedBy)) {
        try {
          now.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        } catch (CertificateException e) {
          return false;
        }
        trustedBy = now;
      }
      return !revocations.test(principal, path);
    }
  }
}
