// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.admin;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateCredentialResponse;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CreateTokenResponse;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.ListCredentialsRequest;
import io.quorumkeep.v1.ListCredentialsResponse;
import io.quorumkeep.v1.ListTokensRequest;
import io.quorumkeep.v1.ListTokensResponse;
import io.quorumkeep.v1.ProlongCredentialRequest;
import io.quorumkeep.v1.ProlongCredentialResponse;
import io.quorumkeep.v1.RevokeCredentialRequest;
import io.quorumkeep.v1.RevokeCredentialResponse;
import io.quorumkeep.v1.RevokeTokenRequest;
import io.quorumkeep.v1.RevokeTokenResponse;
import io.quorumkeep.v1.RevokeTokensRequest;
import io.quorumkeep.v1.RevokeTokensResponse;
import io.quorumkeep.v1.RotateCredentialRequest;
import io.quorumkeep.v1.RotateCredentialResponse;

/** The part of {@link QuorumkeepAdmin} that is about credentials and tokens. */
public sealed interface CredentialAdmin permits QuorumkeepAdmin {
  <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request);

  default CreateCredentialResponse createCredential(CreateCredentialRequest request) {
    return call(CredentialServiceGrpc.getCreateCredentialMethod(), request);
  }

  default RotateCredentialResponse rotateCredential(RotateCredentialRequest request) {
    return call(CredentialServiceGrpc.getRotateCredentialMethod(), request);
  }

  default ProlongCredentialResponse prolongCredential(ProlongCredentialRequest request) {
    return call(CredentialServiceGrpc.getProlongCredentialMethod(), request);
  }

  default RevokeCredentialResponse revokeCredential(RevokeCredentialRequest request) {
    return call(CredentialServiceGrpc.getRevokeCredentialMethod(), request);
  }

  default ListCredentialsResponse listCredentials(ListCredentialsRequest request) {
    return call(CredentialServiceGrpc.getListCredentialsMethod(), request);
  }

  default CreateTokenResponse createToken(CreateTokenRequest request) {
    return call(CredentialServiceGrpc.getCreateTokenMethod(), request);
  }

  default RevokeTokenResponse revokeToken(RevokeTokenRequest request) {
    return call(CredentialServiceGrpc.getRevokeTokenMethod(), request);
  }

  default ListTokensResponse listTokens(ListTokensRequest request) {
    return call(CredentialServiceGrpc.getListTokensMethod(), request);
  }

  default RevokeTokensResponse revokeTokens(RevokeTokensRequest request) {
    return call(CredentialServiceGrpc.getRevokeTokensMethod(), request);
  }
}
