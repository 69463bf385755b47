// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.v1.GetCallerRequest;
import io.quorumkeep.v1.GetCallerResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Serves GetCallerIdentity of AWS STS, which tools such as Terraform call before anything else. */
public final class AwsStsAdapter extends AwsAdapter {
  private static final String SERVICE = "sts";
  private static final String ACTION = "Action=GetCallerIdentity";
  private static final String VERSION = "Version=2011-06-15";
  private static final List<byte[]> BODIES =
      List.of(bytes(ACTION + "&" + VERSION), bytes(VERSION + "&" + ACTION));

  public AwsStsAdapter(Authenticator authentication, TimeSource time, String account) {
    super(authentication, time, account);
  }

  @Override
  public boolean takes(HttpCall call) {
    return call.header("Authorization").contains("/" + SERVICE + "/aws4_request");
  }

  @Override
  public CompletableFuture<HttpApiResponse> answer(HttpCall call) {
    SigV4Request signed = signature(call, SERVICE);
    if (BODIES.stream().noneMatch(body -> Arrays.equals(body, call.body()))) {
      throw AwsError.UNSUPPORTED_OPERATION.because(
          "of STS, only GetCallerIdentity is supported; use the credential itself");
    }
    return signer(call, signed)
        .thenCompose(who -> call.ask(who, GetCallerRequest.getDefaultInstance(), this::identity));
  }

  private HttpApiResponse identity(GetCallerResponse caller) {
    String user = caller.getPrincipal().replace("spiffe://", "");
    return xml(
        200,
        "GetCallerIdentityResponse",
        "GetCallerIdentityResult",
        element("Arn", "arn:aws:iam::" + account + ":user/" + user)
            + element("UserId", caller.getPrincipal())
            + element("Account", account));
  }

  @Override
  public HttpApiResponse refusal(HttpRefusal refusal) {
    AwsError error = AwsError.of(refusal);
    return xml(
        error.code(),
        "ErrorResponse",
        "Error",
        element("Code", error.type()) + element("Message", error.message(refusal)));
  }

  private static String element(String name, String text) {
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    return "<" + name + ">" + escaped + "</" + name + ">";
  }

  private static HttpApiResponse xml(int code, String root, String child, String elements) {
    return new HttpApiResponse(
        code,
        Map.of("Content-Type", "text/xml"),
        bytes("<" + root + "><" + child + ">" + elements + "</" + child + "></" + root + ">"));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
