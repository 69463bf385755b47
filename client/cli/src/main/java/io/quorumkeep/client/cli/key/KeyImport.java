// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.BinaryInputDecoder;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.RotateKeyRequest;
import java.util.HexFormat;

/** Creates a key or a version, with imported material (BYOK) if the flags name some. */
final class KeyImport {
  static final String IMPORT_FOR = "--import-for";

  private static final String MATERIAL = "--wrapped-material";
  private static final String MAC_SECRET = "--wrapped-mac-secret";
  private static final String PAIR = "--wrapped-for";

  private KeyImport() {}

  static CliCommand flags(CliCommand command) {
    return AttributeCommands.withFlag(command, "An attribute of the new version.")
        .flag(MATERIAL, "FILE", "Import this key material (BYOK) instead of generating it.")
        .flag(MAC_SECRET, "FILE", "Import the version's MAC secret too.")
        .flag(PAIR, "KEY", "The key pair that it was wrapped for.");
  }

  static ExitCode create(CommandContext invocation) {
    CreateKeyRequest.Builder request = invocation.fill(CreateKeyRequest.newBuilder());
    request.addAllAttributes(AttributeCommands.given(invocation));
    if (invocation.has(IMPORT_FOR)) {
      request.setImportTarget(ResourceNameExpander.key(invocation.text(IMPORT_FOR).orElseThrow()));
      request.getTraitsBuilder().setImportOnly(true);
      if (request.getUsagesCount() == 0) {
        request.addUsages(KeyUsage.KEY_USAGE_DECRYPT);
      }
    }
    if (invocation.has("--material") && request.getMaterial().isEmpty()) {
      throw new UsageException("the file of --material is empty");
    }
    if (isImport(invocation)) {
      ImportMaterialRequest.Builder target =
          ImportMaterialRequest.newBuilder()
              .setAlgorithm(request.getAlgorithm())
              .addAllUsages(request.getUsagesList())
              .setVersion(request.getFirstVersion());
      request.setSealedMaterial(
          seal(invocation, request.hasTraits() ? target.setTraits(request.getTraits()) : target));
    }
    CreateKeyResponse created = invocation.admin().createKey(request.build());
    invocation.print(created);
    CryptoperiodNotice.of(created.getKey()).ifPresent(invocation::message);
    return ExitCode.OK;
  }

  static ExitCode rotate(CommandContext invocation) {
    RotateKeyRequest.Builder request = invocation.fill(RotateKeyRequest.newBuilder());
    request.addAllAttributes(AttributeCommands.given(invocation));
    if (isImport(invocation)) {
      GetKeyResponse found =
          invocation
              .admin()
              .getKey(GetKeyRequest.newBuilder().setName(invocation.subject()).build());
      Key key = found.getKey();
      if (request.getImportedVersion() == 0) {
        int latest = Math.max(key.getCurrentVersion(), key.getWaitingVersion());
        request.setImportedVersion(found.hasNextVersion() ? found.getNextVersion() : latest + 1);
      }
      request.setSealedMaterial(
          seal(
              invocation,
              ImportMaterialRequest.newBuilder()
                  .setAlgorithm(key.getAlgorithm())
                  .addAllUsages(key.getUsagesList())
                  .setTraits(key.getTraits())
                  .setVersion(request.getImportedVersion())));
    }
    return invocation.call(KeyServiceGrpc.getRotateKeyMethod(), request.build());
  }

  private static boolean isImport(CommandContext invocation) {
    if (invocation.has(MAC_SECRET) && !invocation.has(MATERIAL)) {
      throw new UsageException(MAC_SECRET + " needs " + MATERIAL);
    }
    if (invocation.has(MATERIAL) != invocation.has(PAIR)) {
      throw new UsageException(
          invocation.has(PAIR) ? PAIR + " needs " + MATERIAL : MATERIAL + " needs " + PAIR);
    }
    return invocation.has(MATERIAL);
  }

  /** Has the material unwrapped and sealed for the new version, and shows how to recognize it. */
  private static ByteString seal(CommandContext invocation, ImportMaterialRequest.Builder target) {
    ImportMaterialResponse sealed =
        invocation
            .admin()
            .call(
                CryptoServiceGrpc.getImportMaterialMethod(),
                target
                    .setName(ResourceNameExpander.keyOrVersion(invocation.text(PAIR).orElseThrow()))
                    .setWrappedMaterial(file(invocation, MATERIAL))
                    .setWrappedMacSecret(file(invocation, MAC_SECRET))
                    .setKey(invocation.subject())
                    .build());
    invocation.message(
        "SHA-256 of the material, or of the public key: "
            + HexFormat.of().formatHex(sealed.getFingerprint().toByteArray()));
    invocation.message(
        "Material of more than 64 bytes is hashed with the prefix \"quorumkeep fingerprint\".");
    return sealed.getSealedMaterial();
  }

  private static ByteString file(CommandContext invocation, String flag) {
    return invocation
        .text(flag)
        .map(name -> ByteString.copyFrom(BinaryInputDecoder.of(invocation.inputs().read(name))))
        .orElse(ByteString.EMPTY);
  }
}
