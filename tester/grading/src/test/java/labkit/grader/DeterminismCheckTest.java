package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import labkit.ProjectLayout;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Test;

class DeterminismCheckTest {

  @Test
  void repeatsAboutOneInTwentyOfTheDefaultPlansRuns() throws IOException {
    List<RunKey> runs =
        DefaultPlan.of(TestList.read(ProjectLayout.CURRENT), List.of("3", "4"))
            .tests()
            .flatMap(test ->
                IntStream.rangeClosed(1, test.seeds())
                    .mapToObj(number -> new RunKey(test.name(), RaftImplementation.OWN, number)))
            .toList();

    assertThat(runs.stream().filter(SubmissionRunner::needsDeterminismCheck))
        .hasSizeBetween(runs.size() / 30, runs.size() / 13);
  }
}
