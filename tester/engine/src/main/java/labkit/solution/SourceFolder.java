package labkit.solution;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import labkit.KitJar;
import labkit.Lab;
import org.apache.commons.io.function.Uncheck;

/**
 * Defines which files make up a solution, for the tests, {@code make grade}, the zip and watch
 * mode: the Java files below a source root, except hidden ones. The root may be a link, but a link
 * below it must stay inside.
 *
 * @param files the accepted files, as relative paths
 * @param rejections a message for each path that keeps the solution from being used
 */
public record SourceFolder(List<Path> files, List<String> rejections) {

  public static SourceFolder read(Path folder) {
    Reader reader = Uncheck.get(() -> new Reader(folder));
    Set<FileVisitOption> options = Set.of(FileVisitOption.FOLLOW_LINKS);
    Uncheck.run(() -> Files.walkFileTree(folder, options, Integer.MAX_VALUE, reader));
    return new SourceFolder(
        reader.files.stream().sorted(Comparator.comparing(Path::toString)).toList(),
        reader.rejections.stream().sorted().toList());
  }

  /** A file's path for messages, quoted unless {@link SourceNames#isSafePath} accepts it. */
  static String quoteIfUnsafe(Path folder, Path file) {
    String name = folder.resolve(file).toString();
    return SourceNames.isSafePath(file.toString()) ? name : SourceNames.quoted(name);
  }

  /** A file's path for messages, quoted if it contains control characters. */
  static String quoteIfUnprintable(Path file) {
    String name = file.toString();
    return name.chars().anyMatch(Character::isISOControl) ? SourceNames.quoted(name) : name;
  }

  private static final class Reader extends SimpleFileVisitor<Path> {

    private final List<Path> files = new ArrayList<>();
    private final List<String> rejections = new ArrayList<>();
    private final Path folder;
    private final Path realFolder;

    Reader(Path folder) throws IOException {
      this.folder = folder;
      realFolder = folder.toRealPath();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path visited, BasicFileAttributes attributes) {
      if (visited.equals(folder)) {
        return FileVisitResult.CONTINUE;
      }
      if (isHidden(visited)) {
        return FileVisitResult.SKIP_SUBTREE;
      }
      if (isBrokenOrOutsideLink(visited)) {
        reject(
            visited,
            "it is a symbolic link that points outside the folder; copy the files in instead");
        return FileVisitResult.SKIP_SUBTREE;
      }
      return FileVisitResult.CONTINUE;
    }

    /** Finder, iCloud and Dropbox name a copy like {@code Rsm 2.java} or {@code Rsm (1).java}. */
    private static String whyUnsafe(Path file) {
      String original = String.valueOf(file.getFileName()).replaceFirst("[ (-].*", ".java");
      return !file.endsWith(original) && Files.isRegularFile(file.resolveSibling(original))
          ? "it looks like a copy of %s; compare the two, then delete it or move it elsewhere"
              .formatted(original)
          : "names may contain only letters, digits, _ and $";
    }

    @Override
    public FileVisitResult visitFile(Path visited, BasicFileAttributes attributes) {
      if (isHidden(visited) || !isSourceOrLostPackage(visited, attributes)) {
        return FileVisitResult.CONTINUE;
      }
      Path file = folder.relativize(visited);
      if (!SourceNames.isSafePath(file.toString())) {
        reject(visited, whyUnsafe(visited));
      } else if (isBrokenOrOutsideLink(visited)) {
        reject(
            visited,
            "it is a symbolic link that is broken or points outside the folder; replace it with a copy");
      } else if (!attributes.isRegularFile()) {
        reject(visited, "it is not a regular file");
      } else if (file.endsWith("module-info.java")) {
        reject(visited, "a solution must not be a Java module; delete this file");
      } else {
        files.add(file);
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path visited, IOException failure) {
      if (!isHidden(visited)) {
        reject(visited, "it is unreadable, or is a broken or circular symbolic link");
      }
      return FileVisitResult.CONTINUE;
    }

    /** Ignoring a broken link to a package would silently test the precompiled one instead. */
    private boolean isSourceOrLostPackage(Path visited, BasicFileAttributes attributes) {
      return visited.toString().endsWith(".java")
          || (attributes.isSymbolicLink()
              && Lab.allPackages(KitJar.HOME).contains(folder.relativize(visited).toString()));
    }

    private boolean isBrokenOrOutsideLink(Path visited) {
      try {
        return Files.isSymbolicLink(visited) && !visited.toRealPath().startsWith(realFolder);
      } catch (IOException _) {
        return true;
      }
    }

    private static boolean isHidden(Path visited) {
      return visited.getFileName().toString().startsWith(".");
    }

    private void reject(Path visited, String reason) {
      rejections.add(
          quoteIfUnsafe(folder, folder.relativize(visited)) + " is not allowed: " + reason);
    }
  }
}
