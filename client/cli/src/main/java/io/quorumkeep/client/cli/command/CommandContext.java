// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.io.ConfirmationPrompt;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.OutputPrinter;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.client.cli.oidc.OidcSession;
import io.quorumkeep.v1.GetCallerRequest;
import io.quorumkeep.v1.OffsiteConfirmation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParseResult;

/** The parsed arguments of one command, and the resources it uses. */
public final class CommandContext implements AutoCloseable {
  private static final String NEXT_PAGE = "next_page_token";

  private final CliCommand command;
  private final ParseResult given;
  private final GlobalOptions settings;
  private final OutputPrinter output;
  private final InputFiles inputs;
  private @Nullable QuorumkeepClient client;

  public CommandContext(
      CliCommand command, ParseResult given, GlobalOptions settings, OutputPrinter output) {
    this.command = command;
    this.given = given;
    this.settings = settings;
    this.output = output;
    this.inputs = new InputFiles(settings.terminal());
  }

  public CliCommand command() {
    return command;
  }

  public OutputPrinter output() {
    return output;
  }

  public InputFiles inputs() {
    return inputs;
  }

  public Terminal terminal() {
    return settings.terminal();
  }

  /** The connection to the cluster, which is made when it is first needed. */
  public QuorumkeepClient client() {
    return connect(/* isLongRunning= */ false);
  }

  /** As {@link #client}, but it follows the members. Ask for it before any other. */
  public QuorumkeepClient longRunningClient() {
    return connect(/* isLongRunning= */ true);
  }

  private QuorumkeepClient connect(boolean isLongRunning) {
    if (client == null) {
      client = settings.connect(isLongRunning);
    }
    return client;
  }

  /** Where the nodes listen, as the user said. */
  public List<String> nodes() {
    return settings.nodes();
  }

  public IdentitySource identitySource() {
    return settings.identitySource();
  }

  /** Whether calls go to the HTTP plane. Members advertise only their gRPC addresses. */
  public boolean usesToken() {
    return identitySource() != IdentitySource.CERT;
  }

  /** The file of the caller's certificate, unless it {@link #usesToken}. */
  public Path certificate() {
    return settings.certificate();
  }

  /** The file of the CAs that the nodes' certificates are from. */
  public Path authorities() {
    return settings.needFile("ca");
  }

  /** The value of {@code QUORUMKEEP_NAME} in the environment or the settings file. */
  public Optional<String> setting(String name) {
    return settings.find(name);
  }

  public OidcSession oidcSession() {
    return settings.oidcSession();
  }

  /** Who the caller is. For a token only the nodes know, because they have the issuer's rules. */
  public String principal() {
    return usesToken()
        ? admin().getCaller(GetCallerRequest.getDefaultInstance()).getPrincipal()
        : CertificatePrincipal.of(settings.certificate());
  }

  /** A connection to one node, which is not kept, and waits a short while only. */
  public QuorumkeepClient clientOf(String node) {
    return settings.connect(node);
  }

  public QuorumkeepAdmin admin() {
    return client().admin();
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
  }

  public boolean has(String flag) {
    return given.hasMatchedOption(flag);
  }

  /** The value of a flag, or its default. */
  public Optional<String> text(String flag) {
    return texts(flag).stream().findFirst();
  }

  /** All values of a flag that may be repeated, or its default. */
  public List<String> texts(String flag) {
    Flag declared =
        command.flags().stream().filter(each -> each.name().equals(flag)).findFirst().orElseThrow();
    return declared.or(valuesOf(flag));
  }

  public String argument(int index) {
    return given.matchedPositionalValue(index, "");
  }

  /** The values of a last argument that repeats. */
  public List<String> arguments(int index) {
    return List.of(given.matchedPositionalValue(index, new String[0]));
  }

  /** The full name of what the command is about. */
  public String subject() {
    return command.subject(argument(0));
  }

  /** Asks, unless there is {@code --yes}. Returns if the user typed {@code answer}. */
  public void confirm(String question, String answer) {
    if (!has("--yes")) {
      ConfirmationPrompt.ask(terminal(), question, answer);
    }
  }

  public void message(String text) {
    settings.message(text);
  }

  /** Says how far a walk over the audit trail has come, if it has not come to the end. */
  public void progress(long sequence, long end) {
    if (sequence < end) {
      message("scanned records up to " + sequence + " of " + end);
    }
  }

  /** The proposal that the command names, for advice. */
  String proposal() {
    return command.guardedOperation() == null ? argument(0) : text("--proposal").orElse("PROPOSAL");
  }

  /** What 'proposal create' has to be told to propose this command. */
  String proposable() {
    String permissions =
        Objects.equals(command.guardedOperation(), "update-role")
            ? ":" + String.join(",", texts("--permission"))
            : "";
    return command.guardedOperation()
        + " "
        + argument(0)
        + permissions
        + NamespacePolicyEditor.words(this);
  }

  /** Fills in the request as the arguments say. */
  public <B extends Message.Builder> B fill(B request) {
    if (!given.matchedPositionals().isEmpty()) {
      fillSubject(request);
    }
    return fillFlags(request);
  }

  public <B extends Message.Builder> B fillFlags(B request) {
    for (Flag flag : command.flags()) {
      if (!inputs.fill(request, flag, valuesOf(flag.name()))) {
        flag.fill(request, valuesOf(flag.name()));
      }
    }
    return request;
  }

