package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import labkit.FileTree;
import labkit.rules.RuleChange;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;

/** The list of the tester's guards is complete, and each entry is in use. */
class RuleChangeTest {

  @Test
  void everyGuardHasANameAndEveryNameAGuard() throws IOException {
    Map<String, String> sources = mainSources();

    // A plan and a table of choices state their own version, and need a default.
    assertThat(sources.keySet())
        .filteredOn(name -> sources.getOrDefault(name, "").contains("Rules.V1_"))
        .containsExactlyInAnyOrder("RuleChange", "Plan", "ChoiceTable");
    assertThat(RuleChange.values())
        .allMatch(change ->
            sources.values().stream().anyMatch(it -> it.contains("RuleChange." + change)));
  }

  /** The tester's main Java files, by class name. */
  private static Map<String, String> mainSources() throws IOException {
    Map<String, String> sources = new HashMap<>();
    for (Path file : FileTree.files(Path.of("tester"))) {
      if (file.toString().contains("/src/main/") && file.toString().endsWith(".java")) {
        String name = StringUtils.substringBefore(file.getFileName().toString(), ".");
        sources.merge(name, Files.readString(file), String::concat);
      }
    }
    return sources;
  }
}
