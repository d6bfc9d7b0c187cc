package labkit.handout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.Lab;
import labkit.TextFile;

/**
 * The first command that a lab's students run. It comes from the table in Getting started, so that
 * this page, the handout's README and {@code make handout} agree.
 *
 * @param failure what the test prints for the skeleton, in Markdown; empty for a lab without a row
 */
record FirstTest(String command, Optional<String> failure) {

  private static final Path PAGE = Path.of("docs", "students", "getting-started.md");
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| \\[[^]]*]\\((\\S+)\\) \\| `(make [^`]*)` \\| (.*) \\|$");

  static FirstTest of(Lab lab) throws IOException {
    return ROW.matcher(TextFile.read(lab.project().root().resolve(PAGE)))
        .results()
        .filter(row ->
            PAGE.resolveSibling(row.group(1)).normalize().equals(LabPages.pageOf(lab.part())))
        .map(row -> new FirstTest(row.group(2), Optional.of(row.group(3))))
        .findFirst()
        .orElseGet(() -> new FirstTest("make SIM=1 " + lab.name(), Optional.empty()));
  }

  /** The command and its outcome, for the README. */
  String toMarkdown() {
    return "```\n%s\n```\n\nThe skeleton compiles, but fails %s."
        .formatted(command, failure.map(text -> "with " + text).orElse("until you fill it in"));
  }
}
