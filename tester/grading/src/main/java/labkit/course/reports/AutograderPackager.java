package labkit.course.reports;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.ProjectLayout;
import labkit.Resources;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import labkit.grader.Assignments;
import labkit.grader.GitIgnore;
import labkit.grader.grades.GraderFiles;
import labkit.packaging.Archive;
import labkit.packaging.ThirdPartyNotices;
import org.apache.commons.lang3.StringUtils;

/**
 * Packages the grader for a hosting service (Gradescope or PrairieLearn). The folder holds the
 * service's scripts, the grading plan, the key that generates the secret seeds, and the compiled
 * kit, so the service needs only a JDK.
 */
public final class AutograderPackager {

  /**
   * What the grader reads at run time: the list of labs, JVM flags, tests, reference solution,
   * skeleton and Java version.
   */
  private static final List<String> RUNTIME_FILES = List.of("build", "src", "pom.xml", "LICENSE");

  private static final String KIT_FOLDER = "kit";
  private static final String PLAN_FILE = "plan.json";
  private static final String KEY_FILE = "plan.json.key";

  private static final String RAFT_FILE = Assignments.raftBeside(Path.of(PLAN_FILE)).toString();

  private static final String QUESTION_FILE = "question.html";

  /** Other solutions and earlier releases, which a host does not need. */
  private static final Path FIXTURES = Path.of("src", "test", "fixtures");

  private static final List<String> BOOKKEEPING =
      List.of(GeneratedFolder.CHECKSUMS, GraderFiles.BACKUP_FOLDER, GitIgnore.NAME);

  private AutograderPackager() {}

  public enum Host {
    /** The scripts are at the root of the uploaded zip. */
    GRADESCOPE(2400, 768, "", "setup.sh", "run_autograder"),

    /** See {@link PrairieLearnQuestion}. */
    PRAIRIELEARN(600, 2048, PrairieLearnQuestion.PRIVATE_FOLDER, "grade.sh");

    /** The longest timeout that the host allows. */
    public final int maxSeconds;

    public final int defaultMemoryMb;
    private final String graderFolder;
    private final List<String> scripts;

    Host(int maxSeconds, int defaultMemoryMb, String graderFolder, String... scripts) {
      this.maxSeconds = maxSeconds;
      this.defaultMemoryMb = defaultMemoryMb;
      this.graderFolder = graderFolder;
      this.scripts = List.of(scripts);
    }

    /** The name on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * What the host needs to know about the assignment.
   *
   * @param packages the packages that students submit
   * @param handInTargets the make targets that pack them
   * @param compiledTests the kit's caches of them, since PrairieLearn has no setup step to fill
   *     them
   */
  public record Assignment(
      String planName,
      Set<String> packages,
      List<String> handInTargets,
      int timeLimitSeconds,
      Visibility visibility,
      List<Path> compiledTests) {

    private String fillIn(String template) {
      String names =
          packages.stream().map("<code>%s</code>"::formatted).collect(Collectors.joining(", "));
      return template
          .replace("@packages", names)
          .replace(
              "@commands",
              handInTargets.stream()
                  .map("<code>make %s</code>"::formatted)
                  .collect(Collectors.joining(" and ")))
          .replace("@time-limit", Integer.toString(timeLimitSeconds))
          .replace("@visibility", visibility.toString());
    }
  }

