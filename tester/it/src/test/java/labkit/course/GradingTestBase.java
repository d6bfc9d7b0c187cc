package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import labkit.course.GradeCommand.Output;
import labkit.files.FileTree;
import labkit.grader.GradingMachine;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.Samples;
import labkit.grader.grades.SubmissionResult;
import mutants.SolutionSources;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base class for tests that grade a small class in a temporary folder. */
abstract class GradingTestBase {

  static final String PLAN =
      Samples.forTheseTests(
          """
          {"name": "small", "seeds": 3, "isolation": "none", "audit": "none", "parts": [
            {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]},
            {"name": "4A", "needs": ["3A"], "tests": [{"name": "TestBasic4A", "points": 6}]}]}
          """);

  @TempDir Path folder;

  Path submissions;

  /** The default results folder. */
  Path out;

  /** The number of grader threads. Each starts JVMs of its own, so most tests use one. */
  int jobs = 1;

  GradingMachine machine = GradingMachine.LOCAL;

  @BeforeEach
  void createFolders() throws IOException {
    writePlan(PLAN);
    submissions = Files.createDirectories(folder.resolve("class"));
    out = folder.resolve("out");
  }

  /** Replaces the plan, and returns its file. Unless it names a version, it gets this kit's. */
  String writePlan(String text) throws IOException {
    String plan = text.contains("\"rules\"") ? text : Samples.forTheseTests(text);
    return Files.writeString(folder.resolve("plan.json"), plan).toString();
  }

  /** Makes the commands that follow start no process. */
  final ScriptedMachine useScriptedMachine() {
    ScriptedMachine scripted = new ScriptedMachine();
    machine = scripted;
    return scripted;
  }

  /** Submits files that are enough for a scripted machine, and returns their folder. */
  Path submitStubs(String id, String... packages) throws IOException {
    writeStubs(submissions.resolve(id), packages);
    return submissions.resolve(id);
  }

  /** The files name their folder, so that no two submissions have the same hash. */
  static void writeStubs(Path submission, String... packages) throws IOException {
    for (String name : packages) {
      String type = StringUtils.capitalize(name);
      Files.writeString(
          FileTree.withParents(submission.resolve(name).resolve(type + ".java")),
          "package %s; class %s {} // %s".formatted(name, type, submission.getFileName()));
    }
  }

  /** Submits only these packages of the reference, and returns the submission's folder. */
  Path submitPackages(String id, String... packages) throws IOException {
    SolutionSources.writePackages(submissions.resolve(id), packages);
    return submissions.resolve(id);
  }

  /** Replaces text in a file, and fails if the text is not there. */
  static void edit(Path file, String text, String replacement) throws IOException {
    assertThat(file).content().contains(text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  Output run(String... more) throws Exception {
    return run(out, more);
  }

  Output run(Path resultsFolder, String... more) throws Exception {
    return grade(ArrayUtils.addAll(arguments(resultsFolder, 3), more));
  }

  String[] arguments(Path resultsFolder, int publicSeeds) {
    return new String[] {
      "run",
      "--submissions=" + submissions,
      "--plan=" + folder.resolve("plan.json"),
      "--out=" + resultsFolder,
      "--public-seeds=" + publicSeeds,
      "--jobs=" + jobs
    };
  }

  Output merge() throws Exception {
    return grade("merge", out.toString());
  }

  Output grade(String... arguments) throws Exception {
    return GradeCommand.runInProcess(machine, arguments);
  }

  SubmissionResult result(String id) throws IOException {
    return SubmissionResult.read(out.resolve(id));
  }

  static String withoutCost(Path resultsFolder, String id) throws IOException {
    return Files.readString(resultsFolder.resolve(id).resolve("result.json"))
        .replaceFirst("(?s)\"cost\": \\{.*?}", "");
  }

  /** The journal files, oldest first. */
  List<Path> journals() throws IOException {
    try (Stream<Path> files = Files.walk(out)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("runs-"))
          .sorted(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .toList();
    }
  }

  /** Every journal line, prefixed with its file name. */
  List<String> journalLines() throws IOException {
    List<String> runs = new ArrayList<>();
    for (Path file : journals()) {
      Files.readAllLines(file).forEach(line -> runs.add(file + " " + line));
    }
    return runs.stream().sorted().toList();
  }
}
