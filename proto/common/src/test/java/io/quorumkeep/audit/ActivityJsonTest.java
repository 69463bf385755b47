// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ActivityJsonTest {
  private static final int FIELDS = CoveredFields.class.getRecordComponents().length;
  private static final byte[] HEAD = new byte[32];

  @Test
  void givenAnyOneFieldChanges_whenWriting_thenNothingOfThePreviousRecordRemains() {
    ActivityJson json = new ActivityJson("c", 0);
    for (int field = 0; field < FIELDS; field++) {
      for (CoveredFields record : List.of(changed(-1), changed(field))) {
        assertThat(json.write(record, HEAD, HEAD))
            .as("field %s", field)
            .isEqualTo(new ActivityJson("c", 0).write(record, HEAD, HEAD));
      }
    }
  }

  private static CoveredFields changed(int field) {
    return new CoveredFields(
        field == 0 ? 2 : 1,
        field == 1 ? 2 : 1,
        field == 2 ? 2 : 1,
        field == 3 ? 2 : 1,
        field == 4 ? "b" : "a",
        field == 5 ? "b" : "a",
        field == 6 ? "b" : "a",
        field == 7 ? "B" : "A",
        field == 8 ? "b" : "a",
        field == 9 ? 2 : 1,
        new UUID(0, field == 10 ? 2 : 1),
        field == 11 ? CoveredFields.DENIED : CoveredFields.REJECTED,
        field == 12 ? "B" : "A",
        List.of(new CoveredFields.Detail("name", field == 13 ? "b" : "a")));
  }
}
