package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import labkit.grader.GradeCommand.Said;
import labkit.grader.marks.SubmissionResult;
import mistakes.WrongSolution;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Steps for tests that grade a small class in a temporary folder. */
abstract class GradingSteps {

  static final String PLAN =
      """
      {"name": "small", "seeds": 3, "isolation": "none", "audit": "none", "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]},
        {"name": "4A", "needs": ["3A"], "tests": [{"name": "TestBasic4A", "points": 6}]}]}
      """;

  @TempDir Path folder;

  Path submissions;

  /** The folder of the results, unless a test names another one. */
  Path out;

  @BeforeEach
  void createFolders() throws IOException {
    writePlan(PLAN);
    submissions = Files.createDirectories(folder.resolve("class"));
    out = folder.resolve("out");
  }

  /** Replaces the plan, and returns its file. */
  String writePlan(String text) throws IOException {
    return Files.writeString(folder.resolve("plan.json"), text).toString();
  }

  /** Hands in the reference solution, and returns its folder. */
  Path handIn(String id) throws IOException {
    WrongSolution.writeReference(submissions.resolve(id));
    return submissions.resolve(id);
  }

  /** Replaces a text that the file must have. */
  static void edit(Path file, String text, String instead) throws IOException {
    assertThat(file).content().contains(text);
    Files.writeString(file, Files.readString(file).replace(text, instead));
  }

  Said run(String... more) throws Exception {
    return run(out, more);
  }

  Said run(Path itsOut, String... more) throws Exception {
    return grade(ArrayUtils.addAll(arguments(itsOut, 3), more));
  }

  String[] arguments(Path itsOut, int publicSeeds) {
    return new String[] {
      "run",
      "--submissions=" + submissions,
      "--plan=" + folder.resolve("plan.json"),
      "--out=" + itsOut,
      "--public-seeds=" + publicSeeds
    };
  }

  Said merge() throws Exception {
    return grade("merge", out.toString());
  }

  Said grade(String... arguments) throws Exception {
    return GradeCommand.run(folder, arguments);
  }

  SubmissionResult result(String id) throws IOException {
    return SubmissionResult.read(out.resolve(id));
  }

  static String withoutCost(Path itsOut, String id) throws IOException {
    return Files.readString(itsOut.resolve(id).resolve("result.json"))
        .replaceFirst("(?s)\"cost\": \\{.*?}", "");
  }

  /** The journals, the oldest first. */
  List<Path> journals() throws IOException {
    try (Stream<Path> files = Files.walk(out)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("runs-"))
          .sorted(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .toList();
    }
  }

  /** The lines of all journals, each behind the name of its file. */
  List<String> runs() throws IOException {
    List<String> runs = new ArrayList<>();
    for (Path file : journals()) {
      Files.readAllLines(file).forEach(line -> runs.add(file + " " + line));
    }
    return runs.stream().sorted().toList();
  }
}
