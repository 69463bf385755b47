// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import io.quorumkeep.v1.Permission;
import java.util.List;

/** What KMIP's operations need. */
public final class KmipPermissions {
  /** On the keys of the client's namespace. None of them destroys a key at once. */
  public static final List<Permission> ON_NAMESPACE =
      List.of(
          Permission.PERMISSION_CREATE_KEY,
          Permission.PERMISSION_REGISTER_MATERIAL,
          Permission.PERMISSION_GET_KEY,
          Permission.PERMISSION_LIST_KEYS,
          Permission.PERMISSION_SET_ATTRIBUTES,
          Permission.PERMISSION_ACTIVATE_KEY,
          Permission.PERMISSION_ROTATE_KEY,
          Permission.PERMISSION_REVOKE_KEY,
          Permission.PERMISSION_SCHEDULE_DESTRUCTION,
          Permission.PERMISSION_RETRIEVE_KEY_VERSION,
          Permission.PERMISSION_GET_PUBLIC_KEY,
          Permission.PERMISSION_ENCRYPT,
          Permission.PERMISSION_DECRYPT,
          Permission.PERMISSION_SIGN,
          Permission.PERMISSION_VERIFY,
          Permission.PERMISSION_GENERATE_MAC,
          Permission.PERMISSION_VERIFY_MAC);

  private KmipPermissions() {}
}
