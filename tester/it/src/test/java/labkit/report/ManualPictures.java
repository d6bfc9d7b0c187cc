package labkit.report;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import labkit.FileTree;
import labkit.runner.TypedCommand;
import mistakes.WrongSolution;

/** Regenerates the manual's pictures. Most show a failed run of a mutant. */
final class ManualPictures {

  private static final Path MANUAL = Path.of("docs", "pictures");
  private static final Path PAGES = Path.of("target", "pictures");
  private static final String PLAY = "play";
  private static final String CLASS_REPORT = "class-report";
  private static final int WIDTH = 1366;
  private static final int HEIGHT = 768;

  /**
   * A picture of a failed run.
   *
   * @param mutant its name in the catalog
   * @param run the arguments for make
   * @param view {@code cluster} or {@code timeline}
   */
  private record Picture(String name, String mutant, String run, String view) {}

  private static final String REQUESTS_IN_FLIGHT =
      "document.querySelectorAll('.flight:not(.reply, .doomed, .lost)').length";

  private static final String CLUSTER = "cluster";
  private static final String TIMELINE = "timeline";

  private static final List<Picture> OF_RUNS =
      List.of(
          new Picture("deadlock", "rpc-under-lock", test("TestReElection3A", "raft1"), TIMELINE),
          new Picture("stale-vote", "vote-for-shorter-log", test("TestBackup3B", "raft1"), CLUSTER),
          new Picture(
              "snapshot-forgotten",
              "snapshot-forgotten",
              test("TestSnapshotRecover4C", "kvraft1"),
              TIMELINE),
          new Picture(
              "split-votes", "same-timeouts", test("TestInitialElection3A", "raft1"), TIMELINE),
          new Picture("stale-read", "local-get", test("TestOnePartition4B", "kvraft1"), CLUSTER));

  private ManualPictures() {}

  private static String test(String name, String lab) {
    return "SIM=1 SEED=1 RUN='-run %s' %s".formatted(name, lab);
  }

  /** Makes those with these names; without names all. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Predicate<String> isAsked = name -> arguments.length == 0 || List.of(arguments).contains(name);
    try (Chromium browser = Chromium.start().orElseThrow(() -> new IOException(Chromium.MISSING))) {
      for (Picture picture : OF_RUNS) {
        if (isAsked.test(picture.name)) {
          browser.open(URI.create(page(picture).toUri() + "#view=" + picture.view), WIDTH, HEIGHT);
          save(browser, picture.name);
        }
      }
      if (isAsked.test(CLASS_REPORT)) {
        browser.open(classReport(), WIDTH, HEIGHT);
        save(browser, CLASS_REPORT);
      }
      if (isAsked.test(PLAY)) {
        play(browser);
      }
    }
    System.exit(0); // not for the threads of the browser
  }

  /** Figure 8, at the moment when S4 is about to overwrite an entry that a majority has. */
  private static void play(Chromium browser) throws IOException {
    try (PlayCommand play = PlayCommand.start("SCRIPT=figure-8", "raft1")) {
      browser.open(play.address(), WIDTH, HEIGHT);
      browser.await("shown.version > 0");
      browser.evaluate("page.goToStep(page.steps.findIndex(({ text }) => text.endsWith('last')))");
      for (int i = 0; i < 10 && browser.number(REQUESTS_IN_FLIGHT) < 3; i++) {
        browser.press("m");
      }
      save(browser, PLAY);
    }
  }

  /** Grades a small class that consists of the reference solution and some mutants. */
  private static Path classReport() throws IOException, InterruptedException {
    Path folder = PAGES.resolve(CLASS_REPORT);
    FileTree.delete(folder);
    WrongSolution.writeReference(folder.resolve("class/student-1"));
    int student = 2;
    for (String mutant :
        List.of("vote-for-shorter-log", "vote-for-shorter-log", "vote-for-life", "local-get")) {
      WrongSolution.write(mutant, folder.resolve("class/student-" + student++));
    }
    Files.writeString(
        folder.resolve("plan.json"),
        """
        {"name": "labs-3-and-4", "isolation": "none", "audit": "none", "seeds": 3, "parts": [
          {"name": "3A", "tests": [{"name": "TestReElection3A", "points": 5}]},
          {"name": "3B", "tests": [{"name": "TestBackup3B", "points": 5}]},
          {"name": "4B", "tests": [{"name": "TestOnePartition4B", "points": 5}]}]}
        """);
    TypedCommand.Printed printed =
        TypedCommand.run(
            "build/grade run --submissions %1$s/class --plan %1$s/plan.json --out %1$s/marks"
                .formatted(folder));
    if (printed.status() != 0) {
      throw new IOException("grading failed: " + printed.text());
    }
    return folder.resolve("marks/report.html");
  }

  private static Path solution(String mistake) throws IOException {
    Path sources = Path.of("target", "mistakes", mistake, "src");
    WrongSolution.write(mistake, sources);
    return sources;
  }

  private static Path page(Picture picture) throws IOException, InterruptedException {
    Path page = Files.createDirectories(PAGES).resolve(picture.name + ".html");
    Files.deleteIfExists(page);
    TypedCommand.Printed printed =
        TypedCommand.run(
            "make SOLUTION=%s VIS_FILE=%s %s"
                .formatted(solution(picture.mutant), page, picture.run));
    if (!Files.exists(page)) {
      throw new IOException("no page was written: " + printed.text());
    }
    return page;
  }

  private static void save(Chromium browser, String name) throws IOException {
    browser.evaluate("Promise.all(document.getAnimations().map(({ finished }) => finished))");
    browser.frame();
    Path file = MANUAL.resolve(name + ".png");
    Files.write(file, browser.png());
    System.out.println("wrote " + file);
    browser.problems().forEach(System.err::println);
  }
}
