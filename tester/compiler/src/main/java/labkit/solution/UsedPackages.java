package labkit.solution;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.SourceText;

/**
 * Finds the packages of a solution that some of its packages use, for make and for the grader. It
 * searches the texts for names, so they need not compile, and comments count, too.
 */
public final class UsedPackages {

  private static final String LETTER = "\\p{javaJavaIdentifierPart}";
  private static final Pattern NAME_AND_DOT =
      Pattern.compile("(?<!" + LETTER + ")(" + LETTER + "++)\\.(?=(\\w*))");
  private static final int DEEPEST = 8;

  private UsedPackages() {}

  /**
   * These packages and, transitively, all that they mention. Their names have dots.
   *
   * @param files those of each package
   * @param mostCharacters it stops when it has read more
   */
  public static <T> Set<String> by(
      Collection<String> packages,
      Map<String, List<T>> files,
      Function<T, SourceText> reader,
      long mostCharacters) {
    Set<String> used = new HashSet<>(packages);
    Deque<String> unread = new ArrayDeque<>(packages);
    long read = 0;
    while (!unread.isEmpty() && read <= mostCharacters) {
      for (T file : files.getOrDefault(unread.pop(), List.of())) {
        String text = reader.apply(file).text();
        read += text.length();
        mentioned(text, files.keySet()).stream().filter(used::add).forEach(unread::push);
      }
    }
    return used;
  }

  /**
   * The packages that {@code a.b.C} in a text may refer to: a, b and a.b; but not a if a.b is a
   * package of the kit, such as kvraft.rpc.
   */
  private static Set<String> mentioned(String text, Set<String> packages) {
    Set<String> mentioned = new HashSet<>();
    Deque<String> before = new ArrayDeque<>();
    Matcher word = NAME_AND_DOT.matcher(text);
    for (int end = -1; word.find(); end = word.end()) {
      if (word.start() != end) {
        before.clear();
      } else if (before.size() == DEEPEST) {
        before.removeLast();
      }
      before.push(word.group(1));
      String name = "";
      for (String part : before) {
        name = name.isEmpty() ? part : part + "." + name;
        if (packages.contains(name) && !isOfKit(name, word.group(2))) {
          mentioned.add(name);
        }
      }
    }
    return mentioned;
  }

  private static boolean isOfKit(String name, String below) {
    return !below.isEmpty()
        && name.chars().allMatch(c -> c < 0x80) // in some locales it is not even a path
        && KitFiles.has(Path.of(name.replace('.', '/'), below, "package-info.java"));
  }
}
