package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.MoreOf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every command in the students' documents, and compares its output with the text. */
@Tag("long")
class DocumentsTest {

  private static final HandoutCopy ALL_LABS = HandoutCopy.build("documents", "PARTS='1 2 3 4 5 6'");

  private static final String MUTANT_PREFIX = "mistake ";

  /** Cached by the solution that they contain. */
  private static final Map<String, HandoutCopy> HANDOUTS = new HashMap<>();

  static List<Transcript> transcripts() throws IOException {
    List<Transcript> transcripts = new ArrayList<>();
    for (Path file : ALL_LABS.files()) {
      if (file.toString().endsWith(".md")) {
        transcripts.addAll(Transcript.readAll(ALL_LABS.folder().resolve(file)));
      }
    }
    return transcripts.stream().filter(transcript -> !transcript.solution().isEmpty()).toList();
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  @MoreOf("FirstStepsTest.theFirstTestFailsAsDocumented")
  void printsWhatTheDocumentShows(Transcript transcript) throws IOException {
    List<String> printed = handoutWith(transcript.solution()).run(transcript.fastCommand()).out();

    assertThat(transcript.matches(printed))
        .withFailMessage(
            "%s prints something else (- in the document, + printed):%n%s",
            transcript, String.join("\n", transcript.diff(printed)))
        .isTrue();
  }

  private static HandoutCopy handoutWith(String solution) throws IOException {
    HandoutCopy cached = HANDOUTS.get(solution);
    if (cached != null) {
      return cached;
    }
    HandoutCopy handout = ALL_LABS.copy("documents-" + solution.replace(' ', '-'));
    if (solution.equals("reference")) {
      handout.withReference();
    } else if (solution.startsWith(MUTANT_PREFIX)) {
      handout.withMutant(solution.substring(MUTANT_PREFIX.length()));
    } else if (!solution.equals("skeleton")) {
      throw new IllegalArgumentException("there is no solution " + solution);
    }
    HANDOUTS.put(solution, handout);
    return handout;
  }
}
