// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import com.google.protobuf.Message;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.manifest.ManifestField;
import io.quorumkeep.client.cli.manifest.ResourceKind;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.client.cli.manifest.Specs;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Compares the flags of {@code key create --if-missing} with the key that already exists. */
final class ExistingKeyCheck {
  private ExistingKeyCheck() {}

  /** A sentence for each flag whose value the key does not have. */
  static List<String> differences(CommandContext invocation, Key key) {
    CreateKeyRequest wanted = invocation.fill(CreateKeyRequest.newBuilder()).build();
    Message actual =
        Specs.of(
            new ResourceRef(
                ResourceKind.KEY, ResourceRef.lastSegment(wanted.getParent()), wanted.getKeyId()),
            key);
    List<String> differences = new ArrayList<>();
    for (ManifestField field : ResourceKind.KEY.differences(actual, wanted)) {
      for (Flag flag : invocation.command().flags()) {
        if (field.path().equals(flag.path()) && !invocation.texts(flag.name()).isEmpty()) {
          differences.add(
              "the existing key has "
                  + flag.name()
                  + " "
                  + field.describe(actual)
                  + ", not "
                  + field.describe(wanted));
        }
      }
    }
    Stream.of(
            "--pre-active",
            "--activate-at",
            "--wrapped-material",
            "--material",
            "--attribute",
            "--older-versions-protect",
            "--min-protect-version",
            "--min-process-version")
        .filter(invocation::has)
        .forEach(flag -> differences.add(flag + " has no effect on the existing key"));
    return differences;
  }
}
