// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.io.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * A command such as {@code key rotate}, or a group of them such as {@code key}: its name, what it
 * takes, and what it does.
 *
 * <p>A command that {@link #calling calls} a method of the API needs no code of its own: its flags
 * fill in the request, and the response is printed.
 */
public final class CliCommand {
  private final String name;
  private List<String> aliases = List.of();
  private final List<String> description;
  private final List<Flag> flags = new ArrayList<>();
  private final List<PositionalParamSpec> arguments = new ArrayList<>();
  private UnaryOperator<String> subjectForm = text -> text;
  private Supplier<List<CliCommand>> subcommands = List::of;
  private @Nullable Descriptor request;
  private @Nullable Action action;
  private @Nullable String question;
  private @Nullable String guardedOperation;
  private @Nullable String done;
  private Function<CommandContext, List<String>> outcome = invocation -> List.of();

  private CliCommand(String name, String... description) {
    this.name = name;
    this.description = List.of(description);
  }

  /** A group of commands. They are made only if the group is used. */
  public static CliCommand group(
      String name, String description, Supplier<List<CliCommand>> subcommands) {
    CliCommand group = new CliCommand(name, description);
    group.subcommands = subcommands;
    return group;
  }

  /** Keeps a released name of this command working. */
  public CliCommand formerly(String released) {
    aliases = List.of(released);
    return this;
  }

  /** A command with code of its own, which {@link #does} names. */
  public static CliCommand of(String name, String... description) {
    return new CliCommand(name, description);
  }

  /** Sends a request to one method of the API, and prints the response. */
  public static <Q extends Message, A extends Message> CliCommand calling(
      String name, MethodDescriptor<Q, A> method, String... description) {
    return new CliCommand(name, description)
        .filling(CommandContext.prototype(method))
        .does(invocation -> invocation.call(method));
  }

  /** As {@link #calling}; writes one field of the response as it is, and not the response. */
  public static <Q extends Message, A extends Message> CliCommand computing(
      String name, MethodDescriptor<Q, A> method, String field, String... description) {
    return calling(name, method, description)
        .flag(
            "--out",
            "FILE",
            "Write to a new file that only you can read. Default: standard output.")
        .does(invocation -> invocation.write(method, field));
  }

  /** The message whose fields the flags fill in. */
  public CliCommand filling(Message prototype) {
    request = prototype.getDescriptorForType();
    return this;
  }

  public CliCommand does(Action what) {
    action = what;
    return this;
  }

  /** Has to be given, in this order. */
  public CliCommand argument(String label, String text) {
    return argument(label, text, "1");
  }

  /** May follow the arguments that have to be given. If it does not, it is empty. */
  public CliCommand optionalArgument(String label, String text) {
    return argument(label, text, "0..1");
  }

  /** The last argument, which has one or more values. */
  public CliCommand arguments(String label, String text) {
    return argument(label, text, "1..*");
  }

  private CliCommand argument(String label, String text, String arity) {
    boolean repeats = arity.endsWith("*");
    arguments.add(
        PositionalParamSpec.builder()
            .index(arguments.size() + (repeats ? "..*" : ""))
            .arity(arity)
            .required(arity.startsWith("1"))
            .type(repeats ? String[].class : String.class)
            .paramLabel(label)
            .description(text)
            .build());
    return this;
  }

  /** The first argument: what the command is about. {@code form} turns a short name into a full. */
  public CliCommand about(String label, UnaryOperator<String> form, String text) {
    subjectForm = form;
    return argument(label, text);
  }

  public CliCommand with(Flag flag) {
    flags.add(flag);
    return this;
  }

  /** A flag that fills in the field of the same name: {@code --reason} fills in {@code reason}. */
  public CliCommand field(String names, String text) {
    return field(names, names.split(",", -1)[0].substring(2).replace('-', '_'), text);
  }

  /** A flag that fills in the field at {@code path}. */
  public CliCommand field(String names, String path, String text) {
    if (request == null) {
      throw new IllegalStateException(name + " does not build a request");
    }
    var field = MessageFieldParser.find(request, path);
    Flag flag = new Flag(names, MessageFieldParser.label(field), text, path);
    return with(field.isRepeated() ? flag.repeated() : flag);
  }

  /** A flag without a value that writes {@code text} into a field. */
  public CliCommand sets(String names, String path, String value, String text) {
    return with(new Flag(names, "", text, path).writes(value));
  }

  /** A flag that code asks for. Without a label it has no value. */
  public CliCommand flag(String names, String label, String text) {
    return with(new Flag(names, label, text, null));
  }

  /** The last flag that was declared. */
  public CliCommand last(UnaryOperator<Flag> change) {
    flags.set(flags.size() - 1, change.apply(flags.get(flags.size() - 1)));
    return this;
  }

  /** Asks for the name of its subject, unless there is {@code --yes}. */
  public CliCommand asking(String text) {
    question = text;
    return flag("--yes", "", "Do not prompt for confirmation.");
  }

  /** Says what became of a version: the response of the API is only about its key. */
  public CliCommand reporting(String participle) {
    done = participle;
    return this;
  }

  /** Says on standard error what a success means: the response of the API is empty. */
  public CliCommand saying(Function<CommandContext, List<String>> lines) {
    outcome = lines;
    return this;
  }

  /** May need a proposal of this operation that others approved. */
  public CliCommand guardedAs(String operation) {
    guardedOperation = operation;
    String text = "An approved proposal for this exact operation, if dual control requires one.";
    return with(
        new Flag("--proposal", "PROPOSAL", text, "proposal").named(ResourceNameExpander::proposal));
  }

  /** Adds flags that several commands share. */
  public CliCommand apply(UnaryOperator<CliCommand> shared) {
    return shared.apply(this);
  }

  public String name() {
    return name;
  }

  public List<Flag> flags() {
    return flags;
  }

  /** The flag that fills in a field of the request, which a node names from its beginning. */
  Optional<Flag> flagOf(String field) {
    return flags.stream()
        .filter(flag -> flag.path() != null && ("." + field).endsWith("." + flag.path()))
        .findFirst();
  }

  @Nullable String guardedOperation() {
    return guardedOperation;
  }

  String subject(String text) {
    return subjectForm.apply(text);
  }

  ExitCode run(CommandContext invocation) throws Exception {
    if (action == null) {
      throw new UsageException("a command is missing");
    }
    if (question != null) {
      invocation.confirm(
          String.format(Locale.ROOT, question, invocation.subject()), invocation.subject());
    }
    ExitCode code = action.run(invocation);
    if (done != null && ResourceNameExpander.isVersion(invocation.subject())) {
      invocation.message(
          done + " " + invocation.subject() + "; the state shown is that of its key");
    }
    if (code == ExitCode.OK) {
      outcome.apply(invocation).forEach(invocation::message);
    }
    return code;
  }

  /**
   * What picocli needs to know. Flags and subcommands are left out unless the name of the command
   * is wanted: to describe all of them would take longer than most commands do.
   */
  public CommandSpec spec(Predicate<String> wanted) {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name(name);
    spec.usageMessage()
        .description(description.toArray(String[]::new))
        .autoWidth(true)
        .abbreviateSynopsis(true)
        .sortOptions(false)
        .footer(flags.stream().flatMap(Flag::notes).distinct().toArray(String[]::new));
    spec.aliases(aliases.toArray(String[]::new));
    if (wanted.test(name) || aliases.stream().anyMatch(wanted)) {
      flags.forEach(flag -> spec.addOption(flag.spec()));
      arguments.forEach(spec::addPositional);
      subcommands.get().forEach(each -> spec.addSubcommand(each.name(), each.spec(wanted)));
    }
    return spec;
  }

  /** What a command does. */
  @FunctionalInterface
  public interface Action {
    ExitCode run(CommandContext invocation) throws Exception;
  }
}
