package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import labkit.grader.GradeCommand.Said;
import labkit.grader.OutFolder.Facts;
import labkit.grader.marks.AboutFile;
import labkit.grader.marks.DefaultPlan;
import labkit.grader.marks.IntakeFile;
import labkit.grader.marks.Plan;
import labkit.grader.marks.Samples;
import labkit.grader.marks.SubmissionResult.Status;
import labkit.grader.marks.TestList;
import labkit.runner.UsageException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** To grade some submissions again changes nothing for the others. */
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
@Tag("golden")
class EarlierGradingTest {

  private static final GoldenEntries WORDING = new GoldenEntries("grader-regrading");

  private static final Facts FACTS = new Facts("kit", "key");

  @TempDir private Path folder;

  private TestList testList;
  private OutFolder out;
  private Plan named;
  private Plan stored;

  /** The stored plan has other points than the one that is typed. */
  @BeforeEach
  void gradeTwo() throws IOException {
    testList = TestList.read();
    out = new OutFolder(folder);
    named = DefaultPlan.of(testList, List.of("4"), 10);
    stored = named.withFloors(Map.of("TestBasic4A", 0.5));
    out.begin(stored, FACTS);
    for (String id : List.of("s01", "s02")) {
      new IntakeFile(id, id, "files", "kit", Status.GRADED, List.of()).write(out.folder(id));
    }
  }

  @Test
  void anIdThatNobodyHasIsNamedWithTheOneThatWasMeant() throws IOException {
    new AboutFile("s02", "Müller, Ada", List.of(), List.of()).write(out.folder("s02"));
    Map<String, List<String>> allowed = new TreeMap<>();
    for (String id : List.of("S01", "Müller, Ada", "s02", "s03", "s04")) {
      allowed.put(id, List.of("TestBasic4A"));
    }
    Plan plan = Samples.allowing(named, allowed);
    WORDING.assertMatches("unknown IDs", String.join("\n", out.unknownIds(plan, List.of("s03"))));
  }

  private record Chosen(Plan plan, String printed) {}

  private Chosen plan(Facts facts, String... chosen) throws Exception {
    EarlierGrading earlier = EarlierGrading.of(out, Set.of(chosen));
    List<Plan> plan = new ArrayList<>();
    Said said =
        GradeCommand.printedBy(() -> {
          plan.add(earlier.plan(named, Path.of("my.json"), facts, testList));
          return 0;
        });
    return new Chosen(plan.getFirst(), said.err());
  }

  @Test
  void anAppealIsGradedByThePlanOfTheOthers() throws Exception {
    Chosen appeal = plan(FACTS, "s01");
    assertThat(appeal.plan()).isEqualTo(stored);
    assertWording("an appeal", appeal.printed());
  }

  @Test
  void thePlanOfAWholeClassIsReplacedButNotSilently() throws Exception {
    Chosen whole = plan(FACTS, "s01", "s02");
    assertThat(whole.plan()).isEqualTo(named);
    assertWording("a new plan", whole.printed());
    out.begin(named, FACTS);
    assertThat(plan(FACTS, "s01", "s02").printed()).isEmpty();
    assertThat(plan(FACTS, "s01").printed()).isEmpty();
  }

  @Test
  void whoHasLeftIsInNoTableAndBindsNoPlan() throws Exception {
    out.gradeClass(List.of("s01"));
    assertThat(out.ids()).containsExactly("s01");
    assertThat(plan(new Facts("new", "key"), "s01").plan()).isEqualTo(named);

    out.gradeClass(List.of("s01", "s02"));
    assertThat(out.ids()).containsExactly("s01", "s02");
    assertThat(IntakeFile.read(out.folder("s02"))).isPresent();
  }

  /** Late submissions can come in a folder of their own. */
  @Test
  void aFewMoreSubmissionsLeaveTheOthers() throws Exception {
    out.gradeClass(List.of("s03"));
    assertThat(out.ids()).containsExactly("s01", "s02");
  }

  @Test
  void anotherKeyOrKitNeedsAnotherFolder() {
    assertThatThrownBy(() -> plan(new Facts("kit", "new"), "s01"))
        .isInstanceOf(UsageException.class)
        .message()
        .satisfies(message -> assertWording("a different key", message));
    assertThatThrownBy(() -> plan(new Facts("new", "key"), "s03"))
        .message()
        .satisfies(message -> assertWording("a different kit", message));
  }

  private void assertWording(String key, String text) {
    WORDING.assertMatches(key, text.replace(folder.toString(), "OUT"));
  }
}
