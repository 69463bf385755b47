// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a scenario that runs while no other does, because it checks a time or its clients do not
 * wait long. Every other scenario must hold on a machine of half the speed, because the build runs
 * two of them at a time.
 */
@Tag("alone")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Alone {}
