package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageScriptTest {

  private static String link(String main, String other) throws IOException {
    return PageScript.link("main.js", name -> name.equals("main.js") ? main : other);
  }

  @Test
  void putsEachModuleOnceAfterItsImports() throws IOException {
    Map<String, String> modules =
        Map.of(
            "main.js",
            "import {\n  b,\n} from './views/b.js';\nimport { c } from './data/c.js';\nconst a = b();\n",
            "views/b.js",
            "import { c } from '../data/c.js';\nexport function b() {}\n",
            "data/c.js",
            "export const c = 1;\n");
    String script = PageScript.link("main.js", name -> Objects.requireNonNull(modules.get(name)));
    assertThat(script)
        .containsOnlyOnce("const c")
        .containsSubsequence("const c", "\nfunction b()", "\nconst a = b();")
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