  /**
   * Writes the folder to upload.
   *
   * @param libraries the jars that the kit depends on
   * @param to a missing or empty folder, or an earlier PrairieLearn export. That export's question
   *     is kept, because a new UUID would orphan its existing submissions.
   */
  public static void write(
      Host host, List<Path> libraries, Assignment assignment, Path planFile, Path keyFile, Path to)
      throws IOException {
    PrairieLearnQuestion question = new PrairieLearnQuestion(to);
    boolean isReexport = host == Host.PRAIRIELEARN && Files.exists(question.infoFile());
    Path grader = to.resolve(host.graderFolder);
    List<Path> replaced = new ArrayList<>();
    for (String name :
        Stream.concat(host.scripts.stream(), Stream.of(KIT_FOLDER, PLAN_FILE, KEY_FILE)).toList()) {
      Path path = grader.resolve(name);
      // The instructor may keep the original plan and key in the question's folder.
      if (Files.notExists(path)
          || !(Files.isSameFile(path, planFile) || Files.isSameFile(path, keyFile))) {
        replaced.add(path);
      }
    }
    Path raft = Assignments.raftBeside(planFile);
    Path raftCopy = grader.resolve(RAFT_FILE);
    if (replaced.contains(grader.resolve(PLAN_FILE))
        && (Files.exists(raft) || Files.exists(raftCopy))) {
      replaced.add(raftCopy);
    }
    GraderFiles files = new GraderFiles(to);
    if (isReexport) {
      requireReplaceable(to, replaced, files);
    } else {
      requireNoOtherFiles(to, BOOKKEEPING);
    }
    // A zip outlives a folder that was deleted to export again, and with it the checksums.
    if (!Archive.isOriginal(zipOf(to))) {
      files.requireUnedited(zipOf(to));
    }
    // From outside, so that a copy of the folder can be committed to a private course repository.
    GitIgnore.add(to);
    Files.createDirectories(grader);
    try {
      for (Path path : replaced) {
        FileTree.delete(path);
      }
      for (String script : host.scripts) {
        Path file = writeTemplate(host, assignment, grader.resolve(script));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
      }
      writeKit(libraries, assignment, grader.resolve(KIT_FOLDER));
      Files.copy(planFile, grader.resolve(PLAN_FILE), REPLACE_EXISTING);
      if (Files.exists(raft)) {
        Files.copy(raft, raftCopy, REPLACE_EXISTING);
      }
      Path keyCopy = Files.copy(keyFile, grader.resolve(KEY_FILE), REPLACE_EXISTING);
      Files.setPosixFilePermissions(keyCopy, PosixFilePermissions.fromString("rw-------"));
    } finally {
      for (Path path : replaced) {
        files.record(path);
      }
    }
    if (host == Host.PRAIRIELEARN) {
      if (Files.notExists(to.resolve(QUESTION_FILE))) {
        writeTemplate(host, assignment, to.resolve(QUESTION_FILE));
      }
      if (isReexport) {
        question.check(assignment);
      } else {
        question.create(assignment);
      }
    }
  }

  private static void requireReplaceable(Path question, List<Path> replaced, GraderFiles files)
      throws IOException {
    List<String> current =
        List.of(PrairieLearnQuestion.INFO_FILE, QUESTION_FILE, PrairieLearnQuestion.PRIVATE_FOLDER);
    requireNoOtherFiles(question, Stream.concat(current.stream(), BOOKKEEPING.stream()).toList());
    if (!files.hasChecksums() && replaced.stream().anyMatch(Files::isDirectory)) {
      for (Path path : replaced) {
        files.adopt(path);
      }
      files.adopt(zipOf(question));
      System.err.println(
          "note: in case you edited the earlier export, a copy is kept in "
              + question.resolve(GraderFiles.BACKUP_FOLDER));
    }
    for (Path path : replaced) {
      List<Path> edits = files.editsIn(path);
      if (!edits.isEmpty()) {
        throw GraderFiles.refusal(edits.getFirst());
      }
    }
  }

  private static Path writeTemplate(Host host, Assignment assignment, Path file)
      throws IOException {
    String template = Resources.text(AutograderPackager.class, host + "/" + file.getFileName());
    return Files.writeString(file, assignment.fillIn(template));
  }

  private static void writeKit(List<Path> libraries, Assignment assignment, Path to)
      throws IOException {
    for (Path cache : assignment.compiledTests()) {
      copy(cache, new ProjectLayout(to).graderTarget().resolve(cache.getFileName()));
    }
    for (String path : RUNTIME_FILES) {
      copy(Path.of(path), to.resolve(path));
    }
    for (Path library : libraries) {
      copy(library, to.resolve("lib").resolve(library.getFileName()));
    }
    for (String jar : ThirdPartyNotices.write(libraries, to)) {
      System.err.println(
          "note: the license of %s is unknown; add it to %s"
              .formatted(jar, to.resolve(ThirdPartyNotices.NAME)));
    }
    for (Path jar : List.of(KitJar.path(), KitJar.path().resolveSibling("hooks.jar"))) {
      copy(jar, to.resolve(jar));
    }
  }

  private static void requireNoOtherFiles(Path folder, List<String> allowed) throws IOException {
    for (Path entry : FileTree.entries(folder)) {
      if (!allowed.contains(entry.getFileName().toString())) {
        throw new IOException(
            "%s also holds %s; move that away, or export to a new folder".formatted(folder, entry));
      }
    }
  }

  /** Copies a file or a folder tree without following symbolic links. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file :
          files
              .filter(each -> !each.startsWith(FIXTURES))
              .filter(each -> !Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
              .toList()) {
        Path copy = to.resolve(from.relativize(file).toString());
        Files.copy(file, FileTree.withParents(copy), LinkOption.NOFOLLOW_LINKS);
      }
    }
  }

  /** Zips an exported folder. */
  public static void zip(Path folder, Path zip) throws IOException {
    GitIgnore.add(zip);
    Map<String, byte[]> files = Archive.entriesOf(folder, folder);
    files.keySet().removeIf(name -> BOOKKEEPING.contains(StringUtils.substringBefore(name, '/')));
    Files.write(zip, Archive.compress(files));
  }

  public static Path zipOf(Path folder) {
    return folder.resolveSibling(folder.getFileName() + ".zip");
  }
}
