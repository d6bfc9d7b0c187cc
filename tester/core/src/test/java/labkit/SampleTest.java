package labkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SampleTest {

  private static final List<String> CASES =
      Stream.concat(Stream.of("last"), IntStream.range(0, 12).mapToObj(i -> "old " + i)).toList();

  private static List<String> sample(String regex, int oneIn, String commit) {
    try (Sample sample = new Sample(regex, oneIn, commit)) {
      return CASES.stream().filter(sample::offer).toList();
    }
  }

  @Test
  void everyCommitGetsTheMatchingCasesAndAnEqualShareOfTheOthers() {
    List<List<String>> samples =
        Stream.of("e377db7", "e377db8", "e377db9", "e377db6")
            .map(commit -> sample("last", 4, commit))
            .toList();

    assertThat(samples).allSatisfy(it -> assertThat(it).startsWith("last").hasSize(1 + 3));
    assertThat(samples.stream().flatMap(List::stream)).containsAll(CASES);
    assertThat(sample("last", 4, "e377db7")).isEqualTo(samples.getFirst());
  }

  @Test
  void anyThreeWeeksInARowRunEachOtherCaseOnce() {
    List<String> due = new ArrayList<>();
    for (long week = 2975; week < 2975 + Sampled.WEEKS; week++) {
      try (Sample sample = new Sample("last", 0, "e377db7")) {
        for (String name : CASES) {
          if (!sample.offer(name) && sample.isDueIn(week)) {
            due.add(name);
          }
        }
      }
    }

    assertThat(due).containsExactlyInAnyOrderElementsOf(CASES.subList(1, CASES.size()));
  }

  @Test
  void withoutAShareOnlyTheMatchingCasesRun() {
    assertThat(sample("old 1", 0, "e377db7")).containsExactly("old 1", "old 10", "old 11");
  }

  @Test
  void failsIfTheMatchingCaseWasRenamed() {
    assertThatThrownBy(() -> sample("newest", 4, "e377db7"))
        .hasMessageContaining("no case matches");
  }

  /** Otherwise some commits would run no case at all. */
  @Test
  void failsOnEveryCommitIfThereAreTooFewCasesToChooseFrom() {
    for (String commit : List.of("0", "1", "2")) {
      assertThatThrownBy(() -> sample("", 14, commit)).hasMessageContaining("too few cases");
    }
  }
}
