package labkit.viewer;

import com.google.gson.Gson;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.grader.grades.Samples;
import labkit.runner.ShellCommand;
import mutants.SolutionSources;

/** Regenerates the manual's pictures. Most show a failed run of a mutant. */
final class ManualPictures {

  private static final Path PICTURES = Path.of("docs", "pictures");
  private static final Path PAGES = Path.of("target", "pictures");
  private static final String DEMO = "stale-read";
  private static final String PLAY = "play";
  private static final String CLASS_REPORT = "class-report";
  private static final int WIDTH = 1366;
  private static final int HEIGHT = 768;

  /**
   * A picture of a failed run.
   *
   * @param mutant its name in the catalog
   * @param makeArguments select the test and the seed
   * @param view {@code cluster} or {@code timeline}
   */
  private record Picture(String name, String mutant, String makeArguments, String view) {}

  private static final String REQUESTS_IN_FLIGHT =
      "document.querySelectorAll('.flight:not(.reply, .doomed, .lost)').length";

  private static final String CLUSTER = "cluster";
  private static final String TIMELINE = "timeline";

  private static final List<Picture> FAILED_RUNS =
      List.of(
          new Picture(
              "deadlock", "rpc-under-lock", makeArguments("TestReElection3A", "raft1"), TIMELINE),
          new Picture(
              "stale-vote",
              "vote-for-shorter-log",
              makeArguments("TestBackup3B", "raft1"),
              CLUSTER),
          new Picture(
              "snapshot-forgotten",
              "snapshot-forgotten",
              makeArguments("TestSnapshotRecover4C", "kvraft1"),
              TIMELINE),
          new Picture(
              "split-votes",
              "same-timeouts",
              makeArguments("TestInitialElection3A", "raft1"),
              TIMELINE),
          new Picture(
              "code-view",
              "state-created-after-restore",
              makeArguments("TestSnapshotRecover4C", "kvraft1"),
              "code"),
          new Picture(
              "story", "retry-not-maybe", makeArguments("DuplicatePut4B", "kvraft1"), CLUSTER));

  private ManualPictures() {}

  private static String makeArguments(String name, String lab) {
    return "SIM=1 SEED=1 RUN='-run %s' %s".formatted(name, lab);
  }

  /** Regenerates the named pictures, or all of them if there are no arguments. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Predicate<String> isRequested =
        name -> arguments.length == 0 || List.of(arguments).contains(name);
    try (Chromium browser = Chromium.start().orElseThrow(() -> new IOException(Chromium.MISSING))) {
      for (Picture picture : FAILED_RUNS) {
        if (isRequested.test(picture.name)) {
          browser.open(
              URI.create(writeTimeline(picture).toUri() + "#view=" + picture.view), WIDTH, HEIGHT);
          if (picture.view.equals("code")) {
            followMissingKey(browser);
          }
          save(browser, picture.name);
        }
      }
      if (isRequested.test(DEMO)) {
        browser.open(writeTimeline(DEMO, "demo"), WIDTH, HEIGHT);
        save(browser, DEMO);
      }
      if (isRequested.test(CLASS_REPORT)) {
        browser.open(classReport(), WIDTH, HEIGHT);
        save(browser, CLASS_REPORT);
      }
      if (isRequested.test(PLAY)) {
        capturePlayground(browser);
      }
    }
    System.exit(0); // don't wait for the browser's threads
  }

  /** The debugging guide's clicks. */
  private static void followMissingKey(Chromium browser) {
    for (String link :
        List.of(
            "#code-path li:nth-last-child(2) button",
            "[data-name=values] .name",
            "#code-changes button")) {
      browser.evaluate(
          "document.querySelector('%s').scrollIntoView({ block: 'nearest' })".formatted(link));
      browser.clickOn(link);
      browser.frame();
    }
    browser.evaluate("document.querySelector('.current + * + *').scrollIntoView({ block: 'end' })");
    // Other entries, and the values, would show how the solution stores its data.
    browser.evaluate(
        """
        const changes = document.getElementById('code-changes');
        document.getElementById('code-evidence').replaceChildren(changes);
        changes.querySelectorAll('.remark, .remark ~ li').forEach((it) => it.remove());
        changes.querySelectorAll('b').forEach((it) => {
          it.textContent = it.textContent.replace(/[.].*/, ' ← {"k"=…}');
        });
        document.querySelector('[data-name=rsm]').remove();
        document.getElementById('code-state').remove();
        """);
  }

