package labkit.solution;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds out which Java files use which others, by the class names in their code. */
public final class SourceUses {

  private SourceUses() {}

  /** The candidate files that no root uses, even indirectly. The strings are source text. */
  public static SortedSet<Path> unused(Collection<String> roots, Map<Path, String> candidates) {
    SortedSet<Path> unused = new TreeSet<>(candidates.keySet());
    Deque<String> unscanned = new ArrayDeque<>(roots);
    while (!unscanned.isEmpty() && !unused.isEmpty()) {
      Set<String> names = namesIn(unscanned.pop());
      candidates.forEach((file, text) -> {
        if (names.contains(file.getFileName().toString().replace(".java", ""))
            && unused.remove(file)) {
          unscanned.push(text);
        }
      });
    }
    return unused;
  }

  /** The identifiers in a source's code. */
  public static Set<String> namesIn(String source) {
    return SourceFingerprint.tokens(source)
        .filter(token -> Character.isJavaIdentifierPart(token.charAt(0)))
        .collect(Collectors.toSet());
  }
}
