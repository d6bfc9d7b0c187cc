package labkit.usercode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import labkit.Resources;
import labkit.files.FileTree;

/**
 * Tells apart the classes in a build's folder, which holds the solution, its precompiled packages
 * and the tests. Each list is a resource with one class name per line.
 */
public record ClassList(String resource) {

  /** The internal names of the classes compiled from the solution's own sources. */
  public static final ClassList SOLUTION = new ClassList("solution-classes.txt");

  public static final ClassList PRECOMPILED = new ClassList("precompiled-classes.txt");

  private static final String SUFFIX = ".class";

  /**
   * The binary names of a student's own tests. No grader lists any, so they never affect points.
   */
  public static ClassList ownTestsOf(String labTestClass) {
    return new ClassList(labTestClass + "-own-tests.txt");
  }

  /** The internal names of the classes that a folder holds now. */
  public static List<String> namesIn(Path folder) throws IOException {
    return FileTree.files(folder).stream()
        .map(file -> folder.relativize(file).toString())
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> name.substring(0, name.length() - SUFFIX.length()))
        .sorted()
        .toList();
  }

  public void write(Path folder, Collection<String> names) throws IOException {
    Files.write(folder.resolve(resource), names);
  }

  public List<String> readIn(Path folder) throws IOException {
    return Files.readAllLines(folder.resolve(resource));
  }

  public boolean contains(StackTraceElement frame) {
    return read().contains(frame.getClassName().replace('.', '/'));
  }

  /** Empty if the kit did not build the classes, as in an IDE. */
  public List<String> read() {
    return Resources.text(resource).orElse("").lines().toList();
  }
}
