package labkit.course.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import labkit.UsageException;
import labkit.grader.grades.StudentsFile.Student;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GradescopeStudentsTest {

  private static final String ZOE =
      """
      submission_2:
        :submitters:
        - :name: Zoë Roe
          :sid: 0017
          :email: ~
      """;

  private static final Map<String, List<Student>> ONLY_ZOE =
      Map.of("submission_2", List.of(new Student("Zoë Roe", "0017", "")));

  private static Map<String, List<Student>> parse(byte[] file) throws IOException {
    return GradescopeStudents.parse(new ByteArrayInputStream(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  void readsAFileThatAnEditorHasSaved(String encoding) throws IOException {
    assertThat(parse(ZOE.replace("\n", "\r\n").getBytes(Charset.forName(encoding))))
        .isEqualTo(ONLY_ZOE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16LE"})
  void refusesAnotherEncoding(Charset encoding) {
    assertThatThrownBy(() -> parse(ZOE.getBytes(encoding)))
        .hasMessageContainingAll(GradescopeStudents.FILE, "save it as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Zoë\n      Roe", "!binary |-\n      Wm/DqyBSb2U=", "\"Zo\\xEB Roe\" # a"})
  void readsEveryWayOfWritingAName(String name) throws IOException {
    assertThat(parse(ZOE.replace("Zoë Roe", name).getBytes(UTF_8))).isEqualTo(ONLY_ZOE);
  }

  /** The autograder's output can contain anything that a student prints. */
  @Test
  @Tag("long")
  void skipsAnyAmountOfOutput() throws IOException {
    String output = "      submitters: [{name: Eve}] 😀 %s\n".formatted("x".repeat(200));
    String earlier =
        "submission_1:\n  :created_at: &1 !ruby/object:Time {at: 1}\n  :history: [*1]\n  :results:\n"
            + ("  - output: |\n" + output.repeat(10)).repeat(8_000);
    assertThat(parse((earlier + ZOE).getBytes(UTF_8))).isEqualTo(ONLY_ZOE);
  }

  @Test
  void namesTheLineOfAnError() {
    assertThatThrownBy(() -> parse(ZOE.replace("    :sid", "   :sid").getBytes(UTF_8)))
        .isInstanceOf(UsageException.class)
        .message()
        .contains(GradescopeStudents.FILE, "line 4")
        .hasLineCount(1);
  }
}
