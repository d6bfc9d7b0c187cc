package handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static labkit.ProjectLayout.CURRENT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.files.FileTree;
import labkit.runner.ChildProcess;
import mutants.SolutionSources;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.concurrent.ConcurrentUtils;
import org.apache.commons.lang3.concurrent.LazyInitializer;
import org.apache.commons.lang3.function.Failable;
import ownlab.KitCopy;

/** A handout in its own folder, in which tests run commands as a student would. */
public record HandoutCopy(Path folder) {

  /** The parent folder of all handouts that tests build. */
  private static final Path ROOT = Path.of("target", "handouts");

  private static final Path KIT_JAR = Path.of("lib", "kit.jar");

  private static final Map<String, LazyInitializer<HandoutCopy>> SHARED = new ConcurrentHashMap<>();

  // Values of PARTS.
  static final String DEFAULT_LABS = "3 4";
  static final String ALL_LABS = "1 2 3 4 5 6";

  /** A command's output, errors and exit status. */
  public record Output(List<String> out, String err, int status) {

    public Output {
      out = List.copyOf(out);
    }

    /** The output, followed by the errors. */
    public String text() {
      return String.join("\n", out) + "\n" + err;
    }

    /** The output's lines without their alignment. */
    public List<String> rows() {
      return out.stream().map(StringUtils::normalizeSpace).toList();
    }
  }

  /**
   * Builds a handout.
   *
   * @param name the name of its folder
   * @param variables the variables for {@code make handout}
   */
  static HandoutCopy build(String name, String... variables) {
    run(Path.of(""), "rm -rf '%s'".formatted(ROOT.resolve(name))); // a test may have changed it
    Output output = tryToBuild(name, variables);
    if (output.status() != 0) {
      throw new IllegalStateException("cannot build the handout: " + output);
    }
    return at(name);
  }

  /** The default handout, with Labs 3 and 4; see {@link #shared(String)}. */
  static HandoutCopy shared() {
    return shared(DEFAULT_LABS);
  }

  /**
   * The handout for these labs. All tests share it, so a test that changes anything must work on a
   * {@link #copy}.
   */
  static HandoutCopy shared(String parts) {
    return share("shared-" + parts.replace(" ", ""), name -> build(name, "PARTS='" + parts + "'"));
  }

  /** Creates the handout with this name, unless another test has. */
  private static HandoutCopy share(String name, Function<String, HandoutCopy> create) {
    LazyInitializer<HandoutCopy> handout =
        LazyInitializer.<HandoutCopy>builder().setInitializer(() -> create.apply(name)).get();
    return ConcurrentUtils.initializeUnchecked(SHARED.computeIfAbsent(name, _ -> handout));
  }

  /** The existing handout in the folder with this name. */
  static HandoutCopy at(String name) {
    return new HandoutCopy(ROOT.resolve(name).resolve("raft-labs"));
  }

  /** Copies this handout to a folder with another name. */
  HandoutCopy copy(String name) {
    Path destination = ROOT.resolve(name);
    shell(
        "rm -rf '%s' && mkdir -p '%s' && cp -R '%s' '%s'"
            .formatted(destination, destination, folder, at(name).folder));
    return at(name);
  }

  /**
   * Adds the JVM caches that a student has after the first run, which halve the cost of a command.
   * They are recorded once for all handouts, and need the jars' original modification times.
   */
  public HandoutCopy withJvmCaches() {
    HandoutCopy recorded = share("caches", name -> shared("4").copy(name).recordJvmCaches());
    Failable.run(
        () -> BorrowedCaches.adopt(folder.resolve(KIT_JAR), recorded.folder.resolve(KIT_JAR)));
    shell(
        """
        for jar in '%1$s'/lib/*.jar; do touch -c -r "$jar" '%2$s/lib/'"${jar##*/}"; done &&
        mkdir -p '%2$s/target' &&
        find '%1$s/target' -maxdepth 1 -type f ! -name kit.cksum -exec ln -f {} '%2$s/target' ';' &&
        cksum <'%2$s/lib/kit.jar' >'%2$s/target/kit.cksum'
        """
            .formatted(recorded.folder, folder));
    return this;
  }

