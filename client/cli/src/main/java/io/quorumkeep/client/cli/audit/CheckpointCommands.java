// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import com.google.protobuf.ByteString;
import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.client.UseReceipt;
import io.quorumkeep.client.audit.CanonicalEncoding;
import io.quorumkeep.client.audit.CheckpointComparison;
import io.quorumkeep.client.audit.CheckpointFile;
import io.quorumkeep.client.audit.TrustedKeys;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.command.InvalidEvidenceException;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.ValueFormatter;
import io.quorumkeep.text.SavedText;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.GetCheckpointRequest;
import io.quorumkeep.v1.ListCheckpointKeysRequest;
import io.quorumkeep.v1.ListCheckpointKeysResponse;
import io.quorumkeep.v1.ProveAuditRecordsRequest;
import io.quorumkeep.v1.ProveAuditRecordsResponse;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.ZipException;

/** Commands that get checkpoints and proofs from a cluster, and check them without one. */
public final class CheckpointCommands {
  /** Of {@code audit verify}. */
  static final Flag CHECKPOINTS =
      new Flag(
              "--checkpoints",
              "FILE",
              "Fail unless the trail matches these checkpoints and reaches the last one. May be"
                  + " repeated.",
              null)
          .repeated();

  private static final String OUT = "Write to a new file. Default: standard output.";

  /** In a file for --trust, the comment before a key whose private key came from a caller. */
  private static final String IMPORTED = "# imported:";

  private static final int MOST_BYTES = 4 << 20;
  private static final int PROGRESS_EVERY = 2_000;

  /** A checkpoint whose signatures are good. */
  private record Signed(Checkpoint checkpoint, List<VerifierKey> signers) {}

