// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.v1.DeleteAliasRequest;
import io.quorumkeep.v1.DeleteNamespaceRequest;
import io.quorumkeep.v1.SetAliasRequest;
import io.quorumkeep.v1.SetAttributesRequest;
import io.quorumkeep.v1.SetNamespaceRequest;
import java.util.List;

/** Generates changes of what names and describes keys: aliases, namespaces and attributes. */
record CatalogRequests(RequestFactory calls, TargetVersionPicker targets, SeededRandom random) {
  SimRequest changeAlias() {
    KeyName key = mostlyActive();
    String parent = "namespaces/" + key.namespace();
    String alias = "alias-" + random.below(2);
    return calls.call(
        SimOperation.CHANGE_ALIAS,
        random.chance(200)
            ? DeleteAliasRequest.newBuilder().setParent(parent).setAliasId(alias)
            : SetAliasRequest.newBuilder()
                .setParent(parent)
                .setAliasId(alias)
                .setKeyId(key.key())
                .setReplace(random.chance(500)));
  }

  SimRequest changeNamespace() {
    String name = "namespaces/ns" + random.below(3);
    return calls.call(
        SimOperation.CHANGE_NAMESPACE,
        random.chance(300)
            ? DeleteNamespaceRequest.newBuilder().setName(name)
            : SetNamespaceRequest.newBuilder()
                .setName(name)
                .setDescription("request " + calls.made()));
  }

  /** There are few Names, so that versions compete for them. */
  SimRequest setAttributes() {
    KeyVersionName name = new KeyVersionName(mostlyActive(), random.chance(700) ? 1 : 2);
    SetAttributesRequest.Builder request =
        SetAttributesRequest.newBuilder().setName(name.toString());
    request.addAttributesBuilder().setName("x-request").setValue("request " + calls.made());
    for (String value : List.of("first", "second")) {
      if (random.chance(450)) {
        request.addAttributesBuilder().setName(VersionAttribute.NAME).setValue(value);
      }
    }
    return calls.call(SimOperation.SET_ATTRIBUTES, request);
  }

  private KeyName mostlyActive() {
    KeyVersionName active = random.chance(700) ? targets.active(random) : null;
    return active == null ? calls.key() : active.key();
  }
}
