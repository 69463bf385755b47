// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.util.ForwardingLoadBalancerHelper;
import java.util.Objects;

/**
 * A load balancing policy: gRPC's {@code round_robin} connects, and {@link SiteAwarePicker} picks.
 */
final class SiteAwareBalancerProvider extends LoadBalancerProvider {
  private static final String ROUND_ROBIN = "round_robin";
  static final String POLICY = "quorumkeep_site_aware";
  private static final int DEFAULT_PRIORITY = 5;

  @Override
  public boolean isAvailable() {
    return true;
  }

  @Override
  public int getPriority() {
    return DEFAULT_PRIORITY;
  }

  @Override
  public String getPolicyName() {
    return POLICY;
  }

  @Override
  public LoadBalancer newLoadBalancer(LoadBalancer.Helper channel) {
    SiteAwarePicker ours = new SiteAwarePicker();
    return Objects.requireNonNull(
            LoadBalancerRegistry.getDefaultRegistry().getProvider(ROUND_ROBIN))
        .newLoadBalancer(
            new ForwardingLoadBalancerHelper() {
              @Override
              protected LoadBalancer.Helper delegate() {
                return channel;
              }

              @Override
              public void updateBalancingState(
                  ConnectivityState state, LoadBalancer.SubchannelPicker picker) {
                channel.updateBalancingState(state, ours.update(state, picker));
              }
            });
  }
}
