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
import labkit.files.SourceText;

/**
 * Finds the packages that a solution's packages depend on, for both local builds and the grader. It
 * searches the source text, so the code need not compile, and mentions in comments count too.
 */
public final class UsedPackages {

  private static final String IDENTIFIER_CHAR = "\\p{javaJavaIdentifierPart}";

  /** An identifier (group 1) and a dot. Group 2 is the next identifier, which is not consumed. */
  private static final Pattern NAME_AND_DOT =
      Pattern.compile("(?<!" + IDENTIFIER_CHAR + ")(" + IDENTIFIER_CHAR + "++)\\.(?=(\\w*))");

  private static final int MAX_PACKAGE_DEPTH = 8;

  private UsedPackages() {}

  /**
   * Returns these packages and all that they mention, directly or transitively.
   *
   * @param files each package's source files
   * @param maxCharacters no further package is read once this much has been read
   */
  public static <T> Set<String> reachableFrom(
      Collection<String> packages,
      Map<String, List<T>> files,
      Function<T, SourceText> reader,
      long maxCharacters) {
    Set<String> used = new HashSet<>(packages);
    Deque<String> unread = new ArrayDeque<>(packages);
    long charactersRead = 0;
    while (!unread.isEmpty()
        && !used.containsAll(files.keySet())
        && charactersRead <= maxCharacters) {
      for (T file : files.getOrDefault(unread.pop(), List.of())) {
        String text = reader.apply(file).text();
        charactersRead += text.length();
        mentioned(text, files.keySet()).stream().filter(used::add).forEach(unread::push);
      }
    }
    return used;
  }

  /**
   * The packages that the text may refer to. {@code x.y.C} counts for x, y and x.y, except that it
   * does not count for x if x.y is one of the kit's packages, such as kvraft.rpc.
   */
  private static Set<String> mentioned(String text, Set<String> packages) {
    Set<String> mentioned = new HashSet<>();
    Deque<String> qualifiers = new ArrayDeque<>(); // the current dotted name, last part first
    Matcher word = NAME_AND_DOT.matcher(text);
    for (int end = -1; word.find(); end = word.end()) {
      if (word.start() != end) {
        qualifiers.clear();
      } else if (qualifiers.size() == MAX_PACKAGE_DEPTH) {
        qualifiers.removeLast();
      }
      qualifiers.push(word.group(1));
      String name = "";
      for (String part : qualifiers) {
        name = name.isEmpty() ? part : part + "." + name;
        if (packages.contains(name) && !isKitSubpackage(name, word.group(2))) {
          mentioned.add(name);
        }
      }
    }
    return mentioned;
  }

  private static boolean isKitSubpackage(String name, String subpackage) {
    return !subpackage.isEmpty()
        && name.chars().allMatch(c -> c < 0x80) // Path.of rejects others in some locales
        && KitFiles.isKitFile(Path.of(name.replace('.', '/'), subpackage, "package-info.java"));
  }
}
