// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.ReEncryptionResult;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.BinaryInputDecoder;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.ProgressIndicator;
import io.quorumkeep.text.SavedText;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the ciphertexts in a file again. What is done is not lost if it is interrupted, and a
 * line that cannot be used does not hold up the others.
 */
final class ReEncryptCommand {
  private static final String CIPHERTEXT = "ciphertext";
  private static final String CONTEXT = "associatedData";
  private static final String ERROR = "error";
  private static final Pattern REFUSED = Pattern.compile("\"error\":\"[A-Z0-9_]+\"}$");
  private static final int LEAST_CIPHERTEXT = 8;
  private static final int MOST_NAMED = 10;

  private final CommandContext invocation;
  private final String source;
  private final String target;
  private final String key;
  private long line;
  private long position;
  private long written;
  private long refused;
  private int named;
  private boolean isUrlForm;

  private ReEncryptCommand(CommandContext invocation) {
    this.invocation = invocation;
    this.source = invocation.text("--in").orElseThrow();
    this.target = invocation.text("--out").orElseThrow();
    this.key = invocation.text("--to").map(ResourceNameExpander::key).orElse("");
  }

  static CliCommand command() {
    return CliCommand.of(
            "re-encrypt",
            "Re-encrypts ciphertexts in bulk without exposing the plaintext.",
            "Each line is a JSON object with a \"ciphertext\" and optional \"associatedData\","
                + " both in base64. Other fields are preserved. A line that fails is kept, with"
                + " the reason in \"error\", and the exit code is nonzero. After an"
                + " interruption, the same command resumes where it stopped, unless it reads or"
                + " writes a pipe.")
        .flag("--in", "FILE", "The file to read, or - for standard input.")
        .last(Flag::required)
        .flag("--out", "FILE", "The file to write, or -. It appears when all lines are done.")
        .last(Flag::required)
        .flag("--to", "KEY", "Encrypt with this key. Default: each ciphertext's own key.")
        .does(invocation -> new ReEncryptCommand(invocation).run());
  }

  /**
   * A line, and where in the file it ends.
   *
   * @param problem why its ciphertext cannot be sent; empty if there is none to send
   */
  private record Line(long end, JsonObject content, EncryptedData data, Optional<String> problem) {}

  /** Takes lines. */
  @FunctionalInterface
  private interface Lines {
    void add(String line) throws IOException;
  }

  private ExitCode run() throws IOException {
    ExitCode code =
        Files.isRegularFile(Path.of(source)) && OutputTarget.isNew(target) ? resume() : pipe();
    if (refused > 0) {
      invocation.message(
          refused + " could not be re-encrypted; the reason is in \"" + ERROR + "\"");
    }
    return refused == 0 ? code : ExitCode.REMOTE;
  }

  private ExitCode resume() throws IOException {
    try (ResumableFile out = ResumableFile.open(target, Path.of(source), "re-encrypt " + key)) {
      refused = out.count(text -> REFUSED.matcher(text).find());
      convert(out.linesBefore(), out::add);
      out.finish();
    }
    invocation.message("wrote " + written + " lines to " + target);
    return ExitCode.OK;
  }

  private ExitCode pipe() throws IOException {
    return OutputTarget.at(invocation.terminal(), target)
        .take(out -> {
          Writer writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
          convert(0, text -> writer.append(text).append('\n'));
          writer.flush();
          return written + " lines";
        });
  }

  private void convert(long linesBefore, Lines out) throws IOException {
    // Each byte is a character at first: what is no UTF-8 must not be lost.
    try (BufferedReader in =
            new BufferedReader(
                new InputStreamReader(
                    SavedText.open(invocation.inputs().open(source)),
                    StandardCharsets.ISO_8859_1));
        ProgressIndicator progress =
            new ProgressIndicator(invocation.terminal(), InputFiles.size(source))) {
      skip(in, linesBefore);
      Iterator<ReEncryptionResult<Line>> results =
          invocation
              .client()
              .reEncryptAll(key, in.lines().filter(this::isFull).map(this::read), Line::data)
              .iterator();
      while (results.hasNext()) {
        ReEncryptionResult<Line> result = results.next();
        String text = write(result);
        refused += REFUSED.matcher(text).find() ? 1 : 0;
        out.add(text);
        written++;
        progress.at(result.item().end());
      }
    }
  }

