package labkit.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static labkit.course.GradedCourse.DEFAULTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import labkit.GoldenFile;
import labkit.UsageException;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookOptions;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import labkit.grader.ResultsFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that {@code build/grade gradebook} reads, writes and refuses. */
class GradebookFilesTest {

  private static final String CANVAS = "Student,ID,SIS Login ID,Section,Lab 4 (7)\n";

  @TempDir private Path folder;

  private GradedCourse course() throws IOException {
    GradedCourse course = new GradedCourse(folder);
    course.grade(Map.of("ada", 75, "0042", 100));
    return course;
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void keepsTheFormatOfARosterFromExcel(Charset encoding) throws IOException {
    GradedCourse course = course();
    String roster =
        "\uFEFFFall, 2026;;;\r\n;;;\r\nName;Student ID;Lab 3;Lab 4\r\n\"Zoë; \"\"Z\"\"\";ada;1,50;\r\n\r\nB;42;=1+1;\r\n";
    course.export(roster.getBytes(encoding), new GradebookOptions("lab 4", null, "10"));
    assertThat(course.graded)
        .hasBinaryContent(
            "\uFEFFName;Student ID;Lab 4\r\n\"Zoë; \"\"Z\"\"\";ada;7,5\r\nB;42;10\r\n"
                .getBytes(encoding));
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16LE"})
  void refusesAnotherEncodingAndKeepsTheEarlierExport(Charset encoding) throws IOException {
    GradedCourse course = course();
    course.export("ID,Grade\nada,");

    assertThatThrownBy(() -> course.export("ID,Name\nada,Zoë".getBytes(encoding), DEFAULTS))
        .hasMessageEndingWith("save it as \"CSV UTF-8\"");
    assertThat(course.graded).hasContent("ID,Grade\nada,75\n");
  }

  @Test
  void makesAGradebookFromExcelImportable() throws IOException {
    GradedCourse course = course();
    String saved =
        "sep=;\nFall\n"
            + CANVAS.replace(',', ';')
            + "Points Possible;;;;12,5\n;;;;\nZoë;1;ada;A;;\n";
    course.export(saved.getBytes(UTF_8), DEFAULTS);
    assertThat(course.graded).content(UTF_8).isEqualTo(CANVAS + "Zoë,1,ada,A,9.38\n");
  }

  @Test
  void readsNumbersThatASpreadsheetReformatted() throws IOException {
    GradedCourse course = course();
    String roster = "ID,Grade\n42.0,\"1,000.00\"\nada,7.5E+02";
    assertThat(
            course
                .export(roster.getBytes(UTF_8), new GradebookOptions(null, null, "1000"))
                .isComplete())
        .isTrue();
    assertThat(course.graded).hasContent("ID,Grade\n");
  }

  @Test
  void addsAColumnToABareListOfIds() throws IOException {
    GradedCourse course = course();
    course.export(
        "Kerberos\nada\nAda\n".getBytes(UTF_8), new GradebookOptions(null, "kerberos", null));
    assertThat(course.graded).hasContent("Kerberos,Grade\nada,75\n");
  }

  @Test
  @Tag("golden")
  void refusesUnusableInputAndNamesTheCause() throws IOException {
    GradedCourse course = course();
    String points = CANVAS + "Points Possible,,,,";
    List<String> messages = new ArrayList<>();
    for (String csv :
        List.of(
            "",
            "PK\3\4\0",
            "Name\nada",
            "ID\n",
            "ID\nada\nbob\n ada",
            "ID\n42\n042",
            "ID\n1.23457E+11",
            "ID,Name\nada,\"Doe\nbob,Roe",
            "Name,ID\nDoe, Ada,ada",
            "ID,Grade,Grade\nada,,",
            "ID\nadam",
            "ID" + "\n".repeat(100_001),
            points + "\"1,000\"\nA,1,ada,A,",
            points + "10\nA,1,ada,A,\nB,1,bob,A,",
            CANVAS.strip().replace("4", "3") + ",Lab 5 (8)\nA,1,ada,A,,",
            "ID,Student,SIS Login ID\n1,A,ada",
            "Identifier,Grade,Scale\nParticipant 1,,Pass",
            "Identifier,Grade,Maximum grade\nParticipant 1,,5\nParticipant 1,,5")) {
      messages.add(refusal(course, csv, DEFAULTS));
    }
    messages.add(refusal(course, "ID\nada", new GradebookOptions("=1+1", null, null)));
    messages.add(refusal(course, "ID\nada", new GradebookOptions("ID", null, null)));
    messages.add(refusal(course, "ID\nada", new GradebookOptions(null, null, "0")));
    messages.add(
        refusal(course, points + "10\nA,1,ada,A,", new GradebookOptions(null, null, "11")));
    assertThat(course.graded).doesNotExist();
    assertThat(course.feedback).doesNotExist();
    GoldenFile.assertMatches("gradebook-refusals", String.join("\n", messages));
  }

  private String refusal(GradedCourse course, String csv, GradebookOptions options) {
    UsageException refusal =
        assertThrows(UsageException.class, () -> course.export(csv.getBytes(UTF_8), options));
    return String.valueOf(refusal.getMessage()).replace(folder + "/", "");
  }

  @Test
  void replacesOnlyItsOwnUneditedOutput() throws IOException {
    GradedCourse course = course();
    course.export(CANVAS + "Points Possible,,,,10\nA,1,ada,A,");
    assertThat(course.manualFeedback).exists();
    course.export("ID\nada");
    assertThat(course.manualFeedback).doesNotExist();
    for (Path output : List.of(course.graded, course.feedback, course.manualFeedback)) {
      Files.writeString(output, "mine");
      assertThat(refusal(course, "ID\n42", DEFAULTS)).startsWith(output.getFileName().toString());
      assertThat(output).hasContent("mine");
      Files.delete(output);
      assertThat(course.graded).doesNotExist();
    }
  }

  @Test
  void listsEditsThatTheGradebookWillNotGet() throws IOException {
    GradedCourse course = course();
    course.writeReports();
    Path table = Files.writeString(course.out.resolve("grades.csv"), "id,points\nada,90");
    Path page = Files.writeString(course.out.resolve("ada/feedback/index.html"), "Well done");
    assertThat(course.export("ID\nada").lines(GradebookFindings.Kind.UNUSED_EDIT))
        .containsExactly(table.toString(), page.toString());
  }

  @Test
  void listsEditsInAFolderWithoutChecksums() throws IOException {
    GradedCourse course = course();
    course.writeReports();
    for (Path file : FileTree.files(course.out)) {
      if (file.endsWith(GeneratedFolder.CHECKSUMS)) {
        Files.delete(file);
      }
    }
    assertThat(course.export("ID\nada\n42").isComplete()).isTrue();

    Path table = course.out.resolve("grades.csv");
    Files.writeString(table, Files.readString(table).replace("75.0", "90.0"));
    Path page = Files.writeString(course.out.resolve("ada/feedback/index.html"), "Well done");
    assertThat(course.export("ID\nada").lines(GradebookFindings.Kind.UNUSED_EDIT))
        .containsExactly(table.toString(), page.toString());

    // Another command takes over the folder, but not the edited table.
    new EditGuard(new ResultsFolder(course.out)).adoptEarlierFiles();
    assertThat(course.export("ID\nada").lines(GradebookFindings.Kind.UNUSED_EDIT))
        .anyMatch(line -> line.startsWith(table.toString()));
  }

  @Test
  void exitStatusSaysWhetherAnyoneNeedsAttention() throws IOException {
    GradedCourse course = course();
    List<Integer> statuses = new ArrayList<>();
    for (String csv : List.of("ID\nada\n42", "ID\nada\n42\nbob", "ID\nada\nada")) {
      Files.writeString(course.input, csv);
      statuses.add(GraderCommand.run("gradebook", course.out.toString(), course.input.toString()));
    }
    assertThat(statuses).containsExactly(0, 1, 2);
  }
}
