// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import static io.quorumkeep.raft.election.Notation.report;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class TermReportTest {
  @Test
  void givenReport_whenEncoded_thenItHasTheReleasedFormat() throws IOException {
    TermReport report = report("b 5 4.7 a>b");
    ByteString bytes =
        ByteString.fromHex(
            "000162"
                + "0000000000000005"
                + "0000000000000004"
                + "0000000000000007"
                + "00000001"
                + "00000001000162"
                + "00000001000161"
                + "00000002"
                + "0001610003613a31"
                + "0001620003623a31");

    assertThat(report.encode()).isEqualTo(bytes);
    assertThat(TermReport.decode(bytes)).isEqualTo(report);
  }
}
