// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The public classes of the Spring Boot starter and of {@code quorumkeep-test}, and the starter's
 * properties. It parses their sources, because the usual build has neither their classes nor
 * Spring. So a member counts only in the class that declares it.
 */
final class LibrarySurface {
  private static final List<Path> SOURCES =
      List.of(
          Path.of("../client/spring-boot-starter/src/main/java"),
          Path.of("../client/test/src/main/java"));
  private static final Pattern ANNOTATION = Pattern.compile(" ?@[\\w.]+ ?");
  private static final Pattern SIMPLE_NAME = Pattern.compile("(?<![\\w.])[A-Z]\\w*");
  private static final Pattern PREFIX =
      Pattern.compile("@ConfigurationProperties\\([^\"]*\"([^\"]+)\"");

  private final Set<String> lines;
  private final Map<String, String> imports = new HashMap<>();

  /** Only Spring constructs these records, so a build may add a component. */
  private final Set<ClassTree> properties = new HashSet<>();

  private LibrarySurface(CompilationUnitTree file, Set<String> lines) {
    this.lines = lines;
    file.getImports().stream()
        .map(each -> each.getQualifiedIdentifier().toString())
        .forEach(name -> imports.put(name.substring(name.lastIndexOf('.') + 1), name));
  }

  static Set<String> lines() {
    Set<String> lines = new TreeSet<>();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
      var sources = files.getJavaFileObjectsFromPaths(sources());
      JavacTask task = (JavacTask) compiler.getTask(null, files, null, null, null, sources);
      for (CompilationUnitTree file : task.parse()) {
        new LibrarySurface(file, lines).addTypes(file.getPackageName() + ".", file.getTypeDecls());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + SOURCES, e);
    }
    return lines;
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path root : SOURCES) {
      try (Stream<Path> files = Files.walk(root)) {
        files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
      }
    }
    return sources;
  }

  private void addTypes(String outer, List<? extends Tree> declarations) {
    for (ClassTree type : only(ClassTree.class, declarations)) {
      if (has(type.getModifiers(), Modifier.PUBLIC)) {
        addType(outer + type.getSimpleName(), type);
      }
    }
  }

  private void addType(String name, ClassTree type) {
    lines.add(name);
    lines.add(name + " is of the kind " + type.getKind());
    Stream.concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
        .forEach(parent -> lines.add(name + " is a " + text(parent)));
    if (canBeExtended(type)) {
      lines.add(name + " can be extended");
    }
    Matcher prefix = PREFIX.matcher(type.getModifiers().toString());
    if (prefix.find()) {
      addProperties(prefix.group(1), type);
    }
    only(VariableTree.class, type.getMembers()).forEach(field -> addField(name, type, field));
    only(MethodTree.class, type.getMembers()).forEach(method -> addMethod(name, type, method));
    if (type.getKind() == Tree.Kind.RECORD && !properties.contains(type)) {
      lines.add(name + ".new" + parameters(components(type)));
    }
    addTypes(name + "$", type.getMembers());
  }

  private void addProperties(String prefix, ClassTree type) {
    properties.add(type);
    for (VariableTree component : components(type)) {
      String name = prefix + "." + component.getName();
      lines.add("property " + name + ": " + text(component.getType()));
      only(ClassTree.class, type.getMembers()).stream()
          .filter(nested -> nested.getSimpleName().contentEquals(text(component.getType())))
          .forEach(nested -> addProperties(name, nested));
    }
  }

  private void addField(String owner, ClassTree type, VariableTree field) {
    String name = owner + "." + field.getName();
    if (components(type).contains(field)) {
      lines.add(name + "(): " + text(field.getType()));
    } else if (isOffered(field.getModifiers(), type)) {
      // The compiler copies a constant into the classes of others.
      Tree value = field.getInitializer();
      boolean isConstant = value != null && value.getKind().name().endsWith("_LITERAL");
      lines.add(name + ": " + text(field.getType()) + (isConstant ? " = " + value : ""));
    }
  }

  private void addMethod(String owner, ClassTree type, MethodTree method) {
    if (!isOffered(method.getModifiers(), type)) {
      return;
    }
    String thrown = method.getThrows().stream().map(this::text).sorted().collect(joining(", "));
    String takes =
        parameters(method.getParameters()) + (thrown.isEmpty() ? "" : " throws " + thrown);
    if (method.getReturnType() == null) {
      lines.add(owner + ".new" + takes);
      return;
    }
    String signature = method.getName() + takes;
    String scope = has(method.getModifiers(), Modifier.STATIC) ? "static " : "";
    lines.add(owner + "." + signature + ": " + scope + text(method.getReturnType()));
    if (method.getDefaultValue() != null) {
      lines.add(owner + "." + signature + " defaults to " + method.getDefaultValue());
    } else if (method.getBody() == null) {
      lines.add(
          owner + (canBeExtended(type) ? " can be extended" : "") + " must have " + signature);
    }
  }

  private static boolean canBeExtended(ClassTree type) {
    return (type.getKind() == Tree.Kind.CLASS || type.getKind() == Tree.Kind.INTERFACE)
        && !has(type.getModifiers(), Modifier.FINAL)
        && !has(type.getModifiers(), Modifier.SEALED);
  }

  private static boolean isOffered(ModifiersTree member, ClassTree type) {
    return switch (type.getKind()) {
      case INTERFACE, ANNOTATION_TYPE -> !has(member, Modifier.PRIVATE);
      default ->
          has(member, Modifier.PUBLIC) || (has(member, Modifier.PROTECTED) && canBeExtended(type));
    };
  }

  private static List<VariableTree> components(ClassTree type) {
    return only(VariableTree.class, type.getMembers()).stream()
        .filter(field -> type.getKind() == Tree.Kind.RECORD)
        .filter(field -> !has(field.getModifiers(), Modifier.STATIC))
        .toList();
  }

  private String parameters(List<? extends VariableTree> parameters) {
    return parameters.stream().map(each -> text(each.getType())).collect(joining(", ", "(", ")"));
  }

  /** A type without its annotations, and with the full names of imported classes. */
  private String text(Tree type) {
    return SIMPLE_NAME
        .matcher(ANNOTATION.matcher(type.toString()).replaceAll(""))
        .replaceAll(name -> imports.getOrDefault(name.group(), name.group()));
  }

  private static boolean has(ModifiersTree modifiers, Modifier modifier) {
    return modifiers.getFlags().contains(modifier);
  }

  private static <T> List<T> only(Class<T> kind, List<? extends Tree> trees) {
    return trees.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