  private void skip(BufferedReader in, long lines) throws IOException {
    if (lines > 0) {
      invocation.message("resuming after line " + lines);
    }
    while (written < lines) {
      String text = in.readLine();
      if (text == null) {
        throw new UsageException("the file " + source + " has become shorter; name another --out");
      }
      written += isFull(text) ? 1 : 0;
    }
  }

  /** Counts every line. Empty ones are nothing, and so is the {@code null} of an empty place. */
  private boolean isFull(String text) {
    line++;
    position += text.length() + 1;
    return !text.isBlank() && !text.strip().equals("null");
  }

  private Line read(String bytes) {
    String text = decoded(bytes);
    JsonObject content = new JsonObject();
    try {
      content = JsonParser.parseString(text).getAsJsonObject();
    } catch (JsonParseException | IllegalStateException e) {
      content.addProperty("text", text);
      return useless(content, "NOT_JSON", "is not a JSON object");
    }
    JsonElement ciphertext = content.get(CIPHERTEXT);
    if (ciphertext == null) {
      return useless(content, "NO_CIPHERTEXT", "has no \"" + CIPHERTEXT + "\"");
    }
    try {
      return new Line(
          position,
          content,
          new EncryptedData(bytes(ciphertext), bytes(content.get(CONTEXT))),
          Optional.empty());
    } catch (IllegalArgumentException | IllegalStateException | UnsupportedOperationException e) {
      return useless(content, "NOT_BASE64", "has invalid base64: " + e.getMessage());
    }
  }

  /** What is no UTF-8 comes from an older program, mostly on Windows. */
  private static String decoded(String bytes) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1)))
          .toString();
    } catch (CharacterCodingException e) {
      return bytes;
    }
  }

  private Line useless(JsonObject content, String reason, String words) {
    if (named++ < MOST_NAMED) {
      invocation.message("line " + line + " " + words);
    }
    return new Line(
        position, content, new EncryptedData(new byte[0], new byte[0]), Optional.of(reason));
  }

  private byte[] bytes(@Nullable JsonElement value) {
    if (value == null || value.isJsonNull()) {
      return new byte[0];
    }
    String text = value.getAsString();
    byte[] bytes = BinaryInputDecoder.ofBase64(text);
    // Only a ciphertext tells the alphabet, and each begins with its format.
    boolean isCiphertext = bytes.length > LEAST_CIPHERTEXT && bytes[0] == 1;
    isUrlForm |= isCiphertext && (text.indexOf('-') >= 0 || text.indexOf('_') >= 0);
    return bytes;
  }

  /** The line as it goes on. */
  private String write(ReEncryptionResult<Line> result) {
    Line from = result.item();
    JsonObject content = from.content();
    content.remove(ERROR);
    if (from.problem().isPresent()) {
      content.addProperty(ERROR, from.problem().get());
    } else if (result instanceof ReEncryptionResult.ReEncrypted<Line> made) {
      Base64.Encoder form = isUrlForm ? Base64.getUrlEncoder() : Base64.getEncoder();
      content.addProperty(CIPHERTEXT, form.encodeToString(made.ciphertext()));
    } else if (result instanceof ReEncryptionResult.Refused<Line> no
        && from.data().ciphertext().length > 0) {
      content.addProperty(ERROR, reason(no.failure()));
    }
    return content.toString();
  }

  private static String reason(QuorumkeepException failure) {
    return switch (failure.code()) {
      case INVALID_ARGUMENT, NOT_FOUND, FAILED_PRECONDITION -> failure.reason();
      default -> throw failure;
    };
  }
}