  /** Calls a method with the request that the arguments describe, and prints the response. */
  public <Q extends Message, A extends Message> ExitCode call(MethodDescriptor<Q, A> method) {
    return call(method, built(fill(prototype(method).toBuilder())));
  }

  /** Calls a method, and writes one field of the response to a file or to the output. */
  public <Q extends Message, A extends Message> ExitCode write(
      MethodDescriptor<Q, A> method, String field) throws IOException {
    OutputTarget to = OutputTarget.ofSecret(terminal(), text("--out").orElse(InputFiles.STANDARD));
    if (!output.isJson()) {
      to.butNoTerminal(
          "refusing to write binary data to a terminal; use --out FILE, a pipe, or -o json");
    }
    Q request = built(fill(prototype(method).toBuilder()));
    return to.take(out -> {
      A answer = admin().call(method, request);
      ByteString bytes =
          (ByteString) answer.getField(answer.getDescriptorForType().findFieldByName(field));
      if (!to.isStandard() || !output.isJson()) {
        bytes.writeTo(out);
      }
      if (output.isJson()) {
        output.print(answer);
      }
      return bytes.size() + " bytes";
    });
  }

  /** Writes a text that is no secret to a new file, or to the output. */
  public ExitCode write(String text) throws IOException {
    return OutputTarget.at(terminal(), text("--out").orElse(InputFiles.STANDARD)).take("", text);
  }

  /** Calls a method and prints the response; of a list, all pages. */
  public <Q extends Message, A extends Message> ExitCode call(
      MethodDescriptor<Q, A> method, Q request) {
    FieldDescriptor token = request.getDescriptorForType().findFieldByName("page_token");
    if (token == null) {
      print(admin().call(method, request));
      return ExitCode.OK;
    }
    Message.Builder next = request.toBuilder();
    Stream<A> pages =
        Pages.of(
            page -> admin().call(method, CommandContext.<Q>built(next.setField(token, page))),
            page -> (String) page.getField(page.getDescriptorForType().findFieldByName(NEXT_PAGE)));
    FieldDescriptor items = answerOf(method).getFields().get(0);
    output.printAll(items.getMessageType(), pages.flatMap(page -> items(page, items)));
    return ExitCode.OK;
  }

  /** Prints a response, and says whether its change is off-site if the cluster has a policy. */
  public void print(Message response) {
    output.print(response);
    reportOffsite(response);
    FieldDescriptor warnings = OutputPrinter.warningsField(response);
    if (warnings != null) {
      ((List<?>) response.getField(warnings)).forEach(warning -> message("warning: " + warning));
    }
  }

  /** Says whether the change in a response is off-site, if the cluster has a policy. */
  public void reportOffsite(Message response) {
    FieldDescriptor offsite = OutputPrinter.offsiteField(response);
    if (offsite != null && response.hasField(offsite)) {
      message(
          response
                  .getField(offsite)
                  .equals(OffsiteConfirmation.OFFSITE_CONFIRMATION_CONFIRMED.getValueDescriptor())
              ? "confirmed off-site"
              : "done, but NOT off-site yet: this change would be lost with the site");
    }
  }

  @SuppressWarnings("unchecked") // A repeated field of messages is a list of messages.
  private static Stream<Message> items(Message page, FieldDescriptor items) {
    return ((List<Message>) page.getField(items)).stream();
  }

  private static Descriptor answerOf(MethodDescriptor<?, ?> method) {
    return ((Message)
            ((MethodDescriptor.PrototypeMarshaller<?>) method.getResponseMarshaller())
                .getMessagePrototype())
        .getDescriptorForType();
  }

  /** An empty request of a method. */
  @SuppressWarnings("unchecked") // gRPC's marshallers of messages know an empty one.
  public static <Q extends Message> Q prototype(MethodDescriptor<Q, ?> method) {
    return ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller())
        .getMessagePrototype();
  }

  // The builder came from a message of this type.
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  private static <Q extends Message> Q built(Message.Builder builder) {
    return (Q) builder.build();
  }

  /**
   * Puts the subject where the API wants it: into {@code name}; or into {@code parent}, for a list
   * of what is in it; or, for something new, its last part into a field such as {@code key_id}.
   */
  private void fillSubject(Message.Builder request) {
    Descriptor type = request.getDescriptorForType();
    FieldDescriptor parent = type.findFieldByName("parent");
    Optional<FieldDescriptor> id =
        type.getFields().stream()
            .filter(
                field -> field.getName().endsWith("_id") && !field.getName().equals("request_id"))
            .findFirst();
    String name = subject();
    boolean isNamespace = name.matches("namespaces/[^/]+");
    if (id.isPresent() && !isNamespace) {
      int end = name.lastIndexOf('/');
      request.setField(id.get(), name.substring(end + 1));
      if (parent != null) {
        request.setField(parent, name.substring(0, name.lastIndexOf('/', end - 1)));
      }
    } else if (parent != null) {
      request.setField(parent, name);
    } else {
      request.setField(type.findFieldByName("name"), name);
    }
  }

  private List<String> valuesOf(String flag) {
    if (!given.hasMatchedOption(flag)) {
      return List.of();
    }
    Object value = given.matchedOptionValue(flag, null);
    if (value instanceof String[] several) {
      return List.of(several);
    }
    return List.of(String.valueOf(value));
  }
}
