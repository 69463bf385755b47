// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.AuditChainVerifier;
import io.quorumkeep.client.tink.QuorumkeepKmsClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The public classes of the client library, the adapters and the audit library. */
final class JavaSurface {
  private static final List<Class<?>> LIBRARIES =
      List.of(QuorumkeepClient.class, QuorumkeepKmsClient.class, AuditChainVerifier.class);
  private static final String OURS = "io.quorumkeep.";
  private static final String INTERNAL = ".internal.";

  private final Set<String> lines = new TreeSet<>();

  private JavaSurface() {}

  static Set<String> lines() {
    JavaSurface surface = new JavaSurface();
    LIBRARIES.stream()
        .flatMap(library -> classesBeside(library).stream())
        .filter(type -> isPublic(type) && !type.getName().contains(INTERNAL))
        .forEach(surface::add);
    // Nobody can name an internal class, so nobody can use what asks for one.
    surface.lines.removeIf(line -> line.contains(INTERNAL));
    return surface.lines;
  }

  /** All classes of the jar or folder that this one comes from; none is initialized. */
  static List<Class<?>> classesBeside(Class<?> one) {
    try {
      Path origin = Path.of(one.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (Files.isDirectory(origin)) {
        return classesIn(origin);
      }
      try (FileSystem jar = FileSystems.newFileSystem(origin)) {
        return classesIn(jar.getPath("/"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list the classes beside " + one, e);
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot tell where " + one + " comes from", e);
    }
  }

  private static List<Class<?>> classesIn(Path root) throws IOException {
    List<Class<?>> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        String name = root.relativize(file).toString().replace('/', '.');
        if (name.endsWith(".class") && !name.endsWith("-info.class")) {
          classes.add(
              Class.forName(
                  name.substring(0, name.length() - ".class".length()),
                  false,
                  JavaSurface.class.getClassLoader()));
        }
      }
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("a class is listed and not there", e);
    }
    return classes;
  }

  private static boolean isPublic(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && (type.getDeclaringClass() == null || isPublic(type.getDeclaringClass()));
  }

  private void add(Class<?> type) {
    String name = type.getName();
    lines.add(name);
    lines.add(name + " is " + kind(type));
    addAncestors(name, type);
    for (Field field : type.getFields()) {
      lines.add(
          name
              + "."
              + field.getName()
              + ": "
              + field.getGenericType().getTypeName()
              + value(field));
    }
    boolean open = !Modifier.isFinal(type.getModifiers()) && !type.isSealed();
    boolean canBeExtended = type.isInterface() && open;
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      if (isOffered(constructor.getModifiers(), open)) {
        lines.add(name + ".new" + signature(constructor));
        canBeExtended |= open;
      }
    }
    if (canBeExtended) {
      lines.add(name + " can be extended");
    }
    for (Method method : methods(type)) {
      if (isOffered(method.getModifiers(), open)) {
        String signature = method.getName() + signature(method);
        lines.add(
            name
                + "."
                + signature
                + ": "
                + (Modifier.isStatic(method.getModifiers()) ? "static " : "")
                + method.getGenericReturnType().getTypeName());
        if (canBeExtended && Modifier.isAbstract(method.getModifiers())) {
          lines.add(name + " can be extended must have " + signature);
        }
      }
    }
  }

  private static String kind(Class<?> type) {
    if (type.isRecord()) {
      return Arrays.stream(type.getRecordComponents())
          .map(component -> component.getGenericType().getTypeName() + " " + component.getName())
          .collect(Collectors.joining(", ", "a record of ", ""));
    }
    return type.isEnum() ? "an enum" : type.isInterface() ? "an interface" : "a class";
  }

  private void addAncestors(String name, Class<?> type) {
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      lines.add(name + " is a " + each.getName());
      Arrays.stream(each.getInterfaces()).forEach(parent -> addAncestors(name, parent));
    }
  }

  /**
   * Also inherited ones, so that a method may move to an ancestor; but not those of Java itself.
   */
  private static Set<Method> methods(Class<?> type) {
    Set<Method> methods = new LinkedHashSet<>(List.of(type.getMethods()));
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      methods.addAll(List.of(each.getDeclaredMethods()));
    }
    methods.removeIf(
        method -> method.isSynthetic() || !method.getDeclaringClass().getName().startsWith(OURS));
    return methods;
  }

  private static boolean isOffered(int modifiers, boolean open) {
    return Modifier.isPublic(modifiers) || (open && Modifier.isProtected(modifiers));
  }

  /** Parameters, and what has to be caught. */
  private static String signature(Executable member) {
    String thrown =
        Arrays.stream(member.getExceptionTypes())
            .filter(type -> !RuntimeException.class.isAssignableFrom(type))
            .map(Class::getName)
            .sorted()
            .collect(Collectors.joining(", "));
    return Arrays.stream(member.getGenericParameterTypes())
            .map(Type::getTypeName)
            .collect(Collectors.joining(", ", "(", ")"))
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  /** Of a constant, which the compiler copies into the classes of others. */
  private static String value(Field field) {
    boolean constant =
        Modifier.isStatic(field.getModifiers())
            && Modifier.isFinal(field.getModifiers())
            && (field.getType().isPrimitive() || field.getType() == String.class);
    try {
      return constant ? " = " + field.get(null) : "";
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " is public and cannot be read", e);
    }
  }
}
