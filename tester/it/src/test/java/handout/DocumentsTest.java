package handout;

import static handout.HandoutCopy.ALL_LABS;
import static handout.HandoutCopy.DEFAULT_LABS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.files.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every command in the students' documents, and compares its output with the text. */
@Tag("long")
@Tag("concurrent")
class DocumentsTest {

  private static final String MUTANT_PREFIX = "mistake ";

  private static final Path TEMPLATES = Path.of("src", "handout");

  /** Cached by their labs and the solution that they contain. */
  private static final Map<String, HandoutCopy> HANDOUTS = new HashMap<>();

  /** Each transcript, with the labs of the handout to run it in. */
  static List<Arguments> transcripts() throws IOException {
    List<Path> inDefaultHandout = HandoutCopy.shared(DEFAULT_LABS).files();
    // A handout adapts a page to its labs, so the kit's own version has the most transcripts.
    Set<Path> pages = new TreeSet<>(inDefaultHandout);
    pages.addAll(FileTree.entries(Path.of("docs")));
    FileTree.files(TEMPLATES).forEach(file -> pages.add(TEMPLATES.relativize(file)));
    List<Arguments> transcripts = new ArrayList<>();
    for (Path page : pages) {
      Path source = Files.exists(TEMPLATES.resolve(page)) ? TEMPLATES.resolve(page) : page;
      if (page.toString().endsWith(".md") && Files.exists(source)) {
        String parts = inDefaultHandout.contains(page) ? DEFAULT_LABS : ALL_LABS;
        Transcript.readAll(source).stream()
            .filter(transcript -> !transcript.solution().isEmpty())
            .forEach(transcript -> transcripts.add(arguments(transcript, parts)));
      }
    }
    return transcripts;
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void printsWhatTheDocumentShows(Transcript transcript, String parts) throws IOException {
    // A second worker would take longer to warm up than these sweeps take.
    String jobs = transcript.command().contains("SEEDS=") ? "J=1 " : "";
    List<String> printed =
        handoutWith(parts, transcript.solution()).run(jobs + transcript.fastCommand()).out();

    assertThat(transcript.matches(printed))
        .withFailMessage(
            "%s prints something else (- in the document, + printed):%n%s",
            transcript, String.join("\n", transcript.diff(printed)))
        .isTrue();
  }

  private static HandoutCopy handoutWith(String parts, String solution) throws IOException {
    String name = String.join("-", "documents", parts, solution).replace(' ', '-');
    HandoutCopy cached = HANDOUTS.get(name);
    if (cached != null) {
      return cached;
    }
    HandoutCopy handout = HandoutCopy.shared(parts).copy(name).withJvmCaches();
    if (solution.equals("reference")) {
      handout.withReference();
    } else if (solution.startsWith(MUTANT_PREFIX)) {
      handout.withMutant(solution.substring(MUTANT_PREFIX.length()));
    } else if (!solution.equals("skeleton")) {
      throw new IllegalArgumentException("there is no solution " + solution);
    }
    HANDOUTS.put(name, handout);
    return handout;
  }
}
