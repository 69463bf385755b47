// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import ch.qos.logback.core.PropertyDefinerBase;
import ch.qos.logback.core.util.OptionHelper;

/** An environment variable for logback.xml, which takes an empty one for a value. */
public final class LogSetting extends PropertyDefinerBase {
  private String variable = "";
  private String standard = "";

  public void setReads(String variable) {
    this.variable = variable;
  }

  /** What holds if the variable is empty or not set. */
  public void setOtherwise(String standard) {
    this.standard = standard;
  }

  @Override
  public String getPropertyValue() {
    String value = OptionHelper.propertyLookup(variable, getContext(), null);
    return value == null || value.isBlank() ? standard : value.strip();
  }
}
