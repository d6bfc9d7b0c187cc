package labkit.course.reports;

import static labkit.grader.grades.ReplaysFile.NONE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import labkit.GoldenFile;
import labkit.ProjectLayout;
import labkit.course.results.ClassResults;
import labkit.grader.grades.SampleClass;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The text of the class report, the feedback pages and the exports, for a sample class. */
@Tag("golden")
class ReportWordingTest {

  private static final List<String> IDS =
      List.of("gus", "perfect-0", "refused", "not-compiled", "incomplete", "review");

  @TempDir private Path out;

  @Test
  void pagesMatchTheGoldenFile() throws IOException {
    for (SubmissionResult result : results()) {
      result.write(out.resolve(result.id()));
    }
    ClassReport.write(ClassResults.read(out), TestList.read(ProjectLayout.CURRENT), List.of());
    StringBuilder all = new StringBuilder(text(out.resolve("report.html")));
    for (String id : IDS) {
      all.append("\n\n").append(text(out.resolve(id).resolve("feedback/index.html")));
    }
    GoldenFile.assertMatches("pages", all.toString());
  }

  @Test
  void exportsMatchTheGoldenFile() {
    GoldenFile.assertMatches(
        "exports",
        results().stream()
            .map(result ->
                Exports.formatAutolab(result, NONE)
                    .orElse(FeedbackText.describeStatus(result) + "\n"))
            .collect(Collectors.joining("\n")));
  }

  private static List<SubmissionResult> results() {
    return SampleClass.results().stream().filter(result -> IDS.contains(result.id())).toList();
  }

  private String text(Path page) throws IOException {
    return Files.readString(page)
        .replaceFirst("(?s).*<body>", "")
        .replaceAll("</(?:td|th|span|pre)>", " ")
        .replaceAll("<[^>]*>", "")
        .replace(out.toString(), "OUT")
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("\n"));
  }
}
