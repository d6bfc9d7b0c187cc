package labkit.grader.submissions;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import labkit.solution.SourceFingerprint;

/** The types that a Java file declares and mentions. The file need not compile. */
public final class SourceOutline {

  private static final Set<String> TYPE_KEYWORDS = Set.of("class", "interface", "enum", "record");

  private final Set<String> topLevelTypes = new TreeSet<>();
  private final Set<String> publicTypes = new TreeSet<>();

  /** Unqualified names, except those of types that the file itself declares or imports. */
  private final Set<String> simpleNames = new HashSet<>();

  /** Each name after a dot, with the name before it: {@code raft.Log}, or {@code raft.*}. */
  private final Set<String> qualifiedNames = new HashSet<>();

  SourceOutline(String text) {
    List<String> tokens = SourceFingerprint.tokens(text).toList();
    Set<String> resolved = new HashSet<>();
    int depth = 0;
    boolean isPublic = false;
    for (int i = 0; i < tokens.size(); i++) {
      String token = tokens.get(i);
      String previous = i > 0 ? tokens.get(i - 1) : "";
      if (token.equals("{")) {
        depth++;
      } else if (token.equals("}")) {
        depth--;
      } else if (token.equals("public")) {
        isPublic |= depth == 0;
      } else if (previous.equals(".") && i > 1) {
        qualifiedNames.add(tokens.get(i - 2) + "." + token);
        if (topLevelTypes.isEmpty()) {
          resolved.add(token); // part of an import
        }
      } else if (TYPE_KEYWORDS.contains(previous) && SourceVersion.isIdentifier(token)) {
        resolved.add(token);
        if (depth == 0 && topLevelTypes.add(token) && isPublic) {
          publicTypes.add(token);
          isPublic = false;
        }
      } else {
        simpleNames.add(token);
      }
    }
    simpleNames.removeAll(resolved);
  }

  /** The folder of the declared package, such as {@code raft/log}. Reads only the file's start. */
  public static Optional<String> packageFolder(String text) {
    Iterator<String> tokens =
        SourceFingerprint.tokens(text)
            .takeWhile(token -> !token.equals(";"))
            .dropWhile(token -> !token.equals("package"))
            .skip(1)
            .iterator();
    StringBuilder folder = new StringBuilder();
    while (tokens.hasNext()) {
      String part = tokens.next();
      if (!SourceVersion.isIdentifier(part)) {
        break;
      }
      folder.append(part);
      if (!tokens.hasNext() || !tokens.next().equals(".")) {
        return Optional.of(folder.toString());
      }
      folder.append('/');
    }
    return Optional.empty();
  }

  Set<String> topLevelTypes() {
    return topLevelTypes;
  }

  Optional<String> publicType() {
    return publicTypes.stream().findFirst();
  }

  /** The declared type that a name such as {@code Clerk (1)} or {@code Copy of Clerk} refers to. */
  Optional<String> typeNamedIn(String fileStem) {
    return (publicTypes.isEmpty() ? topLevelTypes : publicTypes)
        .stream()
            .filter(fileStem::contains)
            .filter(
                type -> fileStem.matches("(?:.*\\P{L})?" + Pattern.quote(type) + "(?:\\P{L}.*)?"))
            .max(Comparator.comparingInt(String::length));
  }

  /** Whether this file, which is in {@code ownFolder}, refers to a type in {@code folder}. */
  boolean uses(String type, String folder, String ownFolder) {
    String qualifier = FileNames.lastPart(folder) + ".";
    boolean isInScope = folder.equals(ownFolder) || qualifiedNames.contains(qualifier + "*");
    return qualifiedNames.contains(qualifier + type) || (isInScope && simpleNames.contains(type));
  }
}
