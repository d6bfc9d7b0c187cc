package labkit.script;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.ProjectLayout;
import labkit.script.Action.Elect;
import labkit.script.Action.Partition;
import labkit.script.Action.Submit;
import labkit.script.Action.Wait;
import labkit.script.Script.Role;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("golden")
class ScriptReadingTest {

  private static final String TEXT = "# Für S1\r\nelect S1 \t # it leads\r\n\r\nsubmit S1 größer";

  @TempDir private Path folder;

  private static Script parse(String text) throws ScriptException {
    return Script.parse(new ScriptFile("a.play", text));
  }

  @Test
  void parsesActionsWithTheirLineNumbers() throws ScriptException {
    Script script = parse("format 1\n\nservers 5\nwait 0.25\npartition S4 | S0 S1 | S2 S3");
    assertThat(script.servers()).isEqualTo(5);
    assertThat(script.lines().stream().map(Script.Line::number)).containsExactly(3, 4, 5);
    assertThat(script.lines().get(1).action()).isEqualTo(new Wait(Duration.ofMillis(250)));
    assertThat(script.lines().get(2).action())
        .isEqualTo(new Partition(List.of(List.of(4), List.of(0, 1), List.of(2, 3))));
  }

  static Stream<byte[]> saved() {
    return Stream.of(
        TEXT.getBytes(UTF_8),
        TEXT.replace("\r\n", "\n").getBytes(UTF_8),
        TEXT.replace("\r\n", "\r").getBytes(UTF_8),
        ("\uFEFF" + TEXT).getBytes(UTF_8),
        ("\uFEFF" + TEXT).getBytes(UTF_16LE),
        ("\uFEFF" + TEXT).getBytes(UTF_16BE));
  }

  @Test
  void refusesAnotherEncoding() throws IOException {
    Path file = Files.writeString(folder.resolve("a.play"), TEXT, Charset.forName("windows-1252"));

    assertThatThrownBy(() -> ScriptFile.of(file))
        .isInstanceOf(ScriptException.class)
        .hasMessageContainingAll("a.play", "save it as UTF-8");
  }

  @ParameterizedTest
  @MethodSource("saved")
  void readsFilesAsEditorsSaveThem(byte[] bytes) throws IOException, ScriptException {
    Path file = Files.write(folder.resolve("a.play"), bytes);
    assertThat(Script.parse(ScriptFile.of(file)).lines())
        .containsExactly(
            new Script.Line(2, "elect S1", new Elect(1), false, Role.ACTION, Duration.ZERO),
            new Script.Line(
                4, "submit S1 größer", new Submit(1, "größer"), false, Role.ACTION, Duration.ZERO));
  }

  @Test
  void reportsEachErrorInOneLine() {
    String lines =
        """
        jump S1
        Elect S1
        elect S3
        elect
        elect S1 S2
        crash S1 S1
        wait -1
        wait 61
        partition S0 | S1
        partition S0 S1 S2
        submit S0 "a b"
        try expect S1 leads
        await
        await agreement
        await S0 leads within 61
        expect S0 leads within x
        format 2
        servers 10
        join C0 G2
        """;
    StringBuilder errors = new StringBuilder();
    for (String line : lines.lines().toList()) {
      String error = errorOf(() -> parse("# first\n" + line));
      assertThat(error).startsWith("a.play:2: ").hasLineCount(1);
      errors.append(line).append("\n    ").append(error).append('\n');
    }
    GoldenFile.assertMatches("script-errors/lines", errors.toString());
  }

  private static String errorOf(ThrowingCallable reading) {
    return String.valueOf(
        assertThatExceptionOfType(ScriptException.class).isThrownBy(reading).actual().getMessage());
  }

