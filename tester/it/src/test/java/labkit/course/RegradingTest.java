package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.course.GradeCommand.Output;
import labkit.grader.GoldenEntries;
import labkit.grader.ResultsFolder;
import labkit.grader.ResultsFolder.Metadata;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.Samples;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Regrading some submissions does not affect the others. */
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
@Tag("golden")
class RegradingTest {

  private static final GoldenEntries WORDING = new GoldenEntries("grader-regrading");

  private static final Metadata METADATA = new Metadata("kit", "key");

  @TempDir private Path folder;

  private TestList testList;
  private ResultsFolder out;
  private Plan requested;
  private Plan stored;

  /** The stored plan differs from the requested one. */
  @BeforeEach
  void gradeTwoSubmissions() throws IOException {
    testList = TestList.read(ProjectLayout.CURRENT);
    out = new ResultsFolder(folder);
    requested = DefaultPlan.of(testList, List.of("4"), 10);
    stored = requested.withFloors(Map.of("TestBasic4A", 0.5));
    out.initialize(stored, METADATA);
    for (String id : List.of("s01", "s02")) {
      new IntakeFile(id, id, "files", "kit", Status.GRADED, List.of(), null)
          .write(out.submissionFolder(id));
    }
  }

  @Test
  void suggestsCorrectionsForUnknownIds() throws IOException {
    new AboutFile("s02", "Müller, Ada", List.of(), List.of()).write(out.submissionFolder("s02"));
    Map<String, List<String>> allowed = new TreeMap<>();
    for (String id : List.of("S01", "Müller, Ada", "s02", "s03", "s04")) {
      allowed.put(id, List.of("TestBasic4A"));
    }
    Plan plan = Samples.allowing(requested, allowed);
    WORDING.assertMatches(
        "unknown IDs",
        String.join("\n", new ClassOutputs(out).unknownIdNotes(plan, List.of("s03"))));
  }

  private record Chosen(Plan plan, String printed) {}

  /** Grades only these submissions, as with --only. */
  private Chosen choosePlan(Metadata metadata, String... chosen) throws Exception {
    EarlierGrading earlier = EarlierGrading.forSome(out, batch(chosen), Set.of(chosen));
    List<Plan> plan = new ArrayList<>();
    Output output =
        GradeCommand.captureOutput(() -> {
          plan.add(earlier.resume(requested, Path.of("my.json"), metadata, testList));
          return 0;
        });
    return new Chosen(plan.getFirst(), output.err());
  }

  private void gradeAll(Metadata metadata, String... ids) throws IOException {
    EarlierGrading.forAll(out, batch(ids))
        .resume(requested, Path.of("my.json"), metadata, testList);
  }

  private static Map<String, Owner> batch(String... ids) {
    return Stream.of(ids).collect(Collectors.toMap(id -> id, id -> new Owner(id, "")));
  }

  @Test
  void anAppealUsesTheStoredPlan() throws Exception {
    Chosen appeal = choosePlan(METADATA, "s01");
    assertThat(appeal.plan()).isEqualTo(stored);
    assertWording("an appeal", appeal.printed());
  }

  @Test
  void regradingEveryoneReplacesThePlanWithANotice() throws Exception {
    Chosen whole = choosePlan(METADATA, "s01", "s02");
    assertThat(whole.plan()).isEqualTo(requested);
    assertWording("a new plan", whole.printed());
    assertThat(choosePlan(METADATA, "s01", "s02").printed()).isEmpty();
    assertThat(choosePlan(METADATA, "s01").printed()).isEmpty();
  }

  @Test
  void aRefusedBatchChangesNothing() throws Exception {
    assertThatThrownBy(() -> gradeAll(new Metadata("new", "key"), "s03"))
        .isInstanceOf(UsageException.class);
    assertThat(out.readMetadata()).isEqualTo(METADATA);
    assertThat(out.readPlan(testList)).isEqualTo(stored);
  }

  @Test
  void namesTheJdkIfThatHasChanged() throws Exception {
    out.initialize(requested, new Metadata("kit", "key", null, "25.0.1+8", KitVersion.ofTests()));
    assertWording(
        "a JDK update",
        choosePlan(new Metadata("kit", "key", null, "25.0.2+10", KitVersion.ofTests()), "s03")
            .printed());
    assertThatThrownBy(() ->
            choosePlan(new Metadata("new", "key", null, "26+35", KitVersion.ofTests()), "s03"))
        .message()
        .satisfies(message -> assertWording("a different JDK", message));
  }

  /** Late submissions can come in a folder of their own. */
  @Test
  void lateSubmissionsDoNotDropTheOthers() throws Exception {
    gradeAll(METADATA, "s03");
    assertThat(out.ids()).containsExactly("s01", "s02");
  }

  @Test
  void anotherKitNeedsTheWholeClass() {
    assertThatThrownBy(() -> choosePlan(new Metadata("new", "key"), "s03"))
        .message()
        .satisfies(message -> assertWording("a different kit", message));
  }

  @Test
  void aPlanWithFewerPartsNeedsTheWholeClass() {
    requested = requested.keepingTests(test -> test.endsWith("4A"));
    assertThatThrownBy(() -> choosePlan(METADATA, "s01"))
        .message()
        .satisfies(message -> assertWording("fewer parts", message));
  }

  private void assertWording(String key, String text) {
    WORDING.assertMatches(key, text.replace(folder.toString(), "OUT"));
  }
}
