package released;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.KitModule;
import labkit.files.FileTree;
import labkit.files.Sha256;
import labkit.script.ScriptFile;
import labkit.solution.SourceFingerprint;
import org.apache.commons.lang3.StringUtils;

/**
 * A version of the kit, and a fingerprint of the files that define its graded tests. Comments and
 * formatting do not count.
 *
 * @param fingerprints one line per folder: its hash, a space and its path
 */
record GradedFiles(String version, List<String> fingerprints) {

  /** The last release's version, followed by its fingerprints. */
  static final Path RELEASED = Release.ARCHIVES.resolveSibling("released-version.txt");

  private static final String LAB_TESTS = "src/test/java";

  /** Everything that can change a verdict or a grade. */
  private static final List<String> SOURCES =
      Stream.concat(
              // The latter has the network and the codec, and the packages that a course supplies.
              Stream.of(LAB_TESTS, "src/main/java"),
              Stream.of(KitModule.values())
                  .filter(module -> module.decides() != KitModule.Decides.NOTHING)
                  .map(module -> module.directory() + "/src/main/java"))
          .toList();

  /** The folders with data that decides a grade, and the names of those files. */
  private static final Map<String, String> DATA =
      new TreeMap<>(
          Map.of(
              "build", "allowed|kit-files|labs|.*\\.args",
              "tester/grading/src/main/resources", ".*\\.txt"));

  private static final Pattern PLAYED_SCRIPT = Pattern.compile("@PlaysScript\\(\"([^\"]+)\"");

  static GradedFiles of(Path root, String version) throws IOException {
    List<String> fingerprints = new ArrayList<>();
    for (String folder : SOURCES) {
      fingerprints.add(fingerprint(root, folder, GradedFiles::isJava));
    }
    for (Map.Entry<String, String> data : DATA.entrySet()) {
      fingerprints.add(
          fingerprint(
              root, data.getKey(), file -> file.getFileName().toString().matches(data.getValue())));
    }
    Set<String> played = playedScripts(root);
    fingerprints.add(
        fingerprint(
            root,
            "scripts",
            file ->
                played.contains(file.getFileName().toString()) || file.endsWith("choices.txt")));
    return new GradedFiles(version, fingerprints);
  }

  static GradedFiles read(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    return new GradedFiles(lines.getFirst(), lines.subList(1, lines.size()));
  }

  void write(Path file) throws IOException {
    Files.write(file, Stream.concat(Stream.of(version), fingerprints.stream()).toList());
  }

  /** The folders that differ from a release's, unless the version has been raised since. */
  List<String> unversionedChangesSince(GradedFiles release) {
    if (Version.parse(version).compareTo(Version.parse(release.version)) > 0) {
      return List.of();
    }
    return fingerprints.stream()
        .filter(line -> !release.fingerprints.contains(line))
        .map(line -> StringUtils.substringAfter(line, " "))
        .toList();
  }

  private static Set<String> playedScripts(Path root) throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path test : files(root.resolve(LAB_TESTS), GradedFiles::isJava)) {
      PLAYED_SCRIPT
          .matcher(Files.readString(test))
          .results()
          .forEach(found -> names.add(found.group(1) + ScriptFile.EXTENSION));
    }
    return names;
  }

  private static String fingerprint(Path root, String folder, Predicate<Path> isGraded)
      throws IOException {
    Sha256 hash = new Sha256();
    for (Path file : files(root.resolve(folder), isGraded)) {
      String text = Files.readString(file);
      String code = isJava(file) ? SourceFingerprint.of(text) : actions(text);
      hash.add(root.relativize(file) + "\0" + code + "\0");
    }
    return hash.hex() + " " + folder;
  }

  private static String actions(String script) {
    return script
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .collect(Collectors.joining("\n"));
  }

  private static List<Path> files(Path folder, Predicate<Path> filter) throws IOException {
    return Files.isDirectory(folder)
        ? FileTree.files(folder).stream().filter(filter).sorted().toList()
        : List.of();
  }

  private static boolean isJava(Path file) {
    return file.getFileName().toString().matches("\\w+\\.java");
  }
}
