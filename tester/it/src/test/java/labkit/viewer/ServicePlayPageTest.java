package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A lecturer opens their own script for the key/value service, acts on it and saves it. */
class ServicePlayPageTest extends BrowserTest {

  private static final String SCRIPT =
      """
      # Was b written?

      elect S0
      put C0 k a 0
      await C0 got OK
      lose reply to put from C0 to S0
      put C0 k b 1
      await C0 got ErrMaybe
      """;

  @Test
  void opensAtTheQuestionAndSavesToTheFileThatItCameFrom() throws IOException {
    Path file = Files.writeString(folder.resolve("my lecture.play"), SCRIPT);
    try (PlayCommand play = PlayCommand.start("SCRIPT=" + file, "kvraft1")) {
      browser().open(play.address(), WIDTH, HEIGHT); // while the solution is still compiling
      browser().await("play.shown.data");
      browser().frame();
      assertThat(textOf("caption")).startsWith("Question: Was b written?");
      assertThat(text("page.storyboardSvg()")).contains("v1 → OK", "v1 → ErrVersion");

      press("End");
      act("put");
      browser().evaluate(element("request-key") + ".value = 'two words'");
      browser().evaluate(element("client") + ".value = 'C1'");
      act("get");
      browser().evaluate("play.save()");

      assertThat(file).content().startsWith(SCRIPT).contains("put C0 k x1 2", "get C1 two_words");
      assertThat(textOf("result")).isEqualTo("passed");
      assertThat(browser().problems()).isEmpty();
      browser().open(Files.createFile(folder.resolve("blank.html")), WIDTH, HEIGHT);
    }
  }

  private static void act(String button) {
    click(button);
    browser().await("!play.isRunning");
    browser().frame();
  }
}
