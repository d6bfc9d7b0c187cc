package labkit.course.uploads;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LmsFileNameTest {

  private static LmsFileName parse(String name) {
    return LmsFileName.parse(name).orElseThrow(() -> new AssertionError(name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Nov 2, 2026 1011 AM            | 2026-11-02T10:11",
        "Sep 24, 2024 1226 AM           | 2024-09-24T00:26",
        "November 2, 2026 1205 PM       | 2026-11-02T12:05",
        "05 March 2026 612 PM           | 2026-03-05T18:12",
        "05 March, 2026 612 p.m.        | 2026-03-05T18:12",
        "5 March 2026 2026              | 2026-03-05T20:26",
        "5 mars 2026 18 h 12            | 2026-03-05T18:12",
        "5 de marzo de 2026 612 p. m.   | 2026-03-05T18:12",
        "5 de mar. de 2026 0612         | 2026-03-05T06:12",
        "5. März 2026 1812              | 2026-03-05T18:12",
        "5 Mart 2026 1812               | 2026-03-05T18:12",
        "5 марта 2026 г. 1812           | 2026-03-05T18:12",
        "5 tháng 12, 2026 1812          | 2026-12-05T18:12",
        "5 مارس 2026 612 م              | 2026-03-05T18:12",
        "2026年12月5日 1812             | 2026-12-05T18:12",
        "2026년 3월 5일 오후 612        | 2026-03-05T18:12",
        "2026-03-05 1812                | 2026-03-05T18:12",
        "05.03.2026 1812                | ''",
      })
  void parsesLocalizedBrightspaceDates(String date, String attempt) {
    for (String file : new String[] {"", " - lab3 - final.zip"}) {
      LmsFileName name = parse("77001-88002 - Mary-Ann Lee - " + date + file);
      assertThat(name.name()).isEqualTo("Mary-Ann Lee");
      assertThat(name.number()).isEqualTo("77001");
      assertThat(name.attempt()).isEqualTo(attempt);
      assertThat(name.file()).isEqualTo(file.replaceFirst(" - ", ""));
    }
  }

  @Test
  void parsesAnonymousCanvasNames() {
    LmsFileName ada = parse("anon_x2Ya9_67890_lab4-1.zip");
    assertThat(ada.name() + " " + ada.number()).isEqualTo("anon x2Ya9");
    assertThat(ada.file()).isEqualTo("lab4-1.zip");
    assertThat(ada.isLate()).isFalse();
    LmsFileName late = parse("LATE_anon_x2Ya9_67891_lab4.zip");
    assertThat(late.isLate()).isTrue();
    assertThat(late.studentKey()).isEqualTo(ada.studentKey());
    assertThat(parse("anon_x2Ya9_text.html").isReceipt()).isTrue();
    assertThat(parse("anon_x2ya9_67892_lab4.zip").studentKey())
        .isNotEqualToIgnoringCase(ada.studentKey());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Lab2_j_doe_attempt_2026-11-02-10-11-12_lab_2.zip                          | j_doe
          Lab2_12345_678_attempt_2026-11-02-10-11-12_lab.zip                        | 12345_678
          Lab2_eve_attempt_2026-11-02-10-11-12_Doe_7_assignsubmission_file_lab.zip  | eve
          Eve_8_assignsubmission_file_Lab2_jdoe_attempt_2026-11-02-10-11-12_lab.zip | Eve_8
          9-1 - Eve - Nov 2, 2026 1011 AM - Doe_7_assignsubmission_file_lab.zip     | Eve_9
          doejane_10101_67890_2026_11_02_lab.zip                                    | doejane_10101
          doejane_10101_20261102_lab.zip                                            | doejane_10101
          team_12_10101_67890_lab.zip                                               | team_12_10101
          team_12_LATE_10101_67890_lab.zip                                          | team_12_10101
          doejane_LATE_101_67890_lab.zip                                            | doejane_101
          doejane_123_500001_65840_lab2.zip                                         | doejane_123
          doejane_LATE_123_500001_65840_lab2.zip                                    | doejane_123
          doejane_42_4567_65840_lab2.zip                                            | doejane_42
          doejane_7_500001_65840_lab2.zip                                           | doejane_7
          doejane_123_4567_991234567_lab2.zip                                       | doejane_123
          doejane_123_20450112_mine.zip                                             | doejane_123
          doejane_123_20261102_lab2.zip                                             | doejane_123
          doejane_123_2026_Clerk.java                                               | doejane_123
          doejane_2031_4504_lab2.zip                                                | doejane_2031
          doejane_2031_1102_Clerk.java                                              | doejane_2031
          team_1_10101_67890_lab.zip                                                | team_1_10101
          project1_10101_67890_ours.zip                                             | project1_10101
          """)
  void findsTheStudentAmongDigitsAndUnderscores(String entry, String id) {
    assertThat(parse(entry).id()).isEqualTo(id);
  }

  /** Moodle translates the name of the default group. */
  @ParameterizedTest
  @CsvSource({
    "Default group_assignsubmission_file, Default group, ''",
    "Standardgruppe_assignsubmission_file_, Standardgruppe, ''",
    "Team 7_42_assignsubmission_file, Team 7, 42",
    "Participant_1234567_assignsubmission_file, Participant, 1234567",
  })
  void parsesMoodleNamesWithAndWithoutANumber(String entry, String name, String number) {
    assertThat(parse(entry).name()).isEqualTo(name);
    assertThat(parse(entry).number()).isEqualTo(number);
    assertThat(parse(entry).isReceipt()).isFalse();
  }
}
