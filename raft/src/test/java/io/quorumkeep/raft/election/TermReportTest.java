// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import static io.quorumkeep.raft.election.Notation.at;
import static io.quorumkeep.raft.election.Notation.report;
import static io.quorumkeep.raft.election.Notation.voters;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b 4 4.7 abc          | true
          b 4 4.9 abc          | true
          b 4 4.6 abc          | false
          b 5 5.9 abc          | false
          b 4 4.9 abcde        | false
          b 4 4.9 abc abc>abcd | false
          """)
  void givenStoredVoters_whenTheLeaderReports_thenOnlyTheSameInTheSnapshotsTermConfirmThem(
      String leader, boolean confirms) {
    assertThat(report(leader).confirms(voters("abc"), at("4.7"))).isEqualTo(confirms);
  }
}
