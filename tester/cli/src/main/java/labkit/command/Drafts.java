package labkit.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.files.AtomicFile;
import labkit.files.FileTree;
import labkit.script.ScriptFile;

/**
 * Scripts that the user has edited in the {@link Playground} but perhaps not saved. They are kept
 * in files because the browser's storage belongs to a port, and the playground gets a new port each
 * time it starts.
 */
record Drafts(Path folder) {

  /** Larger than a runnable script may be, so that an oversized draft can be shortened later. */
  static final int MAX_BYTES = 2_000_000;

  private static final int MAX_LISTED = 20;
  private static final Pattern ID = Pattern.compile("[a-z0-9-]{1,40}");

  /** One draft. The browser picks the id, and never shares it between tabs. */
  record Draft(String id, String text) {}

  static boolean isId(String id) {
    return ID.matcher(id).matches();
  }

  /** Creates or replaces a draft, whose id must satisfy {@link #isId}. */
  void store(Draft draft) throws IOException {
    Path file = folder.resolve(draft.id() + ScriptFile.EXTENSION);
    AtomicFile.write(FileTree.withParents(file), draft.text());
  }

  /** The most recent drafts that can be read, newest first. */
  List<Draft> recent() {
    try (Stream<Path> files = Files.list(folder)) {
      // The times are read once: they must not change while they are being sorted.
      Map<Path, Long> times =
          files.collect(Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
      return times.entrySet().stream()
          .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
          .flatMap(entry -> read(entry.getKey()))
          .limit(MAX_LISTED)
          .toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of(); // usually because no draft has created the folder yet
    }
  }

  private static Stream<Draft> read(Path file) {
    String name = String.valueOf(file.getFileName());
    if (!name.endsWith(ScriptFile.EXTENSION) || !Files.isRegularFile(file)) {
      return Stream.empty();
    }
    try {
      String id = name.substring(0, name.length() - ScriptFile.EXTENSION.length());
      return Stream.of(new Draft(id, Files.readString(file)));
    } catch (IOException _) {
      return Stream.empty();
    }
  }
}