  private CheckpointCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.of("keys", "Prints the public keys of checkpoints, as a file for --trust.")
            .flag("--out", "FILE", OUT)
            .does(CheckpointCommands::keys),
        CliCommand.of("checkpoint", "Prints the last checkpoint that the cluster has signed.")
            .flag("--fresh", "", "Sign a new checkpoint that covers all records so far.")
            .flag("--out", "FILE", OUT)
            .does(CheckpointCommands::checkpoint),
        CliCommand.of("prove", "Prints an inclusion proof for an audit record.")
            .argument("SEQUENCE", "The record's sequence number.")
            .flag(
                "--use-of",
                "KEY",
                "The record is your own use of this key. Requires no permission to read the"
                    + " trail.")
            .flag("--out", "FILE", OUT)
            .does(CheckpointCommands::prove),
        CliCommand.of("check-proof", "Verifies a proof and shows its record. Works offline.")
            .argument("FILE", "The output of 'audit prove', or - for standard input.")
            .with(trust().required())
            .does(CheckpointCommands::checkProof),
        CliCommand.of(
                "check-checkpoint",
                "Verifies checkpoint signatures and shows the newest checkpoint. Works offline.",
                "'audit verify --checkpoints' also checks the records against them.")
            .argument("FILE", "A file of one or more checkpoints, or - for standard input.")
            .with(trust().required())
            .does(CheckpointCommands::checkCheckpoints));
  }

  static Flag trust() {
    String text =
        "The keys that must have signed: the output of 'audit keys', and witness keys. May be"
            + " repeated.";
    return new Flag("--trust", "FILE", text, null).repeated();
  }

  private static ExitCode keys(CommandContext invocation) throws IOException {
    ListCheckpointKeysResponse listed =
        invocation.admin().listCheckpointKeys(ListCheckpointKeysRequest.getDefaultInstance());
    List<String> keys = listed.getKeysList();
    if (keys.isEmpty()) {
      return notFound(
          invocation,
          "the cluster has no checkpoint keys yet; 'audit checkpoint --fresh' creates them");
    }
    String text =
        keys.stream()
            .map(key ->
                (listed.getImportedKeysList().contains(key) ? IMPORTED + "\n" : "") + key + "\n")
            .collect(Collectors.joining());
    warnOfImports(invocation, "the cluster", text);
    return invocation.write(text);
  }

  private static void warnOfImports(CommandContext invocation, String source, String keys) {
    if (keys.lines().map(String::strip).anyMatch(IMPORTED::equals)) {
      invocation.message(
          ("warning: "
                  + source
                  + " lists a checkpoint key that a caller imported, and that caller can")
              + " sign any checkpoint. Rotate the key, revoke that version as compromised, and run"
              + " 'audit keys' again.");
    }
  }

  private static ExitCode checkpoint(CommandContext invocation) throws IOException {
    GetCheckpointRequest request =
        GetCheckpointRequest.newBuilder().setFresh(invocation.has("--fresh")).build();
    String note = invocation.admin().getCheckpoint(request).getCheckpoint();
    return note.isEmpty()
        ? notFound(invocation, "the cluster has not signed a checkpoint yet; use --fresh")
        : invocation.write(note);
  }

  private static ExitCode prove(CommandContext invocation) throws IOException {
    long sequence = MessageFieldParser.number(invocation.argument(0), Long.MAX_VALUE);
    Optional<String> key = invocation.text("--use-of").map(ResourceNameExpander::keyOrVersion);
    if (key.isPresent()) {
      return invocation.write(invocation.client().prove(new UseReceipt(key.get(), sequence)));
    }
    ProveAuditRecordsResponse answer =
        invocation
            .admin()
            .proveAuditRecords(
                ProveAuditRecordsRequest.newBuilder().addSequences(sequence).build());
    if (answer.getPaths(0).getCanonical().isEmpty()) {
      return notFound(
          invocation,
          "record "
              + sequence
              + " cannot be proved: the node does not hold it, or it is older than the Merkle tree;"
              + " 'audit verify --checkpoints' checks such records in an exported trail");
    }
    return invocation.write(
        RecordProof.of(answer.getPaths(0), SignedNote.parse(answer.getCheckpoint())).toString());
  }

  private static ExitCode notFound(CommandContext invocation, String problem) {
    invocation.message("error: " + problem);
    return ExitCode.NOT_FOUND;
  }

  private static ExitCode checkProof(CommandContext invocation) {
    TrustedKeys trusted = trusted(invocation);
    String text =
        SavedText.of(invocation.inputs().read(invocation.argument(0), MOST_BYTES, "a proof"));
    AuditRecord record;
    Signed signed;
    try {
      RecordProof proof = RecordProof.parse(text.replace("\r\n", "\n").stripTrailing() + "\n");
      signed = new Signed(trusted.verify(proof), trusted.signersOf(proof.note()));
      record =
          CanonicalEncoding.decode(proof.canonical()).toBuilder()
              .setChainHead(ByteString.copyFrom(proof.head()))
              .build();
    } catch (IllegalArgumentException e) {
      throw new InvalidEvidenceException("the proof is invalid: " + e.getMessage(), e);
    }
    invocation.output().print(record);
    invocation.message(
        "ok: record "
            + record.getSequence()
            + " is covered by the checkpoint of "
            + signed.checkpoint().time());
    signed.signers().forEach(key -> invocation.message("signed by " + key.signer()));
    return ExitCode.OK;
  }

  private static ExitCode checkCheckpoints(CommandContext invocation) throws IOException {
    List<Signed> all = read(invocation, invocation.argument(0), trusted(invocation));
    Signed newest = all.get(0);
    Map<String, Checkpoint> bySequence = new HashMap<>();
    for (Signed each : all) {
      Checkpoint one = each.checkpoint();
      Checkpoint other = bySequence.put(one.origin() + " " + one.sequence(), one);
      if (other != null && !other.hasTrailOf(one)) {
        throw new InvalidEvidenceException(
            "the cluster has signed two different trails up to record " + one.sequence(), null);
      }
      newest = one.time().isBefore(newest.checkpoint().time()) ? newest : each;
    }
    Checkpoint checkpoint = newest.checkpoint();
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("verified", true);
    values.put("checkpoints", all.size());
    values.put("origin", checkpoint.origin());
    values.put("sequence", checkpoint.sequence());
    values.put("time", checkpoint.time());
    values.put("head", ValueFormatter.hex(ByteString.copyFrom(checkpoint.chainHead())));
    values.put(
        "signedBy",
        newest.signers().stream().map(VerifierKey::signer).collect(Collectors.joining(", ")));
    invocation.output().print(values);
    return ExitCode.OK;
  }

  /** What {@code audit verify} is to hold the trail against. */
  static Optional<CheckpointComparison> comparison(CommandContext invocation) throws IOException {
    if (invocation.has("--checkpoints") != invocation.has("--trust")) {
      throw new UsageException("specify both --checkpoints and --trust, or neither");
    }
    if (!invocation.has("--checkpoints")) {
      return Optional.empty();
    }
    TrustedKeys trusted = trusted(invocation);
    List<Checkpoint> all = new ArrayList<>();
    for (String file : invocation.texts("--checkpoints")) {
      read(invocation, file, trusted).forEach(signed -> all.add(signed.checkpoint()));
    }
    return Optional.of(new CheckpointComparison(all));
  }

  /** The keys in the files of {@link #trust}. */
  static TrustedKeys trusted(CommandContext invocation) {
    List<VerifierKey> keys = new ArrayList<>();
    for (String file : invocation.texts("--trust")) {
      String text = SavedText.of(invocation.inputs().read(file, MOST_BYTES, "a key file"));
      warnOfImports(invocation, file, text);
      try {
        keys.addAll(TrustedKeys.parse(text).keys());
      } catch (IllegalArgumentException e) {
        throw new UsageException("the file " + file + ", " + e.getMessage(), e);
      }
    }
    TrustedKeys trusted = new TrustedKeys(keys.stream().distinct().toList());
    if (trusted.ofClusters().keys().isEmpty()) {
      throw new UsageException("--trust contains no cluster key; 'audit keys' prints them");
    }
    return trusted;
  }

  /** At least one. */
  private static List<Signed> read(CommandContext invocation, String name, TrustedKeys trusted)
      throws IOException {
    List<Signed> all = new ArrayList<>();
    try (InputStream in = invocation.inputs().open(name)) {
      CheckpointFile file = new CheckpointFile(in);
      for (Optional<SignedNote> note = file.next(); note.isPresent(); note = file.next()) {
        all.add(new Signed(trusted.verify(note.get()), trusted.signersOf(note.get())));
        if (all.size() % PROGRESS_EVERY == 0) {
          invocation.message("checked " + all.size() + " checkpoints …");
        }
      }
    } catch (IllegalArgumentException e) {
      throw new InvalidEvidenceException(
          "checkpoint " + (all.size() + 1) + " of " + name + " is invalid: " + e.getMessage(), e);
    } catch (EOFException | ZipException e) {
      throw new InvalidEvidenceException(
          "the compressed file " + name + " is truncated or damaged", e);
    }
    if (all.isEmpty()) {
      throw new UsageException("the file " + name + " contains no checkpoint");
    }
    return all;
  }
}
