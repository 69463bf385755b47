// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import io.quorumkeep.log.v1.LogProto;
import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.DomainEvent;
import io.quorumkeep.node.domain.batch.AppliedBatches;
import io.quorumkeep.node.domain.checkpoint.AuditTree;
import io.quorumkeep.node.domain.checkpoint.KeptCheckpoint;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.domain.erasure.ErasureCertificate;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.StoredImage;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.policy.DailyUses;
import io.quorumkeep.node.domain.policy.Grant;
import java.io.IOException;

/** Everything that is stored: each is the message of the same name in {@code log.proto}. */
public final class Stored<T> {
  public static final Stored<Ancestors> ANCESTORS = new Stored<>(Ancestors.class);
  public static final Stored<AppliedBatches> BATCHES = new Stored<>(AppliedBatches.class);
  public static final Stored<ClusterFacts> CLUSTER = new Stored<>(ClusterFacts.class);
  public static final Stored<Credential> CREDENTIAL = new Stored<>(Credential.class);
  public static final Stored<DailyUses> DAILY_USES = new Stored<>(DailyUses.class);
  public static final Stored<DomainEvent> EVENT = new Stored<>(DomainEvent.class);
  public static final Stored<ErasureCertificate> CERTIFICATE =
      new Stored<>(ErasureCertificate.class);
  public static final Stored<ErasureState> ERASURE = new Stored<>(ErasureState.class);
  public static final Stored<Features> FEATURES = new Stored<>(Features.class);
  public static final Stored<Grant> GRANT = new Stored<>(Grant.class);
  public static final Stored<Key> KEY = new Stored<>(Key.class);
  public static final Stored<KeyVersion> VERSION = new Stored<>(KeyVersion.class);
  public static final Stored<NamespacePolicy> NAMESPACE_POLICY =
      new Stored<>(NamespacePolicy.class);
  public static final Stored<Proposal> PROPOSAL = new Stored<>(Proposal.class);
  public static final Stored<RequestResult> REQUEST = new Stored<>(RequestResult.class);
  public static final Stored<StoredImage> IMAGE = new Stored<>(StoredImage.class);
  public static final Stored<ClusterSeal> SEAL = new Stored<>(ClusterSeal.class);
  public static final Stored<Membership> MEMBERSHIP = new Stored<>(Membership.class);
  public static final Stored<LoginToken> TOKEN = new Stored<>(LoginToken.class);
  public static final Stored<AuditTree> TREE = new Stored<>(AuditTree.class);
  public static final Stored<KeptCheckpoint> CHECKPOINT = new Stored<>(KeptCheckpoint.class);
  public static final Stored<Usage> USAGE = new Stored<>(Usage.class);

  private final Class<T> type;
  private final MessageForm form;

  Stored(Class<T> type) {
    this.type = type;
    this.form =
        MessageForm.of(type, LogProto.getDescriptor().findMessageTypeByName(type.getSimpleName()));
  }

  public byte[] encode(T value) {
    return write(value).toByteArray();
  }

  WireOutput write(T value) {
    WireOutput out = new WireOutput();
    form.write(value, out);
    return out;
  }

  /**
   * Reads a value.
   *
   * @throws CorruptLogException if the bytes are damaged, or of a later version than this code
   */
  public T decode(byte[] bytes) {
    return read(CodedInputStream.newInstance(bytes));
  }

  /** Reads a value, as {@link #decode(byte[])} does. */
  T decode(ByteString bytes) {
    return read(bytes.newCodedInput());
  }

  private T read(CodedInputStream in) {
    try {
      return type.cast(form.read(in));
    } catch (IOException e) {
      throw new CorruptLogException("cannot read a " + type.getSimpleName(), e);
    }
  }
}
