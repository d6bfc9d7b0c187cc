package labkit.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import mistakes.WrongSolution;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A student drives their cluster on the page of {@code ./lab play}, and edits their Raft. */
class PlayPageTest extends BrowserTest {

  @TempDir private static Path solution;

  private static PlayCommand play;

  @BeforeAll
  static void start() throws IOException {
    WrongSolution.writeReference(solution);
    play = PlayCommand.start("SOLUTION=" + solution, "raft1");
    browser().open(play.address(), 1600, 900);
    browser().await("shown.version > 0");
  }

  @AfterAll
  static void end() {
    if (play != null) {
      play.close();
    }
  }

  /** Clicks a button in the row of a server. */
  private static void click(int server, String button) {
    browser()
        .evaluate(
            "[...document.querySelectorAll('#servers tr')[%d].querySelectorAll('button')]"
                    .formatted(server)
                + ".find((each) => each.textContent === '%s').click()".formatted(button));
  }

  private static void type(String script) {
    browser().evaluate("element('script').value = `%s`; run()".formatted(script));
  }

  private static String script() {
    return text("element('script').value");
  }

  @Test
  void clicksWriteTheScriptAndShowWhatItDoes() {
    type("elect S0");
    click(1, "Elect");
    browser().await("document.querySelectorAll('#servers tr')[1].innerText.includes('leader t2')");
    click(1, "Submit");
    browser().await("picture().states().includes('applied 1')");
    assertThat(script()).isEqualTo("elect S0\nelect S1\nwait 0.1\nsubmit S1 x1\nwait 0.1\n");

    browser().evaluate("element('back').click()");
    assertThat(script()).isEqualTo("elect S0\nelect S1\nwait 0.1\n");
    browser().evaluate("document.querySelector('[name=S1]').click(), element('partition').click()");
    assertThat(script()).endsWith("partition S1 | S0 S2\nwait 0.1\n");
    assertThat(browser().problems()).isEmpty();
  }

  @Test
  void aMessageThatIsClickedGetsLost() {
    type("elect S0\nwait 0.5");
    String sent = "shown.data.messages.sentMicros.findIndex((at) => at > 150000)";
    browser().await("shown.data.endMicros > 500000");
    browser()
        .evaluate(
            """
            (() => {
              const { kinds, kind, from, to, sentMicros } = shown.data.messages;
              const i = %s;
              const words = `lose ${kinds[kind[i]].name} from S${from[i]} to S${to[i]}`;
              element('script').value =
                  withActionAt(element('script').value, words, sentMicros[i], shown.data.script);
              globalThis.before = JSON.stringify(sentMicros.slice(0, i + 1));
              globalThis.place = i;
              return run();
            })()
            """
                .formatted(sent));
    browser().await("shown.data.script.length === 4");
    assertThat(number("shown.data.messages.lostMicros[place]")).isPositive();
    assertThat(text("JSON.stringify(shown.data.messages.sentMicros.slice(0, place + 1))"))
        .as("all before it is as it was")
        .isEqualTo(text("before"));
  }

  @Test
  void anEditedSolutionRunsTheSameScript() throws IOException {
    type("elect S0\nsubmit S0 x");
    Path raft = solution.resolve("raft/Raft.java");
    String right = Files.readString(raft);
    String begin = "return new StartResult(log.lastIndex()";
    assertThat(right).contains(begin);

    Files.writeString(raft, right.replace(begin, "retur new StartResult(log.lastIndex()"));
    browser().await("element('problem').textContent.includes('error: not a statement')");

    Files.writeString(raft, right.replace(begin, "System.exit(3); " + begin));
    browser().await("element('problem').textContent.includes('System.exit(3)')");

    Files.writeString(raft, right.replace(begin, "System.out.println(\"<b>hello\"); " + begin));
    browser().await("element('printed').textContent === '<b>hello'");
    assertThat(script()).isEqualTo("elect S0\nsubmit S0 x");
  }

  /** WSL 2 relays only IPv4 sockets to the browser on Windows. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void theServerListensOnAnIpv4Socket() throws IOException {
    assertThat(Files.readString(Path.of("/proc/net/tcp")))
        .contains("0100007F:%04X 00000000:0000 0A".formatted(play.address().getPort()));
  }

  @Test
  void buttonsKeepComments() {
    type("servers 3 # few\nelect S0 # first\nwait 1 # settle");
    browser().evaluate("document.querySelector('[data-wait]').click()");
    assertThat(script()).endsWith("wait 1 # settle\nwait 0.1\n");

    browser().evaluate("element('count').value = 5, element('count').onchange()");
    click("back");
    assertThat(script()).isEqualTo("servers 5 # few\n# first\n# settle\n");

    assertThat(text("withActionAt('wait 1 # why', 'heal', 500100, [{line: 1, atMicros: 0}])"))
        .isEqualTo("wait 0.5 # why\nheal\nwait 0.5\n");
  }

  @Test
  void aDraftSurvivesReloadStartWithAndClosingTheTab() {
    String draft = "wait 0.1 # " + UUID.randomUUID();
    browser().evaluate("element('script').select()");
    browser().type(draft);

    browser().follow("({ click: () => location.reload() })");
    browser().await("shown.version > 0");
    assertThat(script()).isEqualTo(draft);

    startWith("label === 'minority'");
    assertThat(script()).doesNotContain(draft).contains("partition");

    browser().await("unsent.size === 0");
    browser().open(play.address(), 1600, 900);
    browser().await("shown.version > 0");
    startWith("label.startsWith('draft')");
    assertThat(script()).isEqualTo(draft);
    assertThat(browser().problems()).isEmpty();
  }

  private static void startWith(String condition) {
    browser()
        .evaluate(
            "[...element('scripts').options].find(({ label }) => %s).selected = true"
                .formatted(condition));
    browser().evaluate("element('scripts').onchange()");
  }

  @Test
  void aScriptThatIsTooLargeIsRefusedAndStaysInTheEditor() {
    browser().evaluate("element('script').value = '#'.repeat(300000); run()");
    assertThat(textOf("problem")).contains("100,000");

    browser().evaluate("element('name').value = 'large'; save()");
    assertThat(textOf("said")).isEqualTo("Not saved.");
    assertThat(script()).hasSize(300_000);

    type("wait 1");
    browser().await("unsent.size === 0");
    browser().open(play.address(), 1600, 900); // forgets the refusals in the browser's console
    browser().await("shown.version > 0");
  }
}
