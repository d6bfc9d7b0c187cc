package labkit.course.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import labkit.UsageException;
import labkit.course.git.CommitChoice.Choice;
import labkit.course.git.Sighting.Commit;
import labkit.course.uploads.StoredUpload;
import labkit.grader.grades.Entries;
import labkit.grader.grades.Facts;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.RunOutcomes;
import labkit.grader.submissions.Lms;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadContents.Timing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the grader saw, and when, outranks what a commit claims. Times are minutes after noon. */
class CommitChoiceTest {

  private static final ZonedDateTime NOON = ZonedDateTime.parse("2027-03-01T12:00:00Z");
  private static final Plan PLAN = RunOutcomes.plan(RaftSetting.OWN);

  @TempDir private Path row;

  /**
   * The deadline is at minute 100. A sighting is a time and a history, in which each commit is a
   * letter and its date; {@code !} is a failure.
   */
  @ParameterizedTest
  @CsvSource({
    "90 b80 a10; 110 b80 a10,                  b SEEN_IN_TIME",
    "110 c105 b100 a10,                        b DATE_ONLY",
    "90 a10; 110 b95 a10,                      b DATE_ONLY",
    "90 b80 a10,                               b PROVISIONAL",
    "90 b999 a10; 110 b999 a10,                b SEEN_IN_TIME",
    "110 a10; 120 b99 a10,                     a LATER_ONE_BACKDATED",
    "110 a10; 120 b115 a10,                    a DATE_ONLY",
    "90 b80 a10; 110 c105 a10,                 b SEEN_IN_TIME",
    "90 b80 a10; 110 c105,                     b SEEN_IN_TIME",
    "110 b80 a10; 120 !,                       b DATE_ONLY",
    "110 !; 120 b80 a10,                       b DATE_ONLY",
    "90 a10; 110 b80 a10,                      was not in the repository at",
    "90 a10; 110 !,                            cannot read the repository",
    "110 a105,                                 no commit from before the deadline",
    "110; 120 a10,                             no commit from before the deadline"
  })
  void choosesTheLastCommitThatMayBeOnTime(String sightings, String expected) throws IOException {
    enter(CommitChoice.DEADLINE, time(100));
    // In reverse, because they may have been made in different folders.
    for (String sighting : List.of(sightings.split("; ")).reversed()) {
      see(sighting);
    }
    assertThat(choice()).contains(expected);
  }

  @Test
  void anExtensionAppliesToWhatWasSeenBeforeItWasGranted() throws IOException {
    enter(CommitChoice.DEADLINE, time(100));
    see("130 c125 b110 a10");
    enter(CommitChoice.EXTENSION, time(120));
    assertThat(choice()).isEqualTo("b DATE_ONLY");
    enter(CommitChoice.COMMIT, "c");
    assertThat(choice()).isEqualTo("c CHOSEN_BY_STAFF");
    enter(CommitChoice.COMMIT, "");
    enter(CommitChoice.EXTENSION, "");
    assertThat(choice()).isEqualTo("a DATE_ONLY");
  }

  @ParameterizedTest
  @CsvSource({
    "2027-03-01T23:59, 2027-03-01 23:59:59 +01:00",
    "2027-07-01 9:00:00, 2027-07-01 09:00:00 +02:00",
    "2027-03-01 23:59:59 -05:00, 2027-03-01 23:59:59 -05:00",
    "2027-03-01T23:59Z, 2027-03-01 23:59:59 +00:00"
  })
  void readsADeadline(String text, String expected) {
    assertThat(Deadlines.format(Deadlines.parse(text, ZoneId.of("Europe/Paris"), "it")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2027-03-01", "3/1/2027 23:59", "2027-02-30T10:00", "2 days"})
  void refusesADeadlineThatIsAmbiguousOrImpossible(String text) {
    assertThatThrownBy(() -> Deadlines.parse(text, ZoneOffset.UTC, "it"))
        .isInstanceOf(UsageException.class);
  }

  private static String time(int minute) {
    return Deadlines.format(NOON.plusMinutes(minute));
  }

  private void enter(String field, String value) throws IOException {
    new Entries(row, PLAN).enter(field, value, /* mayGoBack= */ true);
  }

  private void see(String text) throws IOException {
    List<String> words = List.of(text.split(" "));
    long millis = NOON.plusMinutes(Integer.parseInt(words.getFirst())).toInstant().toEpochMilli();
    Facts facts = new Facts(row);
    List<Commit> history = new ArrayList<>();
    for (String word : words.stream().skip(1).filter(it -> !it.equals("!")).toList()) {
      long date = NOON.plusMinutes(Integer.parseInt(word.substring(1))).toEpochSecond();
      history.add(new Commit(word.substring(0, 1), date));
      UploadContents files =
          new UploadContents(
              word,
              "",
              new Timing(Lms.NONE, "", 0, false, 0),
              "",
              List.of(),
              Map.of(),
              "",
              List.of(),
              null);
      facts.add(Snapshot.KIND, new Snapshot(history.getLast(), StoredUpload.attach(files, facts)));
    }
    facts.add(
        Sighting.KIND, new Sighting("", millis, millis, history, text.endsWith("!") ? "gone" : ""));
  }

  private String choice() throws IOException {
    return switch (new CommitChoice(row, PLAN).choose()) {
      case Choice.Chosen chosen -> chosen.commit().id() + " " + chosen.commit().basis();
      case Choice.Unclear(String why) -> why;
    };
  }
}
