package labkit.grader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import labkit.files.FileTree;

/**
 * Keeps secrets out of git. This does not depend on whether a repository exists, because someone
 * may create one later.
 */
public final class GitIgnore {

  public static final String NAME = ".gitignore";

  private static final String EVERYTHING = "*";

  private GitIgnore() {}

  /** Lists a file or folder in the .gitignore beside it. */
  public static void add(Path secret) throws IOException {
    Path path = secret.toAbsolutePath().normalize();
    String literal =
        path.getFileName()
            .toString()
            .replaceAll("[\\\\*?\\[ ]", "\\\\$0")
            .replaceAll("[\\r\\n]", "?");
    append(path.resolveSibling(NAME), "/" + literal);
  }

  /** Makes git ignore all that a folder holds, wherever the folder is moved. */
  public static void addContents(Path folder) throws IOException {
    append(folder.resolve(NAME), EVERYTHING);
  }

  private static void append(Path file, String pattern) throws IOException {
    String text = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    // A later exception may cancel an earlier pattern.
    boolean isIgnored =
        text.lines().toList().reversed().stream()
            .takeWhile(line -> !line.startsWith("!"))
            .anyMatch(line -> line.equals(pattern) || line.equals(EVERYTHING));
    if (!isIgnored) {
      String separator = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
      Files.writeString(
          FileTree.withParents(file),
          separator + pattern + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }
}
