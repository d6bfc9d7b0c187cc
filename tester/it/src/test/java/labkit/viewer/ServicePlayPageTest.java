package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
      assertThat(textOf("saved")).contains("SCRIPT=\"" + file + "\" kvraft1");
      assertThat(exportedName()).isEqualTo("my_lecture-storyboard.svg");

      checkFollowsTheFile(file);
      checkSavesAfterLookingElsewhere(file);
      checkOffersTheOldText(file);
      assertThat(browser().problems()).isEmpty();
      browser().open(Files.createFile(folder.resolve("blank.html")), WIDTH, HEIGHT);
    }
  }

  private static String exportedName() {
    return text(
        """
        (() => {
          let name;
          HTMLAnchorElement.prototype.click = function () { name = this.download; };
          document.getElementById('export-storyboard').click();
          return name;
        })()
        """);
  }

  private static void checkFollowsTheFile(Path file) throws IOException {
    Files.writeString(file, "crash S0\ncrash S1\nelect S2\n");
    browser().await("play.shown.text.endsWith('elect S2\\n')");
    assertThat(textOf("result")).isEqualTo("failed");

    // Unsaved changes stay until the user asks for the file.
    act("heal");
    Files.writeString(file, SCRIPT);
    browser().await("!" + element("file-change") + ".hidden");
    assertThat(script()).endsWith("heal\n");
    act("load-file");
    assertThat(script()).isEqualTo(SCRIPT);
    assertThat(isHidden("file-change")).isTrue();
  }

  /** There are two ways back to an unsaved script: Undo, and its draft in the menu. */
  private static void checkSavesAfterLookingElsewhere(Path file) {
    Runnable pickDraft =
        () -> pick("text.startsWith('Draft') && text.endsWith('get C1 two_words')");
    press("End");
    for (Runnable comeBack : List.<Runnable>of(() -> act("undo"), pickDraft)) {
      act("get");
      String mine = script();
      pick("text === 'stale-read'");
      comeBack.run();
      browser().evaluate("play.save()");
      assertThat(file).hasContent(mine);
    }
  }

  private static void checkOffersTheOldText(Path file) throws IOException {
    String old = Files.readString(file);
    press("Home");
    act("heal");
    click("show-editor");
    browser().evaluate(element("name") + ".focus()");
    press("Enter");
    browser().await("document.querySelector('#saved button')");
    assertThat(textOf("saved"))
        .contains("replacing its %d lines with".formatted(old.lines().count()));

    browser().clickOn("#saved button");
    browser().await(element("script") + ".value.includes('ErrMaybe')");
    browser().await(element("saved") + ".textContent.startsWith('Saved')");
    assertThat(file).hasContent(old);
  }

  private static String script() {
    return text(element("script") + ".value");
  }

  private static void pick(String condition) {
    String menu = element("scripts");
    browser()
        .evaluate(
            "[...%s.options].find(({ text }) => %s).selected = true".formatted(menu, condition));
    browser().evaluate(menu + ".onchange()");
    awaitRun();
  }

  private static void act(String button) {
    click(button);
    awaitRun();
  }

  private static void awaitRun() {
    browser().await("!play.isRunning");
    browser().frame();
  }
}
