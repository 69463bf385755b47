// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import static io.quorumkeep.raft.election.Notation.configurations;
import static io.quorumkeep.raft.election.Notation.ids;
import static io.quorumkeep.raft.election.Notation.report;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TermReportTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # report          | listeners | added
          b 5 4.7 ab        | c         | ab>abc
          b 5 4.7 abc>ab ab | de        | ab>abd ab>abe
          b 5 4.7 ab        | ''        | ''
          b 5 5.7 ab        | c         | ''
          b 5 4.7 abc       | d         | ''
          b 5 4.7 b         | a         | ''
          b 5 4.7 abc>ab    | c         | ''
          """)
  void givenMemberThatMayHaveMissedAPromotion_whenItReports_thenItAddsThatConfiguration(
      String log, String listeners, String added) {
    TermReport own = report(log);

    List<Voters> possible =
        TermReport.possibleConfigurations(
            own.term(), own.last(), own.configurations(), new LinkedHashSet<>(ids(listeners)));

    assertThat(possible)
        .containsExactlyElementsOf(
            Stream.concat(own.configurations().stream(), configurations(added).stream()).toList());
  }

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
