package handout;

import static handout.HandoutCopy.ALL_LABS;
import static handout.HandoutCopy.DEFAULT_LABS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every command in the students' documents, and compares its output with the text. */
@Tag("long")
@Tag("concurrent")
class DocumentsTest {

  private static final String MUTANT_PREFIX = "mistake ";

  /** Cached by their labs and the solution that they contain. */
  private static final Map<String, HandoutCopy> HANDOUTS = new HashMap<>();

  /** Each transcript, with the labs of the handout to run it in. */
  static List<Arguments> transcripts() throws IOException {
    HandoutCopy all = HandoutCopy.shared(ALL_LABS);
    List<Path> inDefaultHandout = HandoutCopy.shared(DEFAULT_LABS).files();
    List<Arguments> transcripts = new ArrayList<>();
    for (Path file : all.files()) {
      if (file.toString().endsWith(".md")) {
        // The default handout is quicker, because its JVM caches are already recorded.
        String parts = inDefaultHandout.contains(file) ? DEFAULT_LABS : ALL_LABS;
        Transcript.readAll(all.folder().resolve(file)).stream()
            .filter(transcript -> !transcript.solution().isEmpty())
            .forEach(transcript -> transcripts.add(arguments(transcript, parts)));
      }
    }
    return transcripts;
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void printsWhatTheDocumentShows(Transcript transcript, String parts) throws IOException {
    List<String> printed =
        handoutWith(parts, transcript.solution()).run(transcript.fastCommand()).out();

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
