package labkit.usercode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells apart the classes in a build's folder, which holds the solution, its precompiled packages
 * and the tests. Each list is a resource with one internal class name per line.
 */
public enum ClassList {
  /** The classes compiled from the solution's own sources. */
  SOLUTION("solution-classes.txt"),
  PRECOMPILED("precompiled-classes.txt");

  private static final String SUFFIX = ".class";

  private final String resource;

  ClassList(String resource) {
    this.resource = resource;
  }

  /** The internal names of the classes that a folder holds now. */
  public static List<String> namesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .map(file -> folder.relativize(file).toString())
          .filter(name -> name.endsWith(SUFFIX))
          .map(name -> name.substring(0, name.length() - SUFFIX.length()))
          .sorted()
          .toList();
    }
  }

  public void write(Path folder, Collection<String> names) throws IOException {
    Files.write(folder.resolve(resource), names);
  }

  public boolean contains(StackTraceElement frame) {
    return read().contains(frame.getClassName().replace('.', '/'));
  }

  /** Empty if the kit did not build the classes, as in an IDE. */
  public List<String> read() {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(resource)) {
      return in == null
          ? List.of()
          : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
