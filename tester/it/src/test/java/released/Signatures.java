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
 * What a solution may use of the kit, one line for each public type and member, in the words of
 * Java's reflection.
 */
final class Signatures {

  private static final Pattern IRRELEVANT = Pattern.compile("\\b(synchronized|strictfp|native) ");

  private static final Path MAIN = Path.of("src", "main", "java");
  private static final Pattern OF_KIT =
      Pattern.compile("(codec|labrpc|mr|raft|rsm|kvsrv|kvraft|shardkv|trace)\\..*");

  private Signatures() {}

  /** What this kit promises: the types and members of the kit that build/allowed names. */
  static Set<String> promised() {
    try (Stream<String> lines = Files.lines(Path.of("build", "allowed"));
        Stream<Path> files = Files.walk(MAIN)) {
      Stream<String> ofRpc =
          files
              .map(MAIN::relativize)
              .filter(file -> file.getNameCount() == 3 && file.getName(1).endsWith("rpc"))
              .map(file -> file.toString().replace(".java", "").replace('/', '.'));
      return Stream.concat(lines.filter(line -> OF_KIT.matcher(line).matches()), ofRpc)
          .map(line -> List.of(line.split("\\s+")))
          .flatMap(words -> promised(words.getFirst(), words.subList(1, words.size())))
          .collect(Collectors.toCollection(TreeSet::new));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * @param rule "only" or "except" with names of members, or nothing
   */
  private static Stream<String> promised(String type, List<String> rule) {
    boolean isNamed = !rule.isEmpty() && rule.getFirst().equals("only");
    return of(List.of(type)).stream()
        .filter(line ->
            rule.isEmpty()
                || !line.contains("(")
                || rule.contains(line.replaceFirst("\\(.*", "").replaceFirst(".*\\.", ""))
                    == isNamed);
  }

  /** The lines of some types; a type that is gone has none. */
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

  /** The types that lines declare. */
  static Set<String> typesIn(Collection<String> lines) {
    return lines.stream()
        .filter(line -> line.matches(".* (class|interface|enum|record) \\S+"))
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Whether a line asks something of solutions: a method that they must implement, or a case that
   * their switches must have.
   */
  static boolean isDemand(String line) {
    return line.startsWith("public abstract ") && line.endsWith(")")
        || line.matches("public static final ([\\w.]+) \\1\\.\\w+")
        || line.matches("public static final record .*");
  }
}
