package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the students' documents show is what a student sees: each of their commands is run. */
@Tag("long")
@Tag("soak")
class DocumentsTest {

  private static final Repository ALL_LABS = Repository.make("documents", "PARTS='1 2 3 4 5'");

  private static final String MISTAKE = "mistake ";

  /** By the solution in them. */
  private static final Map<String, Repository> HANDOUTS = new HashMap<>();

  static List<Transcript> transcripts() throws IOException {
    List<Transcript> transcripts = new ArrayList<>();
    for (Path file : ALL_LABS.files()) {
      if (file.toString().endsWith(".md")) {
        transcripts.addAll(Transcript.in(ALL_LABS.folder().resolve(file)));
      }
    }
    return transcripts.stream().filter(transcript -> !transcript.with().isEmpty()).toList();
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void printsWhatTheDocumentShows(Transcript transcript) throws IOException {
    List<String> printed = handoutWith(transcript.with()).type(transcript.typed()).out();

    assertThat(transcript.shows(printed))
        .withFailMessage(
            "%s prints something else (- in the document, + printed):%n%s",
            transcript, String.join("\n", transcript.difference(printed)))
        .isTrue();
  }

  private static Repository handoutWith(String solution) throws IOException {
    Repository known = HANDOUTS.get(solution);
    if (known != null) {
      return known;
    }
    Repository made = ALL_LABS.copy("documents-" + solution.replace(' ', '-'));
    if (solution.equals("reference")) {
      made.withReference();
    } else if (solution.startsWith(MISTAKE)) {
      made.withMistake(solution.substring(MISTAKE.length()));
    } else if (!solution.equals("skeleton")) {
      throw new IllegalArgumentException("there is no solution " + solution);
    }
    HANDOUTS.put(solution, made);
    return made;
  }
}
