// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.command.EachMember;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.v1.AcceptCustodyRequest;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.EndCustodyRequest;
import io.quorumkeep.v1.ListKeptRecordsRequest;
import io.quorumkeep.v1.ListKeptRecordsResponse;
import io.quorumkeep.v1.RecordDrillRequest;
import io.quorumkeep.v1.RecordRootKeyRequest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Commands that put on record what auditors ask for, and what no other command tells. */
public final class EvidenceCommands {
  private static final int PAGE = 1_000;

  private EvidenceCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.of(
                "accept-custody",
                "Records that you understand and accept the duties of a key custodian.")
            .filling(AcceptCustodyRequest.getDefaultInstance())
            .field("--person", "Your name.")
            .last(Flag::required)
            .field("--custody", "What you hold, such as 'share 2 of the unseal key'.")
            .last(Flag::required)
            .field(
                "--duties",
                "The duties that you accept, or the title of the document that lists them.")
            .last(Flag::required)
            .flag("--document", "FILE", "That document. Only its SHA-256 is recorded.")
            .does(EvidenceCommands::accept),
        CliCommand.of("end-custody", "Records that someone is no longer a custodian.")
            .filling(EndCustodyRequest.getDefaultInstance())
            .field("--acceptance", "The record of their acceptance, as shown by 'evidence list'.")
            .last(Flag::required)
            .field("--reason", "The reason, for the audit record.")
            .does(EvidenceCommands::end),
        CliCommand.of("drill", "Records a disaster recovery drill and its outcome.")
            .filling(RecordDrillRequest.getDefaultInstance())
            .field("--exercise", "What was tested, such as 'restore of the backup of 4 May'.")
            .last(Flag::required)
            .field("--outcome", "passed or failed.")
            .last(Flag::required)
            .field("--began", "start_time", "When it started. Default: now.")
            .field("--duration", "How long the recovery took.")
            .field("--participants", "Who took part.")
            .field("--findings", "The findings.")
            .does(EvidenceCommands::drill),
        CliCommand.of("root-key", "Records what protects the root key of each member.")
            .does(EvidenceCommands::rootKeys),
        CliCommand.of("list", "Lists all recorded evidence, oldest first.")
            .does(EvidenceCommands::list));
  }

  private static TextTable table(Stream<AuditRecord> records) {
    TextTable table =
        new TextTable("SEQUENCE", "TIME", "OPERATION", "RESOURCE", "PRINCIPAL", "NODE", "DETAILS");
    records.forEach(record ->
        table.row(
            Long.toString(record.getSequence()),
            Times.instant(record.getTime()).toString(),
            (record.getOperation() + " " + record.getReason()).strip(),
            record.getResource()
                + (record.getVersion() == 0 ? "" : "/versions/" + record.getVersion()),
            record.getPrincipal(),
            record.getNode(),
            record.getDetailsList().stream()
                .filter(detail -> !detail.getName().equals(KeyExchange.DETAIL))
                .map(detail -> detail.getName() + "=" + detail.getValue())
                .collect(Collectors.joining("; "))));
    return table;
  }

  private static ExitCode accept(CommandContext invocation) {
    AcceptCustodyRequest.Builder request = invocation.fillFlags(AcceptCustodyRequest.newBuilder());
    invocation
        .text("--document")
        .map(file -> Hashing.sha256(invocation.inputs().read(file)))
        .ifPresent(digest -> request.setDocumentSha256(HexFormat.of().formatHex(digest)));
    return print(
        invocation, Stream.of(invocation.admin().acceptCustody(request.build()).getRecord()));
  }

  private static ExitCode end(CommandContext invocation) {
    EndCustodyRequest request = invocation.fillFlags(EndCustodyRequest.newBuilder()).build();
    return print(invocation, Stream.of(invocation.admin().endCustody(request).getRecord()));
  }

  private static ExitCode drill(CommandContext invocation) {
    RecordDrillRequest request = invocation.fillFlags(RecordDrillRequest.newBuilder()).build();
    return print(invocation, Stream.of(invocation.admin().recordDrill(request).getRecord()));
  }

  private static ExitCode rootKeys(CommandContext invocation) {
    EachMember<AuditRecord> said =
        EachMember.ask(
            invocation,
            admin -> admin.recordRootKey(RecordRootKeyRequest.getDefaultInstance()).getRecord(),
            AuditRecord::getNode);
    ExitCode printed = print(invocation, said.responses().values().stream());
    List<String> silent = said.silent();
    if (silent.isEmpty()) {
      return printed;
    }
    invocation.message(
        "error: nothing is on record from "
            + String.join(", ", silent)
            + "; run this again when you can reach each member");
    return ExitCode.UNAVAILABLE;
  }

  private static ExitCode list(CommandContext invocation) {
    ListKeptRecordsRequest.Builder request = ListKeptRecordsRequest.newBuilder().setPageSize(PAGE);
    return print(
        invocation,
        Pages.of(
                token -> invocation.admin().listKeptRecords(request.setPageToken(token).build()),
                ListKeptRecordsResponse::getNextPageToken)
            .flatMap(page -> page.getRecordsList().stream()));
  }

  /** Prints records with their details. */
  static ExitCode print(CommandContext invocation, Stream<AuditRecord> records) {
    if (invocation.output().isJson()) {
      invocation.output().printAll(AuditRecord.getDescriptor(), records);
    } else {
      invocation.output().print(table(records));
    }
    return ExitCode.OK;
  }
}
