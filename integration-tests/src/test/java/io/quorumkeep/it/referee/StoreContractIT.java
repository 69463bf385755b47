// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import io.quorumkeep.dev.cluster.ThirdPartyClients;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Holds each store to the {@link StoreContract}. {@code deploy/bin/verify stores} runs this. */
@RealClients
@Tag("stores")
class StoreContractIT {

  @TestFactory
  Stream<DynamicTest> s3(ThirdPartyClients user) throws Exception {
    return new StoreContract(EmulatedStore.start(EmulatedStore.Cloud.S3, user)).rules();
  }

  @TestFactory
  Stream<DynamicTest> google(ThirdPartyClients user) throws Exception {
    return new StoreContract(EmulatedStore.start(EmulatedStore.Cloud.GOOGLE, user)).rules();
  }

  @TestFactory
  Stream<DynamicTest> azure(ThirdPartyClients user) throws Exception {
    return new StoreContract(EmulatedStore.start(EmulatedStore.Cloud.AZURE, user)).rules();
  }
}