  /** Figure 8, at the moment when S4 is about to overwrite an entry that a majority has. */
  private static void capturePlayground(Chromium browser) throws IOException {
    try (PlayCommand play = PlayCommand.start("SCRIPT=figure-8", "raft1")) {
      browser.open(play.address(), WIDTH, HEIGHT);
      browser.await("play.shown.version > 0");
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
    SolutionSources.writeReference(folder.resolve("class/student-1"));
    int student = 2;
    for (String mutant :
        List.of("vote-for-shorter-log", "vote-for-shorter-log", "vote-for-life", "local-get")) {
      SolutionSources.writeMutant(mutant, folder.resolve("class/student-" + student++));
    }
    Files.writeString(
        folder.resolve("plan.json"),
        Samples.forTheseTests(
            """
            {"name": "labs-3-and-4", "isolation": "none", "audit": "none", "seeds": 3, "parts": [
              {"name": "3A", "tests": [{"name": "TestReElection3A", "points": 5}]},
              {"name": "3B", "tests": [{"name": "TestBackup3B", "points": 5}]},
              {"name": "4B", "tests": [{"name": "TestOnePartition4B", "points": 5}]}]}
            """));
    ShellCommand.Result printed =
        ShellCommand.run(
            "build/grade run --submissions %1$s/class --plan %1$s/plan.json --out %1$s/marks"
                .formatted(folder));
    if (printed.status() != 0) {
      throw new IOException("grading failed: " + printed.text());
    }
    return folder.resolve("marks/report.html");
  }

  private static Path writeMutant(String mutant) throws IOException {
    Path sources = Path.of("target", "mutants", mutant, "src");
    SolutionSources.writeMutant(mutant, sources);
    return sources;
  }

  private static Path writeTimeline(Picture picture) throws IOException, InterruptedException {
    return writeTimeline(
        picture.name,
        "SOLUTION=%s %s".formatted(writeMutant(picture.mutant), picture.makeArguments));
  }

  private static Path writeTimeline(String name, String makeArguments)
      throws IOException, InterruptedException {
    Path page = Files.createDirectories(PAGES).resolve(name + ".html");
    Files.deleteIfExists(page);
    ShellCommand.Result printed =
        ShellCommand.run("make VIS_FILE=%s %s".formatted(page, makeArguments));
    if (!Files.exists(page)) {
      throw new IOException("no page was written: " + printed.text());
    }
    return page;
  }

  /**
   * Students get the pictures, so every line of source but the starter code and the planted bug
   * becomes a bar.
   */
  static void hideSolution(Chromium browser) throws IOException {
    List<String> shown = new ArrayList<>();
    for (Path file : FileTree.files(ProjectLayout.CURRENT.skeletons())) {
      Files.readAllLines(file).forEach(line -> shown.add(line.strip()));
    }
    browser.evaluate(
        """
        for (const code of document.querySelectorAll('#code-source code, #code-evidence code')) {
          const isBug = code.closest('.current, [aria-current=true]');
          if (!isBug && !%s.includes(code.textContent.trim())) {
            code.textContent = code.textContent.replace(/\\S.*/, '\\u2591'.repeat(40));
          }
        }
        """
            .formatted(new Gson().toJson(shown)));
  }

  private static void save(Chromium browser, String name) throws IOException {
    hideSolution(browser);
    browser.evaluate("Promise.all(document.getAnimations().map(({ finished }) => finished))");
    browser.frame();
    Path file = PICTURES.resolve(name + ".png");
    Files.write(file, browser.png());
    System.out.println("wrote " + file);
    browser.problems().forEach(System.err::println);
  }
}
