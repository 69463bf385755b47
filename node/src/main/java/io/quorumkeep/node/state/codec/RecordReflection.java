// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.DomainEvent;
import io.quorumkeep.node.domain.Resource;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.CredentialEvent;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.domain.credential.RevokedTokens;
import io.quorumkeep.node.domain.erasure.ErasureEvent;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.governance.GovernanceEvent;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.key.AliasChanged;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.NamespaceChanged;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.Role;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the components of a record class, and constructs records from them, by reflection. */
public final class RecordReflection {
  private static final ClassValue<RecordReflection> TYPES =
      new ClassValue<>() {
        @Override
        protected RecordReflection computeValue(Class<?> type) {
          return new RecordReflection(type);
        }
      };

  private final List<RecordComponent> components;
  private final Constructor<?> constructor;
  private @Nullable MethodHandle accessors;

  private RecordReflection(Class<?> type) {
    components = List.of(type.getRecordComponents());
    try {
      constructor =
          type.getDeclaredConstructor(
              components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " has no canonical constructor", e);
    }
    constructor.setAccessible(true);
  }

  public static RecordReflection of(Class<?> type) {
    return TYPES.get(type);
  }

  /** The records that implement an interface. Two cannot be sealed: theirs are in many packages. */
  static Stream<Class<?>> recordsOf(Class<?> type) {
    if (type.isRecord()) {
      return Stream.of(type);
    }
    Stream<Class<?>> kinds;
    if (type == DomainEvent.class) {
      kinds =
          Stream.of(
              KeyEvent.class,
              PolicyEvent.class,
              GovernanceEvent.class,
              ErasureEvent.class,
              CredentialEvent.class,
              AliasChanged.class,
              NamespaceChanged.class);
    } else if (type == Resource.class) {
      kinds =
          Stream.of(
              Key.class,
              Grant.class,
              Role.class,
              Proposal.class,
              NamespacePolicy.class,
              Features.class,
              Credential.class,
              LoginToken.class,
              RevokedTokens.class);
    } else {
      kinds = Stream.of(type.getPermittedSubclasses());
    }
    return kinds.flatMap(RecordReflection::recordsOf);
  }

  public List<RecordComponent> components() {
    return components;
  }

  /** The component of a record that has no other. */
  RecordComponent onlyComponent() {
    if (components.size() != 1) {
      throw new IllegalArgumentException(constructor.getName() + " needs a message of its own");
    }
    return components.get(0);
  }

  /** Returns the components of a record. */
  public Object[] apart(Object record) {
    MethodHandle all = accessors;
    if (all == null) {
      // Made when it is needed, because this takes milliseconds and there are many records.
      all = joinAccessors();
      accessors = all;
    }
    try {
      return (Object[]) all.invokeExact(record);
    } catch (Throwable e) {
      throw new IllegalStateException(
          "cannot read the components of a " + constructor.getName(), e);
    }
  }

  /** One handle that calls all accessors is several times as fast as a handle for each. */
  private MethodHandle joinAccessors() {
    Class<?> type = constructor.getDeclaringClass();
    MethodHandle[] accessor = new MethodHandle[components.size()];
    for (int i = 0; i < accessor.length; i++) {
      try {
        accessor[i] =
            MethodHandles.lookup()
                .unreflect(components.get(i).getAccessor())
                .asType(MethodType.methodType(Object.class, type));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
    MethodHandle array =
        MethodHandles.identity(Object[].class).asCollector(Object[].class, accessor.length);
    return MethodHandles.permuteArguments(
            MethodHandles.filterArguments(array, 0, accessor),
            MethodType.methodType(Object[].class, type),
            new int[accessor.length])
        .asType(MethodType.methodType(Object[].class, Object.class));
  }

  /**
   * Makes a record of its components.
   *
   * @throws CorruptLogException if it refuses them
   */
  Object make(Object... contents) {
    try {
      return constructor.newInstance(contents);
    } catch (InvocationTargetException e) {
      throw new CorruptLogException("not a " + constructor.getName(), e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot construct a " + constructor.getName(), e);
    }
  }
}