  /** One server and its clients, as in Lab 2. */
  @Test
  void rejectsAnotherLabsActions() {
    Grammar grammar =
        Grammar.of(
            "kvsrv",
            action -> action instanceof Action.OfNetwork || action instanceof Action.OfClients);
    String errors =
        Stream.of("expect agreement", "lose put from C0 to S1", "lose put", "jump")
            .map(line ->
                line
                    + "\n    "
                    + errorOf(() -> Script.parse(new ScriptFile("a.play", line), grammar)))
            .collect(Collectors.joining("\n"));
    GoldenFile.assertMatches("script-errors/other-lab", errors);
  }

  @ParameterizedTest
  @CsvSource({
    "expect S1 leads,            EXPECT, 0",
    "expect S1 leads within 2.5, EXPECT, 2500",
    "await S1 leads,             AWAIT,  10000",
    "try await S1 leads within 1, AWAIT, 1000"
  })
  void aConditionCanHaveATimeout(String text, Role role, long timeoutMs) throws ScriptException {
    Script.Line line = parse(text).lines().getFirst();
    assertThat(line.action()).isEqualTo(new Action.ExpectLeader(1, true));
    assertThat(line.role()).isEqualTo(role);
    assertThat(line.timeout()).isEqualTo(Duration.ofMillis(timeoutMs));
  }

