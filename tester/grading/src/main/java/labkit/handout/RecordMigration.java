package labkit.handout;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.TextFile;
import labkit.UsageException;
import labkit.execution.TestFinder.Found;
import labkit.files.SourceText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import labkit.handout.Course.Assignment;
import labkit.handout.Course.PublishedPlan;
import labkit.handout.Course.Supply;
import labkit.handout.git.Git;
import labkit.handout.leaks.LeakGate;
import labkit.solution.KitFiles;
import labkit.solution.PrivateTests;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads a students' repository of format 1, whose record has only the labs, the files and the last
 * plan's path. The rest of a {@link CourseRecord} is recovered from what was published: the plans
 * from the history, the withheld tests from their absence, and the introduction from the README.
 */
record RecordMigration(Git git, ProjectLayout project, CoursePlans plans, HandoutRequest request) {

  private static final String PLAN = "build/plan.json";
  private static final String WITHHELD_COUNT = "build/withheld";
  private static final String OUR_TITLE = "# Raft labs in Java";
  private static final String OUR_FIRST_HEADING = "\n## What you build\n";

  /**
   * The record of format 1.
   *
   * @param parts the labs that the last handout was made for
   */
  record Manifest(
      @Nullable String plan, List<String> parts, List<String> packages, List<String> files) {

    Manifest {
      parts = List.copyOf(parts);
      packages = List.copyOf(packages);
      files = List.copyOf(files);
    }
  }

  /** The last commit that published an assignment. */
  private record Handout(String commit, Manifest manifest) {}

  CourseRecord read() throws IOException {
    Manifest last = manifestIn("HEAD").orElseThrow(() -> CourseRecord.damaged(recordFile()));
    if (git.text("rev-parse", "--is-shallow-repository").equals("true")) {
      throw new UsageException(
          "REPO: %s lacks its earlier commits; run git fetch --unshallow there"
              .formatted(git.folder()));
    }
    List<Assignment> assignments = new ArrayList<>();
    for (Handout handout : handouts()) {
      assignments.add(assignmentOf(handout));
    }
    Map<String, Supply> supplied = new TreeMap<>();
    for (String name : last.packages) {
      Path jar = new ProjectLayout(git.folder()).givenJar(name);
      if (last.files.contains("lib/" + name + ".jar") && Files.isRegularFile(jar)) {
        // It may be the course's own, so nothing replaces it unasked.
        supplied.put(name, new Supply(false, List.of(LeakGate.checksum(Files.readAllBytes(jar)))));
      }
    }
    Course course = new Course(assignments, Set.of(), withheld(last), supplied, intro());
    return new CourseRecord(null, course, last.packages, last.files);
  }

  private Path recordFile() {
    return git.folder().resolve(CourseRecord.PATH);
  }

  private Optional<Manifest> manifestIn(String commit) throws IOException {
    Optional<String> text = git.tryText("show", commit + ":" + CourseRecord.PATH);
    try {
      return text.map(it -> new Gson().fromJson(it, Manifest.class))
          .filter(manifest -> !manifest.parts.isEmpty());
    } catch (RuntimeException _) {
      return Optional.empty();
    }
  }

  /** Oldest first. */
  private List<Handout> handouts() throws IOException {
    List<Handout> handouts = new ArrayList<>();
    for (String commit :
        git.lines("rev-list", "--topo-order", "--reverse", "HEAD", "--", CourseRecord.PATH, PLAN)) {
      manifestIn(commit)
          .ifPresent(manifest -> {
            handouts.removeIf(earlier -> isReplaced(earlier.manifest, manifest));
            handouts.add(new Handout(commit, manifest));
          });
    }
    return handouts;
  }

  private static boolean isReplaced(Manifest earlier, Manifest later) {
    return earlier.parts.equals(later.parts)
        && (earlier.plan == null || earlier.plan.equals(later.plan));
  }

  // ---- Plans

