package released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the kit's API for solutions, with one line for each public type and member in the notation
 * of Java reflection.
 */
final class Signatures {

  private static final Pattern IRRELEVANT = Pattern.compile("\\b(synchronized|strictfp|native) ");

  private static final Path MAIN = Path.of("src", "main", "java");
  private static final Pattern KIT_TYPE =
      Pattern.compile("(codec|labrpc|mr|raft|rsm|kvsrv|kvraft|shardkv|trace)\\..*");

  private Signatures() {}

  /** The signatures that this kit promises to keep: the RPC types, and what build/allowed lists. */
  static Set<String> promised() {
    try (Stream<String> lines = Files.lines(Path.of("build", "allowed"));
        Stream<Path> files = Files.walk(MAIN)) {
      Stream<String> rpcTypes =
          files
              .map(MAIN::relativize)
              .filter(file -> file.getNameCount() == 3 && file.getName(1).endsWith("rpc"))
              .map(file -> file.toString().replace(".java", "").replace('/', '.'));
      return Stream.concat(lines.filter(line -> KIT_TYPE.matcher(line).matches()), rpcTypes)
          .map(line -> List.of(line.split("\\s+")))
          .flatMap(words -> promised(words.getFirst(), words.subList(1, words.size())))
          .collect(Collectors.toCollection(TreeSet::new));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The rule is empty, or else "only" or "except" followed by member names. */
  private static Stream<String> promised(String type, List<String> rule) {
    boolean isAllowList = !rule.isEmpty() && rule.getFirst().equals("only");
    return of(List.of(type)).stream()
        .filter(line ->
            rule.isEmpty()
                || !line.contains("(")
                || rule.contains(line.replaceFirst("\\(.*", "").replaceFirst(".*\\.", ""))
                    == isAllowList);
  }

  /** The current signatures of these types. A type that no longer exists has none. */
  static Set<String> of(Collection<String> types) {
    return types.stream()
        .flatMap(name -> find(name).stream())
        .flatMap(Signatures::of)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<Class<?>> find(String name) {
    try {
      return List.of(Class.forName(name));
    } catch (ClassNotFoundException _) {
      return List.of();
    }
  }

  private static Stream<String> of(Class<?> type) {
    Stream<String> members =
        Stream.of(
                Arrays.stream(type.getDeclaredConstructors())
                    .filter(each -> Modifier.isPublic(each.getModifiers()))
                    .map(Constructor::toString),
                Arrays.stream(type.getDeclaredMethods())
                    .filter(each -> Modifier.isPublic(each.getModifiers()) && !each.isSynthetic())
                    .map(Method::toString),
                Arrays.stream(type.getDeclaredFields())
                    .filter(each -> Modifier.isPublic(each.getModifiers()))
                    .map(Field::toString))
            .flatMap(lines -> lines)
            .map(line -> IRRELEVANT.matcher(line).replaceAll(""));
    Stream<Class<?>> declared =
        Stream.concat(
            Stream.of(type),
            type.isSealed() ? Arrays.stream(type.getPermittedSubclasses()) : Stream.empty());
    return Stream.concat(declared.map(Signatures::declaration), members);
  }

  private static String declaration(Class<?> type) {
    String modifiers = Modifier.toString(type.getModifiers() & ~Modifier.INTERFACE);
    String kind =
        type.isInterface()
            ? "interface"
            : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
    return modifiers + (type.isSealed() ? " sealed " : " ") + kind + " " + type.getName();
  }

  /** The names of the types that these lines declare. */
  static Set<String> typesIn(Collection<String> lines) {
    return lines.stream()
        .filter(line -> line.matches(".* (class|interface|enum|record) \\S+"))
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Whether a line imposes something on solutions: a method that they must implement, or a case
   * that an exhaustive switch must cover.
   */
  static boolean isRequirement(String line) {
    return line.startsWith("public abstract ") && line.endsWith(")")
        || line.matches("public static final ([\\w.]+) \\1\\.\\w+")
        || line.matches("public static final record .*");
  }
}