  @Test
  void modifiersAreStillValidAsValues() throws ScriptException {
    assertThat(parse("expect S1 has applied within at 2").lines().getFirst().action())
        .isEqualTo(new Action.ExpectApplied(1, "within", 2));
    assertThat(parse("put C0 await within 5").lines().getFirst().action())
        .isEqualTo(new Action.Put(0, "await", "within", 5));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "submit\u00A0S1\u202Fx\u00A0# comment",
        "\u3000submit\u2003S1 x\u200B",
        "\uFEFFsub\u00ADmit \u200ES1 x\u200D",
        "submit S1 x # a comment with\u2028a line separator"
      })
  void readsTextPastedFromAWebPage(String line) throws ScriptException {
    assertThat(parse(line).lines().getFirst().action()).isEqualTo(new Submit(1, "x"));
  }

  @Test
  void folderAcceptsWindowsFileNamesAndIgnoresHiddenFiles() throws IOException, ScriptException {
    for (String name : List.of("a.play", "B.PLAY", "c.play.txt", "._a.play", "a.play~", "x.md")) {
      Files.writeString(folder.resolve(name), "heal");
    }
    Files.createSymbolicLink(folder.resolve(".#a.play"), Path.of("nowhere"));
    Files.createDirectory(folder.resolve("old.play"));
    assertThat(ScriptFile.find(CURRENT, folder, "raft"))
        .extracting(ScriptFile::name)
        .containsExactly("B.PLAY", "a.play", "c.play.txt");

    Files.writeString(folder.resolve("d.play.rtf"), "{\\rtf1 heal}");
    assertThatThrownBy(() -> ScriptFile.find(CURRENT, folder, "raft"))
        .isInstanceOf(ScriptException.class)
        .hasMessageContaining("d.play.rtf");
  }

  @Test
  void onlyABareNameFallsBackToTheBundledScripts() throws ScriptException {
    assertThat(ScriptFile.find(CURRENT, Path.of("minority"), "raft")).hasSize(1);
    assertThat(ScriptFile.find(CURRENT, Path.of("scripts/raft/minority"), "raft")).hasSize(1);
    for (String path : List.of("no/such/minority.play", "./minority", "/minority.play")) {
      assertThatThrownBy(() -> ScriptFile.find(CURRENT, Path.of(path), "raft"))
          .isInstanceOf(ScriptException.class)
          .hasMessageContaining(path);
    }
  }

  @Test
  void everyBundledScriptSkipsIfUnreachable() throws IOException, ScriptException {
    try (Stream<Path> files = Files.walk(Path.of("scripts"))) {
      for (Path file : files.filter(ScriptFile::isNamedLikeScript).toList()) {
        assertThat(Script.parse(ScriptFile.of(file)).has(Action.SkipIfScenarioNotReached.class))
            .as("%s", file)
            .isTrue();
      }
    }
  }

  @Test
  void settingsComeFirstAndOnce() {
    String errors =
        Stream.of("heal\nservers 5", "servers 5\nservers 3", "heal\nformat 1")
            .map(text -> errorOf(() -> parse(text)))
            .collect(Collectors.joining("\n"));
    assertThat(errors.lines()).allMatch(error -> error.startsWith("a.play:2: "));
    GoldenFile.assertMatches("script-errors/settings", errors);
  }

  @Test
  void rejectsFilesThatAreNotScripts() throws IOException {
    Path large = Files.writeString(folder.resolve("large"), "x".repeat(200_000));
    Path empty = Files.createDirectory(folder.resolve("empty"));
    String errors =
        String.join(
            "\n",
            errorOf(() -> ScriptFile.of(large)),
            errorOf(() -> ScriptFile.find(CURRENT, empty, "raft")),
            errorOf(() -> parse("heal\n".repeat(2001))),
            errorOf(() -> parse("# nothing")));
    GoldenFile.assertMatches("script-errors/files", errors.replace(folder + File.separator, ""));

    assertThat(errorOf(() -> parse("\u001B[2J" + "x".repeat(9_000))))
        .startsWith("a.play:1: ")
        .contains("'?[2Jxxx")
        .hasSizeLessThan(450);
    assertThat(errorOf(() -> ScriptFile.find(CURRENT, Path.of("no-such"), "raft")))
        .contains("no-such", "scripts/raft", "figure-8");
  }

  @Test
  void manualShowsEveryExample() throws IOException {
    String manual =
        Files.readString(Path.of("docs", "students", "script-reference.md")).replace("\\|", "|");
    for (Syntax syntax : Syntax.ALL) {
      assertThat(manual).contains("`" + syntax.example() + "`");
    }
  }

  @Test
  void everyLineInTheManualsTablesParses() throws IOException, ScriptException {
    String manual = Files.readString(Path.of("docs", "students", "script-reference.md"));
    List<String> examples =
        manual
            .substring(0, manual.indexOf("## Format and limits"))
            .lines()
            .filter(row -> row.startsWith("| `"))
            .map(row -> row.substring("| `".length(), row.indexOf("` | ")).replace("\\|", "|"))
            .flatMap(cell -> Stream.of(cell.split("`, `", -1)))
            .toList();

    assertThat(examples).hasSizeGreaterThan(50);
    for (String line : examples) {
      boolean isSize = line.startsWith("servers") || line.startsWith("groups");
      assertThat(parse((isSize ? "" : "servers 5\ngroups 2\n") + line).lines()).isNotEmpty();
    }
  }

  @Test
  void padsCommandsAndValuesUpToALimit() throws ScriptException {
    assertThat(parse("submit S0 x padded to 3\nput C0 k value 7 padded to 3").lines())
        .extracting(Script.Line::action)
        .containsExactly(new Action.Submit(0, "x.."), new Action.Put(0, "k", "value", 7));
    assertThat(errorOf(() -> parse("submit S0 x padded to 100001"))).contains("at most 100000");
  }

  @Test
  void everyExampleParses() throws ScriptException {
    for (Syntax syntax : Syntax.ALL) {
      String settings =
          syntax.exampleAction() instanceof Action.Setting ? "" : "servers 5\ngroups 2\n";
      assertThat(parse(settings + syntax.example()).lines().getLast().action())
          .isEqualTo(syntax.exampleAction());
    }
  }

  @Test
  void aBareNameFindsAScriptDirectlyInTheScriptsFolder() throws IOException, ScriptException {
    ProjectLayout project = new ProjectLayout(folder);
    Files.createDirectories(project.scripts().resolve("raft"));
    Files.writeString(project.scripts().resolve("mine.play"), "heal");
    assertThat(ScriptFile.find(project, Path.of("mine"), "raft"))
        .containsExactly(new ScriptFile("mine.play", "heal"));

    Files.writeString(project.scripts().resolve("raft/mine.play"), "wait 1");
    assertThat(ScriptFile.find(project, Path.of("mine"), "raft"))
        .containsExactly(new ScriptFile("mine.play", "wait 1"));
  }
}
