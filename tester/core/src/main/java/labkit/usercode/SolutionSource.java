package labkit.usercode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.Resources;
import labkit.files.CacheFolder;
import labkit.files.SourceText;

/**
 * A copy of a solution's source files beside its classes, for a report to quote. The originals may
 * have been edited since they were compiled.
 */
public final class SolutionSource {

  private static final String FOLDER = "solution-source";

  /** Keeps javac from finding the copies on the class path. */
  private static final String SUFFIX = ".txt";

  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)\\s*;");
  private static final Pattern STATEMENT_END = Pattern.compile(".*([;{}:]|//.*|\\*/)");
  private static final int MAX_LENGTH = 120;

  private SolutionSource() {}

  public static void copy(Collection<Path> files, Path classFolder) throws IOException {
    for (Path file : files) {
      copy(file, Files.readAllBytes(file), classFolder);
    }
  }

  /** The copy goes by the file's package declaration, because its folder need not match that. */
  public static void copy(Path file, byte[] contents, Path classFolder) throws IOException {
    String text = SourceText.of(contents).text();
    Matcher declaration = PACKAGE.matcher(text);
    String name =
        nameOf(declaration.find() ? declaration.group(1) : "", file.getFileName().toString());
    Files.writeString(Files.createDirectories(classFolder.resolve(FOLDER)).resolve(name), text);
  }

  private static String nameOf(String javaPackage, String file) {
    return javaPackage + "." + file + SUFFIX;
  }

  /** The text of a class's source file in a folder of classes; empty if there is no copy. */
  public static Optional<String> copyIn(Path classFolder, String type, String file) {
    return copyOfFile(classFolder, packageOf(type), file);
  }

  public static Optional<String> copyOfFile(Path classFolder, String javaPackage, String file) {
    return CacheFolder.read(classFolder.resolve(FOLDER).resolve(nameOf(javaPackage, file)));
  }

  private static String packageOf(String type) {
    return type.substring(0, Math.max(0, type.lastIndexOf('.')));
  }

  /** The statement that starts at a frame's line, on one line; empty if there is no copy. */
  public static Optional<String> statementAt(StackTraceElement frame) {
    return fileOf(frame).flatMap(source -> statementAt(source, frame.getLineNumber()));
  }

  /** The text of a frame's source file; empty if there is no copy. */
  public static Optional<String> fileOf(StackTraceElement frame) {
    String name = nameOf(packageOf(frame.getClassName()), String.valueOf(frame.getFileName()));
    return Resources.text(FOLDER + "/" + name);
  }

  static Optional<String> statementAt(String source, int line) {
    List<String> lines = source.lines().skip(Math.max(0, line - 1)).map(String::strip).toList();
    StringBuilder text = new StringBuilder();
    for (String next : lines) {
      boolean isJoined = text.isEmpty() || next.startsWith(".") || text.toString().endsWith("(");
      text.append(isJoined ? "" : " ").append(next);
      if (STATEMENT_END.matcher(next).matches() || text.length() > MAX_LENGTH) {
        break;
      }
    }
    return Optional.of(text.toString()).filter(it -> !it.isBlank());
  }
}