  private Assignment assignmentOf(Handout handout) throws IOException {
    Manifest manifest = handout.manifest;
    Optional<String> text = git.tryText("show", handout.commit + ":" + PLAN);
    if (manifest.plan == null || text.isEmpty()) {
      return new Assignment(manifest.parts, manifest.parts, null);
    }
    Plan students = PlanFile.fromJson(Path.of(PLAN), JsonParser.parseString(text.get()));
    long lacking =
        git.tryText("show", handout.commit + ":" + WITHHELD_COUNT)
            .map(count -> Long.parseLong(StringUtils.getDigits(count)))
            .orElse(0L);
    Path file = plans.locate(manifest.plan);
    Optional<Plan> own =
        Files.isRegularFile(file) ? Optional.of(PlanFile.readUnchecked(file)) : Optional.empty();
    own = own.filter(plan -> isOriginalOf(students, lacking, plan));
    if (own.isEmpty() && lacking > 0 && !request.isOverriding(HandoutRequest.PLAN)) {
      throw new UsageException(
          "REPO: %s grades tests that students lack, and this checkout does not have it as it was published; copy it from whoever published commit %.9s, or add OVERRIDE=plan if it is lost or you have edited it"
              .formatted(manifest.plan, handout.commit));
    }
    Plan plan = own.map(Plan::withoutWaivers).orElse(students);
    return new Assignment(
        manifest.parts,
        plans.labsOf(students),
        new PublishedPlan(manifest.plan, Revision.after(null, plan.hash()), plan));
  }

  /** Ignores the seeds and the version, which {@code plan --update} changes. */
  private static boolean isOriginalOf(Plan students, long lacking, Plan plan) {
    Plan visible = plan.forStudents().keepingTests(test -> students.test(test).isPresent());
    return plan.tests().count() == students.tests().count() + lacking
        && pointsOf(visible).equals(pointsOf(students))
        && visible.adaptations().equals(students.adaptations());
  }

  private static List<String> pointsOf(Plan plan) {
    return plan.tests().map(test -> test.name() + " " + test.points()).toList();
  }

  // ---- Secrets

  /** What students lack counts as withheld, unless it can only be an addition to the kit. */
  private Set<String> withheld(Manifest last) throws IOException {
    ProjectLayout students = new ProjectLayout(git.folder());
    Set<String> withheld = new TreeSet<>();
    for (Path source : KitFiles.labTestSources(project)) {
      Path file = project.testSources().relativize(source);
      if (last.packages.contains(KitFiles.labPackageOf(file))
          && Files.notExists(students.testFile(file))
          && !PrivateTests.isBundled(file)) {
        withheld.add(file.toString());
      }
    }
    boolean hasCountedAny = !git.text("rev-list", "-1", "HEAD", "--", WITHHELD_COUNT).isEmpty();
    for (Lab lab : Lab.all(project)) {
      for (Found test : TestList.read(project).found(lab.name())) {
        String type = StringUtils.substringBefore(test.declaredIn(), '$');
        if (Files.exists(students.testSource(type))) {
          String declaration = test.method().name() + "(";
          String theirs = SourceText.of(students.testSource(type)).text();
          if (SourceText.of(project.testSource(type)).text().contains(declaration)
              && !theirs.contains(declaration)
              && (hasCountedAny || theirs.contains(RedactedTest.PLACEHOLDER))) {
            withheld.add(test.method().name());
          }
        }
      }
    }
    return withheld;
  }

  private @Nullable String intro() throws IOException {
    if (request.intro().isPresent() || request.isOverriding(HandoutRequest.INTRO)) {
      return null;
    }
    Path file = git.folder().resolve("README.md");
    String readme = Files.exists(file) ? TextFile.read(file) : "";
    if (!readme.contains(OUR_FIRST_HEADING)) {
      throw new UsageException(
          "REPO: cannot tell where the introduction in %s ends; name it with INTRO, or add OVERRIDE=intro if there is none"
              .formatted(file));
    }
    String opening = StringUtils.substringBeforeLast(readme, OUR_FIRST_HEADING).strip();
    return opening.equals(OUR_TITLE) ? null : opening;
  }
}
