package mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import labkit.events.ViolationKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The text files are right, their changes fit the solutions, and the documents agree with them. */
class CatalogueTest {

  private static final Pattern ROW = Pattern.compile("(?m)(?<=^\\| `)[a-z0-9-]+(?=` \\|)");

  @TempDir private Path folder;

  // Also in a solution without the parts that come later.
  @Test
  void eachChangeFitsItsSolution() {
    for (EditedSolution mistake : Catalogue.mistakes()) {
      assertThat(mistake.changes()).as(mistake.title()).isNotEmpty();
      assertFits(mistake);
      assertFits(Unfinished.atItsPart(mistake));
    }
    Catalogue.unfinished().forEach(CatalogueTest::assertFits);
  }

  private static void assertFits(EditedSolution solution) {
    for (Change change : solution.changes()) {
      assertThat(solution.source(Path.of(change.file()))).as(change.place()).isNotEmpty();
    }
  }

  @Test
  void theDocumentsNameMistakesThatExistAndTheirNumber() throws IOException {
    List<EditedSolution> all = Catalogue.mistakes();
    String document = Files.readString(Path.of("docs", "mistakes.md"));
    assertThat(ROW.matcher(document).results().map(MatchResult::group))
        .hasSizeGreaterThan(10)
        .allSatisfy(name -> assertThat(EditedSolution.named(name, all)).isNotNull());
    String number = all.size() + " mutants";
    assertThat(Path.of("docs", "internals", "mistakes.md")).content().contains(number);
    assertThat(Path.of("README.md")).content().contains(number);
  }

  private static final String LINES =
      """
      # The votes.

      [no-vote]
          a server never votes,
          so nobody is elected
      in: monitors
      names: NO_ELECTION VOTE_DENIED_WITHOUT_REASON
      test: raft1 TestReElection3A SEED=3
      near: no leader
      file: raft/Raft.java
        if (canVote) {
      -   vote();
      ...
      + log.append(entry);
        persist();
      """;

  @Test
  void aFileIsReadAsItsFormatSays() throws IOException {
    List<EditedSolution> all = read(LINES);
    assertThat(all).hasSize(1);
    EditedSolution read = all.getFirst();
    assertThat(read.title()).isEqualTo("no-vote");
    assertThat(read.sentence()).isEqualTo("a server never votes, so nobody is elected");
    assertThat(read.base()).isEqualTo(Base.MONITORS);
    assertThat(read.finder().lab().testClass()).isEqualTo("raft.RaftTest");
    assertThat(read.finder().seed()).isEqualTo(3);
    assertThat(read.finder().verdict(suspicion(ViolationKind.VOTE_DENIED_WITHOUT_REASON)))
        .contains(Finder.Verdict.NAMES);
    assertThat(read.finder().verdict(suspicion(ViolationKind.SILENT_LEADER))).isEmpty();
    assertThat(read.finder().verdict("Fatal: no leader")).contains(Finder.Verdict.NEAR);
    assertThat(read.finder().verdict("deadlock")).isEmpty();
    assertThat(read.changes())
        .extracting(change -> change.applyTo("if (canVote) { vote(); } persist();"))
        .containsExactly(
            "if (canVote) { } persist();",
            "if (canVote) { vote(); } log.append(entry);\n persist();");
  }

  @ParameterizedTest
  @CsvSource({
    "[no-vote], no-vote, 3, neither a [title] nor a key with a value",
    "[no-vote], [monitors], 3, there is another solution monitors",
    "in: monitors, in: monitor, 6, there is no solution monitor",
    "test: raft1, test: raft, 8, there is no lab raft",
    "TestReElection3A SEED=3, TestReElection3A 3, 8, 'expected LAB TEST, and perhaps SEED=NUMBER'",
    "names:, name:, 7, 'the key is none of in, test, warning, race, names, near, misleads, file'",
    "raft/Raft.java, raft/Rafft.java, 10, there is no file raft/Rafft.java",
    "file: raft/Raft.java, '', 9, the lines below it belong to no file:",
    "'  persist();', '+ persist();', 13, this change of raft/Raft.java only adds: where?",
  })
  void aWrongLineIsReportedWithItsNumber(String right, String wrong, int line, String message) {
    assertThat(LINES).contains(right);
    assertThatThrownBy(() -> read(LINES.replace(right, wrong)))
        .hasMessage("%s:%d: %s".formatted(folder.resolve("votes.txt"), line, message));
  }

  private static String suspicion(ViolationKind kind) {
    return "suspicious: " + kind.headline("S2");
  }

  private List<EditedSolution> read(String lines) throws IOException {
    Path file = Files.writeString(folder.resolve("votes.txt"), lines);
    return SolutionFile.read(file, Catalogue.bases());
  }

  @Test
  void aChangeThatDoesNotFitIsReportedWithItsPlace() {
    Change change = new Change("raft/X.java", "a b", "c", "votes.txt:7");
    assertThat(change.applyTo("x a\n  b y")).isEqualTo("x c y");
    assertThatThrownBy(() -> change.applyTo("a b a b"))
        .hasMessage("votes.txt:7: raft/X.java must have this text exactly once:\na b");
  }

  @Test
  void aCopyHasNoAssertions() throws IOException {
    String source = "a();\n  assert x > 0\n      : \"x is \" + x;\n  b(); // assert it\n";
    assertThat(EditedSolution.withoutAssertions(source))
        .isEqualTo("a();\n\n\n  b(); // assert it\n");
    for (Path file : WrongSolution.studentsFiles()) {
      assertThat(EditedSolution.of(Base.REFERENCE).source(file))
          .as(file.toString())
          .doesNotContainPattern("\\bassert\\b");
    }
  }
}
