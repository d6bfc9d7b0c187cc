package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageScriptTest {

  private static String link(String main, String other) throws IOException {
    return PageScript.link("main.js", name -> name.equals("main.js") ? main : other);
  }

  @Test
  void putsAModuleAfterItsImportsEvenInACycle() throws IOException {
    String script =
        link(
            "import {\n  b,\n} from './other.js';\nexport const a = b();\n",
            "import { a } from './main.js';\nexport function b() {}\n");
    assertThat(script)
        .containsSubsequence("\nfunction b()", "\nconst a = b();")
        .doesNotContain("import", "export");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "import { b } from './other.js';\nfunction helper() {}\n",
        "import { b as c } from './other.js';\n",
        "import * as other from './other.js';\n",
        "export default 1;\n"
      })
  void rejectsWhatWouldMeanSomethingElseInOneScope(String main) {
    assertThatIOException()
        .isThrownBy(() -> link(main, "export const b = 1;\nfunction helper() {}\n"))
        .withMessageContaining("main.js");
  }
}
