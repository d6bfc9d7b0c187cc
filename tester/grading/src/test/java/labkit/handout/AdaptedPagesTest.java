package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.AdaptableRequirement;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.Requirement;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdaptedPagesTest {

  private static TestList tests;

  @TempDir private Path folder;

  @BeforeAll
  static void readTests() throws IOException {
    tests = TestList.read(ProjectLayout.CURRENT);
  }

  private AdaptedPages withChanges(String changes) throws IOException {
    String json =
        """
        {"name": "course", "seeds": 1, "rules": "%s", "changes": %s, "parts": [
          {"name": "Week 1 | <b>", "tests": [{"name": "TestBasic4A", "points": 2.5},
            {"name": "TestLeaderFailure4A", "points": 4}, {"name": "TestContractLostPlace4A", "points": 1}]},
          {"name": "Raft", "tests": [{"name": "TestContractKill3A", "points": 9}]}]}
        """
            .formatted(KitVersion.ofTests(), changes);
    Path file = Files.writeString(folder.resolve("plan"), json);
    Plan plan = PlanFile.read(file, tests);
    Set<String> withheld = Set.copyOf(plan.adaptations().withheldTests());
    return new AdaptedPages(plan, withheld, it -> !withheld.contains(it), tests);
  }

  private static String adapt(AdaptedPages pages, int lab) throws IOException {
    return pages.adapt("" + lab, Files.readString(LabPages.pageOf("" + lab)));
  }

  @Test
  void showsThePlansOwnPartsAndPoints() throws IOException {
    assertThat(adapt(withChanges("{}"), 4))
        .contains("| Week 1 \\| \\<b\\> | 7.5 |\n| Total | 7.5 |\n", "carry 1 of the 7.5 points")
        .doesNotContain("| Raft | 9 |", "<!-- points");
    assertThat(adapt(withChanges("{}"), 5)).contains("no points for this lab");
  }

  @Test
  void everyAssignmentShowsItsPoints() throws IOException {
    for (int lab = 1; lab <= 6; lab++) {
      Plan plan = DefaultPlan.of(tests, List.of("" + lab));
      assertThat(adapt(new AdaptedPages(plan, Set.of(), _ -> true, tests), lab))
          .contains("| Total | %d |".formatted(Math.round(plan.maxPoints())));
    }
  }

  @Test
  void namesNoWithheldTestOutsideCommands() throws IOException {
    AdaptedPages pages = withChanges("{\"withheld\": [\"TestLeaderFailure4A\"]}");

    assertThat(adapt(pages, 4))
        .contains("(a withheld test, TestRestartReplay4A)", "| Total | 7.5 | 3.5 |")
        .contains("grades 1 test that this handout does not include")
        .doesNotContain("TestLeaderFailure4A");
    assertThat(pages.adapt("4", "TestLeaderFailure4A: `-run TestLeaderFailure4A` <!-- points -->"))
        .startsWith("A withheld test: `-run TestLeaderFailure4A`");
  }

  @Test
  void marksEachPossibleNoteWhereTheRequirementIsStated() throws IOException {
    for (AdaptableRequirement adaptable : AdaptableRequirement.ALL) {
      Requirement requirement = adaptable.requirement();
      if (adaptable.canBeNote()) {
        AdaptedPages pages =
            withChanges("{\"requirements\": {\"%s\": \"note\"}}".formatted(requirement));
        String page = StringUtils.normalizeSpace(adapt(pages, requirement.lab()));

        assertThat(page).containsOnlyOnce(requirement.text());
        assertThat(StringUtils.substringAfter(page, requirement.text()))
            .matches("[^*#]{0,200}gets only a note, which costs no points.*");
      }
    }
  }

  @Test
  void listsTheChangesInAnInstructorsOwnAssignment() throws IOException {
    String own = "# Ours\n\n## Part A\n";

    assertThat(withChanges("{}").adapt("4", own)).isEqualTo(own);
    assertThat(withChanges("{\"requirements\": {\"DEPOSED_SUBMIT\": \"3 s\"}}").adapt("4", own))
        .containsSubsequence("## Your course's changes", "within **3 s**", "## Part A");
  }
}
