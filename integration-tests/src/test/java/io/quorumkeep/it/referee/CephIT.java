// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ceph's S3 gateway with SSE-KMS. {@code deploy/bin/verify ceph} fetches Ceph and runs this. */
@RealClients
@Tag("ceph")
class CephIT {
  /** One monitor, and one OSD in memory, on loopback. */
  private static final String CEPH =
      """
      lib=$(echo "$CEPH_ROOT"/usr/lib/*-linux-gnu)
      export PATH=$CEPH_ROOT/usr/bin:$PATH LD_LIBRARY_PATH=$lib:$lib/ceph:$CEPH_ROOT/usr/lib
      export CEPH_CONF=$PWD/ceph.conf
      id=$(cat /proc/sys/kernel/random/uuid)
      cat >ceph.conf <<END
      [global]
      fsid = $id
      mon host = v2:127.0.0.1:$MON_PORT
      public addr = 127.0.0.1
      cluster addr = 127.0.0.1
      auth cluster required = none
      auth service required = none
      auth client required = none
      ms mon client mode = crc
      plugin dir = $lib/ceph
      erasure code dir = $lib/ceph/erasure-code
      osd class dir = $lib/rados-classes
      run dir = $PWD
      log file = $PWD/\\$name.log
      mon cluster log file = $PWD/cluster.log
      crash dir = $PWD
      mon data = $PWD/mon
      mon data avail crit = 0
      osd data = $PWD/osd
      osd objectstore = memstore
      osd class load list = *
      osd class default list = *
      osd pool default size = 1
      osd pool default pg num = 1
      osd pool default pgp num = 1
      osd crush chooseleaf type = 0
      rgw data = $PWD/rgw
      rgw frontends = beast endpoint=127.0.0.1:$S3_PORT
      rgw crypt require ssl = false
      END
      cat enrolled.conf >>ceph.conf
      mkdir mon osd rgw
      monmaptool --create --addv a "[v2:127.0.0.1:$MON_PORT]" --fsid "$id" monmap
      ceph-mon --mkfs -i a --monmap monmap
      ceph-mon -f -i a &
      ceph-osd -i 0 --mkfs
      ceph-osd -f -i 0 &
      radosgw-admin user create --uid u --display-name u --access-key user --secret password
      radosgw -f &
      wait
      """;

  private static final String S3 =
      """
      import boto3, os, time
      from botocore.config import Config
      s3 = boto3.client("s3", endpoint_url="http://127.0.0.1:" + os.environ["S3_PORT"],
                        aws_access_key_id="user", aws_secret_access_key="password",
                        region_name="us-east-1",
                        config=Config(retries={"total_max_attempts": 1},
                                      request_checksum_calculation="when_required"))
      def read(name):
          return s3.get_object(Bucket="photos", Key=name)["Body"].read()
      """;

  @Test
  void givenGateway_whenTheLeaderIsKilledAndTheKeySuspended_thenOnlyTheSuspensionStopsReads(
      SharedCluster cluster, ThirdPartyClients user) {
    List<Integer> ports = Ports.free(2);
    user.set("MON_PORT", ports.get(0)).set("S3_PORT", ports.get(1));
    user.sh(
        """
        quorumkeep kmip enroll ceph --product ceph >enrolled.conf
        sed -n '/^# For each/{s/.*: //; s/ID/photos/g; p}' enrolled.conf | sh
        """);
    ShellJob ceph = user.start(CEPH);
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> !ceph.isAlive() || user.attempt("curl -s 127.0.0.1:$S3_PORT").exitCode() == 0);
    assertThat(ceph.isAlive()).as(ceph.output()).isTrue();
    user.write(
        "rounds.py",
        S3
            + """
            s3.create_bucket(Bucket="photos")
            for number in range(5000):
                if os.path.exists("stop"):
                    break
                s3.put_object(Bucket="photos", Key=str(number), Body=b"tangerine",
                              ServerSideEncryption="aws:kms", SSEKMSKeyId="photos")
                assert read("0") == read(str(number)) == b"tangerine"
                print("round", number, flush=True)
                time.sleep(0.1)
            """);
    ShellJob rounds = user.start("python rounds.py");

    cluster.killLeaderUnder(List.of(rounds));

    user.write("stop", "");
    rounds.awaitSuccess(Duration.ofMinutes(1));
    user.write("read.py", S3 + "print(read('0'))");
    user.sh("quorumkeep key suspend ceph/photos");
    assertThat(user.attempt("python read.py").output())
        .contains("GetObject")
        .doesNotContain("b'tangerine'");
    user.sh("quorumkeep key reactivate ceph/photos");
    assertThat(user.sh("python read.py")).isEqualTo("b'tangerine'");
  }
}
