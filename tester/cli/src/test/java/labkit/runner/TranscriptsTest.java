package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.commons.lang3.StringUtils.substringAfter;
import static org.apache.commons.lang3.StringUtils.substringBefore;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.GoldenFile;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;
import org.apache.commons.lang3.Validate;
import org.apache.commons.text.StringTokenizer;
import org.apache.commons.text.matcher.StringMatcherFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the wording and order of what the runner prints, without starting a process. A transcript
 * has three kinds of input, and {@code make golden} rewrites all of its other lines:
 *
 * <pre>
 * # a comment
 * &gt; TestA: fails no leader     a rule for {@link ScriptedTests}
 * $ SEEDS=1-3 run -failfast    a command: run, with variables and flags, or cat FILE
 * </pre>
 *
 * <p>{@code $TMP} is an empty folder. Real times appear as #, but simulated ones are exact. XML
 * reports appear without their description of the machine.
 */
@Tag("golden")
class TranscriptsTest {

  private static final Path FOLDER = Path.of("tester/cli/src/test/transcripts");

  private final ScriptedTests machine = new ScriptedTests();

  @TempDir private Path temp;

  static List<Path> transcripts() throws IOException {
    return FileTree.files(FOLDER);
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void printsWhatTheTranscriptSays(Path file) throws Exception {
    StringBuilder actual = new StringBuilder();
    String previous = "#";
    for (String line : Files.readAllLines(file).stream().filter(it -> isInput(it)).toList()) {
      boolean continuesBlock =
          previous.startsWith("#") || (previous.startsWith(">") && line.startsWith(">"));
      actual.append(continuesBlock ? "" : "\n").append(line).append('\n');
      if (line.startsWith(">")) {
        machine.add(line.substring(2));
      } else if (line.startsWith("$")) {
        String output = execute(line.substring(2).replace("$TMP", temp.toString()));
        assertThat(output.lines()).as("output that looks like input").noneMatch(it -> isInput(it));
        actual.append(output.replace(temp.toString(), "$TMP"));
      }
      previous = line;
    }
    GoldenFile.assertMatches(file, actual.toString());
  }

  private static boolean isInput(String line) {
    return line.matches("[#>$] .*");
  }

  private String execute(String command) throws Exception {
    List<String> words =
        new StringTokenizer(command, ' ')
            .setQuoteMatcher(StringMatcherFactory.INSTANCE.quoteMatcher())
            .getTokenList();
    if (words.getFirst().equals("cat")) {
      return withoutRealTimes(Files.readString(Path.of(words.getLast())).strip() + "\n")
          .replaceAll("<property name=\"(java|os)\\.[^>]*>", "");
    }
    int run = words.indexOf("run");
    Validate.isTrue(run >= 0, "not a command: %s", command);
    Map<String, String> variables = new HashMap<>();
    for (String assignment : words.subList(0, run)) {
      variables.put(substringBefore(assignment, "="), substringAfter(assignment, "="));
    }
    List<String> arguments = new ArrayList<>(words.subList(run + 1, words.size()));
    arguments.addFirst(ScriptedTests.PACKAGE + ".LabTest");
    try {
      return run(Flags.parse(variables, arguments, launch()));
    } catch (UsageException e) {
      return "usage error: " + e.getMessage() + "\n";
    }
  }

  private Launch launch() {
    return new Launch(
        ProjectLayout.CURRENT,
        "make",
        /* classPath= */ "",
        /* isTerminal= */ false,
        /* isRealTimeOnly= */ false,
        /* debugPort= */ 0,
        /* workerOptions= */ List.of(),
        machine);
  }

  private static String run(Flags flags) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    TestCommand command = TestCommand.embedded(flags, out);
    try {
      int status = command.run(Main.Hooks.NONE);
      String text = out.toString(UTF_8);
      boolean areTimesSimulated = flags.sim && !flags.isSweep() && !flags.json;
      return (areTimesSimulated ? text : withoutRealTimes(text))
          + (status == 0 ? "" : "exit status " + status + "\n");
    } finally {
      command.stopWorkers();
    }
  }

  private static String withoutRealTimes(String text) {
    return text.replaceAll("\\d+\\.\\d+( ?s)\\b", "#$1")
        .replaceAll("(\"Elapsed\":)[\\d.E-]+", "$1#")
        .replaceAll("(\"Time\":| (?:time|timestamp|hostname)=)\"[^\"]*\"", "$1\"#\"");
  }
}