  private HandoutCopy recordJvmCaches() {
    shell("sh '%s/lab' record-caches".formatted(folder));
    return this;
  }

  private static void shell(String command) {
    Output output = run(Path.of(""), command);
    if (output.status() != 0) {
      throw new IllegalStateException("%s failed: %s".formatted(command, output));
    }
  }

  /** Like {@link #build}, but returns make's output whether or not it succeeds. */
  static Output tryToBuild(String name, String... variables) {
    return run(
        Path.of(""),
        "make handout OUT='%s' %s".formatted(ROOT.resolve(name), String.join(" ", variables)));
  }

  /** Replaces the skeletons with the reference solution, for the labs in this handout. */
  public HandoutCopy withReference() throws IOException {
    for (Path file : SolutionSources.studentFiles()) {
      if (hasSkeletonIn(file.getName(0))) {
        Path copy = folder.resolve(CURRENT.mainSources()).resolve(file);
        Files.copy(CURRENT.mainSources().resolve(file), copy, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return this;
  }

  private boolean hasSkeletonIn(Path packageName) throws IOException {
    try (Stream<Path> skeletons = Files.list(CURRENT.skeletons().resolve(packageName))) {
      return skeletons
          .map(CURRENT.skeletons()::relativize)
          .allMatch(file -> Files.exists(folder.resolve(CURRENT.mainSources()).resolve(file)));
    }
  }

  /** Replaces the skeletons with a mutant from the catalog. */
  HandoutCopy withMutant(String title) throws IOException {
    SolutionSources.writeMutant(title, folder.resolve(CURRENT.mainSources()));
    return this;
  }

  /** Replaces the handout's plan with one that runs one seed of TestBasic4A, without an audit. */
  HandoutCopy withQuickPlan(int heapMb) throws IOException {
    Files.writeString(
        folder.resolve("build/plan.json"),
        """
        {"name": "quick", "seeds": 1, "isolation": "none", "audit": "none", "rules": "%s",
         "limits": {"patienceSeconds": 20, "heapMb": %d, "runsPerWorker": 50},
         "parts": [{"name": "4A", "tests": [{"name": "TestBasic4A", "points": 2}]}]}
        """
            .formatted(KitVersion.ofTests(), heapMb));
    return this;
  }

  /** Adds or replaces a file in src/main/java. */
  HandoutCopy withSource(String file, String text) throws IOException {
    Files.writeString(
        FileTree.withParents(folder.resolve(CURRENT.mainSources()).resolve(file)), text);
    return this;
  }

  /** Adds or replaces a file in src/test/java. */
  HandoutCopy withTest(String file, String text) throws IOException {
    Files.writeString(
        FileTree.withParents(folder.resolve(CURRENT.testSources()).resolve(file)), text);
    return this;
  }

  Path zip() {
    return folder.resolveSibling("raft-labs.zip");
  }

  /** The relative paths of all files, excluding build output. */
  List<Path> files() {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .map(folder::relativize)
          .filter(file -> !file.startsWith("target"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a shell command in the handout, and waits for it to exit. */
  public Output run(String command) {
    return run(folder, command);
  }

  /** Runs a shell command in any folder. */
  static Output run(Path folder, String command) {
    ProcessBuilder builder =
        ChildProcess.of(List.of("sh", "-c", command)).directory(folder.toAbsolutePath().toFile());
    if (Files.notExists(folder.resolve("target/lab.aot"))) {
      builder.environment().put("AOT", ""); // recording the caches would not pay off
    }
    builder.environment().merge("MAVEN_OPTS", KitCopy.BRIEF_JVM, (own, more) -> own + " " + more);
    try {
      Path err = Files.createTempFile("handout", ".err");
      Process process = builder.redirectError(err.toFile()).start();
      process.getOutputStream().close();
      List<String> out = process.inputReader(UTF_8).lines().toList();
      int status = process.waitFor();
      Output output = new Output(out, Files.readString(err), status);
      Files.delete(err);
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException("unexpected interrupt", e);
    }
  }
}
