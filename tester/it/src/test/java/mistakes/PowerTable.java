package mistakes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.grader.marks.TestList;
import labkit.grader.marks.TestPower;
import labkit.runner.workers.WorkerSetup.Search;

/**
 * Measures how often each known mistake fails a script or its test, and writes the file from which
 * the grader's default plan takes its numbers of seeds.
 */
final class PowerTable {

  private static final Path FILE =
      Path.of("tester/grader/src/main/resources/labkit/grader/marks/power.txt");

  private static final List<String> HEAD =
      List.of(
          "# How often known mistakes fail a script, or else the test that is to find them: TEST FAILED of SEEDS MISTAKE.",
          "# Written by `make power`.");

  private static final int SEEDS = 20;
  private static final int FEW_SEEDS = 4;

  private PowerTable() {}

  public static void main(String[] arguments) throws Exception {
    Options.run(arguments, PowerTable::measure);
  }

  private static int measure(Options options) throws IOException {
    List<String> lines = new ArrayList<>(TestPower.all().stream().map(TestPower::toLine).toList());
    for (EditedSolution mistake : options.mistakes()) {
      if (mistake.finder().isFailure()) {
        String line = measure(mistake, options.counted.orElse(SEEDS)).toLine();
        System.out.println(line);
        lines.removeIf(other -> other.endsWith(" " + mistake));
        lines.add(line);
        // After each, as this takes long.
        Files.write(FILE, Stream.concat(HEAD.stream(), lines.stream().sorted()).toList());
      }
    }
    return 0;
  }

  /**
   * The script that always fails, since it is the cheapest; else the test that is known to fail.
   * Most mistakes fail each run of that, which a few seeds show.
   */
  private static TestPower measure(EditedSolution mistake, int seeds) throws IOException {
    int few = Math.min(FEW_SEEDS, seeds);
    Optional<String> script = scriptThatAlwaysFails(mistake, few);
    if (script.isPresent()) {
      return new TestPower(script.get(), few, few, mistake.title());
    }
    TestPower power = ofItsTest(mistake, few);
    return power.failed() < power.runs() ? ofItsTest(mistake, seeds) : power;
  }

  private static TestPower ofItsTest(EditedSolution mistake, int seeds) {
    Hunt hunt = Hunt.of(mistake, new Hunt.Plan(Optional.empty(), 1, seeds, seeds, Search.NONE));
    return new TestPower(mistake.finder().test(), hunt.failing().orElse(0), seeds, mistake.title());
  }

  /** Looks among the scripts of the labs in the package whose test finds the mistake. */
  private static Optional<String> scriptThatAlwaysFails(EditedSolution mistake, int seeds)
      throws IOException {
    Path classes = mistake.compile();
    String itsPackage = mistake.finder().lab().testPackage();
    List<String> testClasses =
        Lab.all().stream()
            .filter(lab -> lab.testPackage().equals(itsPackage) && !lab.isTorture())
            .map(Lab::testClass)
            .distinct()
            .toList();
    for (String testClass : testClasses) {
      try (TestProcess process = new TestProcess(Optional.of(classes), testClass)) {
        Optional<String> found =
            process.tests().stream()
                .filter(TestList::isScript)
                .filter(test ->
                    IntStream.rangeClosed(1, seeds)
                        .allMatch(seed -> process.run(test, seed).isFailure()))
                .findFirst();
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }
}
