package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.runner.ShellCommand;
import mutants.LabRunner;
import mutants.Patch;
import mutants.PatchedSolution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows real failures through the Code view, by clicking as a student would. */
@Tag("long")
class CodeViewTest extends BrowserTest {

  private static final Path SCREENSHOTS = Path.of("target", "screenshots");

  /** A reply goes to whoever is waiting for the clerk, even if it is for an earlier request. */
  private static final List<Patch> WAITER_PER_CLERK =
      List.of(
          new Patch("kvraft/KvServer.java", "PutArgs.class);", "PutArgs.class, Request.class);"),
          new Patch(
              "kvraft/KvServer.java",
              "import java.util.Map;",
              "import java.util.Map;\nimport java.util.concurrent.*;"),
          new Patch(
              "kvraft/KvServer.java",
              "private GetReply doGet(",
              """
              record Request(long clerk, Object args) {} // </script><b id="injected">

                private final Map<Long, CompletableFuture<GetReply>> waiters = new ConcurrentHashMap<>();

                public GetReply request(Request request) {
                  CompletableFuture<GetReply> waiter = new CompletableFuture<>();
                  waiters.put(request.clerk, waiter);
                  rsm.submit(request);
                  return waiter.getNow(new GetReply("", 0, Err.ErrWrongLeader));
                }

                private GetReply answer(Request request) {
                  Object result = doOp(request.args);
                  GetReply reply = result instanceof PutReply put ? new GetReply("", 0, put.err()) : (GetReply) result;
                  CompletableFuture<GetReply> waiter = waiters.get(request.clerk);
                  if (waiter == null) {
                    return reply;
                  }
                  waiter.complete(reply);
                  return reply;
                }

                private GetReply doGet(\
              """),
          new Patch(
              "kvraft/KvServer.java",
              "case GetArgs get ->",
              "case Request request -> answer(request);\n      case GetArgs get ->"),
          new Patch(
              "kvraft/Clerk.java",
              "private int leader;",
              "private int leader;\n  private final long id = new java.util.Random().nextLong();"),
          new Patch(
              "kvraft/Clerk.java",
              "\"KvServer.get\", new GetArgs(key)",
              "\"KvServer.request\", new KvServer.Request(id, new GetArgs(key))"),
          new Patch(
              "kvraft/Clerk.java",
              "Response<PutReply> response = callLeader(\"KvServer.put\", args, PutReply.class, PutReply::err);",
              "var response = callLeader(\"KvServer.request\", new KvServer.Request(id, args), GetReply.class, GetReply::err);"));

  /** A String does not keep bytes that are not valid UTF-8. */
  private static final List<Patch> INDEX_STORED_AS_TEXT =
      List.of(
          new Patch(
              "rsm/Rsm.java",
              "import java.util.Map;",
              "import java.util.Map;\nimport java.nio.ByteBuffer;"),
          new Patch(
              "rsm/Rsm.java",
              "stateMachine.restore(persister.readSnapshot());",
              "restore(persister.readSnapshot());"),
          new Patch(
              "rsm/Rsm.java",
              "private int opsSinceSnapshot;",
              """
              private int opsSinceSnapshot;
                private int lastApplied;

                private record Image(String applied, byte[] state) {}

                private byte[] save() {
                  byte[] index = ByteBuffer.allocate(4).putInt(Integer.reverseBytes(lastApplied)).array();
                  return Codec.encode(new Image(new String(index), stateMachine.snapshot()));
                }\
              """),
          new Patch(
              "rsm/Rsm.java",
              "raft.snapshot(index, stateMachine.snapshot());",
              "raft.snapshot(index, save());"),
          new Patch(
              "rsm/Rsm.java",
              "opsSinceSnapshot++;",
              "if (index <= lastApplied) {\n      return;\n    }\n    lastApplied = index;\n    opsSinceSnapshot++;"),
          new Patch(
              "rsm/Rsm.java",
              "stateMachine.restore(snapshot);",
              """
              Image image = Codec.decode(snapshot, Image.class);
                  lastApplied = Integer.reverseBytes(ByteBuffer.wrap(image.applied().getBytes()).getInt());
                  stateMachine.restore(image.state());\
              """));

  private Path page() {
    return folder.resolve("page.html");
  }

  /** Runs a test or a script, opens its page, and returns what the run has printed. */
  private String openPage(String name, List<Patch> bug, String target, String... flags) {
    String printed =
        LabRunner.replay(PatchedSolution.ofReference(name, bug), target, page(), flags);
    openPageOf(printed);
    return printed;
  }

  private void openPageOf(String printed) {
    assertThat(page()).as(printed).exists();
    browser().open(page(), WIDTH, HEIGHT);
  }

  private static void goToCode() {
    browser().clickOn("#go-to-code");
    browser().frame();
  }

  private static void follow(String selector) {
    browser().clickOn("#code " + selector);
    browser().frame();
  }

  private static String currentLine() {
    return texts("#code-source .current code").getFirst().strip();
  }

  private static void checkBothThemes(String name) throws IOException {
    for (String scheme : List.of("dark", "light")) {
      browser().prefer(scheme);
      browser().frame();
      Files.write(
          Files.createDirectories(SCREENSHOTS).resolve(name + "-" + scheme + ".png"),
          browser().png());
      assertAccessible();
    }
  }

  @Test
  void followsAReplyToTheLineThatHandedItOver() throws Exception {
    Path sources = folder.resolve("src");
    PatchedSolution.ofReference("waiter-per-clerk", WAITER_PER_CLERK).write(sources);
    // This test goes through make, which has to supply the sources that the view shows.
    String printed =
        ShellCommand.run(
                "make SIM=1 SEED=1 SOLUTION=%s VIS_FILE=%s RUN='-run TestTorturePuts4B' torture4"
                    .formatted(sources, page()))
            .text();
    openPageOf(printed);
    goToCode();
    assertThat(printed).containsOnlyOnce("seed 1: Fatal: ");
    assertThat(textOf("code-title")).startsWith("Clerk.get ");

    assertThat(texts("#code .wrong")).singleElement().asString().contains("returns GetReply");
    follow(".wrong .content");
    assertThat(currentLine()).isEqualTo("waiter.complete(reply);");
    assertThat(textOf("code-arguments")).contains("args=PutArgs[");
    assertThat(textOf("code-path"))
        .contains("KvServer.request", "reply = GetReply[", " on that line");
    assertThat(number("page.cursor.micros"))
        .isEqualTo(number("page.code.trace.steps[page.code.place.step].micros"));
    assertThat(count("#injected")).isZero();
    checkBothThemes("waiter-per-clerk");

    follow(".skipped .text");
    assertThat(currentLine()).isEqualTo("if (waiter == null) {");
    assertThat(textOf("code-note")).contains("did not run in this call");
    browser().evaluate("history.back()");
    browser().await(element("code-note") + ".textContent.includes('did not run') === false");
    assertThat(currentLine()).isEqualTo("waiter.complete(reply);");

    browser().press("ArrowDown");
    assertThat(currentLine()).isEqualTo("return reply;");
    browser().press("ArrowLeft");
    assertThat(currentLine()).startsWith("case Request request");
    browser().press("ArrowRight");
    assertThat(textOf("code-title")).startsWith("KvServer.answer ");

    checkPictureShowsNoSolution();
    checkLinksFromOtherViews();
    RandomWalk.check(browser(), /* seed= */ 3);
    checkSharing();
  }

  @Test
  void opensAtAnExceptionWithoutAClick() throws Exception {
    String sleep = "Thread.sleep(TICK_MS);";
    String throwing = "java.util.Objects.checkIndex(TICK_MS, 0);";
    List<Patch> bug = List.of(new Patch("raft/Ticker.java", sleep, sleep + "\n" + throwing));
    openPage("exception", bug, "raft1", "-run", "TestInitialElection3A");

    assertThat(text("document.body.dataset.view")).isEqualTo("code");
    assertThat(currentLine()).isEqualTo(throwing);
    assertThat(textOf("code-source")).doesNotContain("still waiting here");

    String opening = text("page.code.place.step");
    browser().clickOn("#sentence .mention");
    assertThat(text("page.code.place.step")).isEqualTo(opening);
  }

  @Test
  void namesTheHolderOfALockThatACallIsWaitingFor() throws Exception {
    String put = "public PutReply put(PutArgs args) {";
    String leak =
        """
        private final java.util.concurrent.locks.Lock gate = new java.util.concurrent.locks.ReentrantLock();
          private void keepGate() {
            gate.lock();
            java.util.concurrent.locks.LockSupport.park();
          }
          private void passGate() {
            Thread.startVirtualThread(this::keepGate);
            java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
            int attempts = 0;
            while (true) {
              for (int i = 0; i < 2; i++) {
                if (++attempts == 3) {
                  gate.lock(); // blocks
                }
              }
            }
          }
          private GetReply doGet(\
        """;
    List<Patch> bug =
        List.of(
            new Patch("kvraft/KvServer.java", put, put + "\npassGate();"),
            new Patch("kvraft/KvServer.java", "private GetReply doGet(", leak));
    openPage("held-lock", bug, "kvraft1", "-script", "duplicate-put");
    goToCode();

    assertThat(currentLine()).isEqualTo("gate.lock(); // blocks");
    assertThat(texts("#code .current .end")).singleElement().asString().contains("for a lock");
    assertThat(textOf("code-lock")).contains("held by thread-", "KvServer.keepGate");
    assertThat(textOf("code-source")).containsPattern("outer loop: .iteration 2 of 2");
  }

  @Test
  void marksASubmitThatHangsAndCallsItByItsNameInTheScript() throws Exception {
    Path script =
        Files.writeString(
            folder.resolve("hang.play"), "elect S0\nsubmit S0 lost\nexpect recovery\n");
    String delivery =
        "waiter.result.complete(waiter.id == op.id() ? new Done(value) : new WrongLeader());";
    String signal = "synchronized (waiter.result) {\nwaiter.result.notifyAll();\n}";
    String wait = "return result.get();";
    String poll =
        "synchronized (result) {\nresult.notifyAll();\nwhile (!result.isDone()) {\nresult.wait(100);\n}\n}\n";
    openPage(
        "hang",
        List.of(
            new Patch("rsm/Rsm.java", delivery, signal),
            new Patch("rsm/Rsm.java", wait, poll + wait)),
        "rsm1",
        "-script",
        script.toString());

    assertThat(textOf("finding")).contains("submit(lost) to server 0");
    assertThat(texts("#calls .wrong")).singleElement().asString().contains("submit(lost)");
    assertThat(textOf("story-body")).contains("In your code, its request is LedgerAdd[number=1].");

    press("c");
    assertThat(textOf("code-title")).startsWith("Rsm.submit ");
    assertThat(textOf("code-note")).contains("this call is submit(lost)");

    // The call polls, and its latest wait began long after the entry was applied.
    press("t", "End", "c");
    assertThat(textOf("code-enders"))
        .doesNotContain("Waiting since", "before this wait began")
        .contains(
            "In this loop since", "before this loop began", "while the thread was in this loop");
    double endMicros = number("page.cursor.micros");
    press("]");
    assertThat(number("page.cursor.micros")).isEqualTo(endMicros);
  }

  @Test
  void aPassingScriptOffersTheHandlerOfEachAttemptThatCounted() throws Exception {
    openPage("passing", List.of(), "kvraft1", "-vis", "always", "-script", "duplicate-put");
    press("c");

    // The first Put, the one whose reply is lost, and its retry.
    assertThat(texts("#code-starts small"))
        .filteredOn(it -> it.startsWith("KvServer.put,"))
        .hasSize(3);
    press("t", "End");
    browser().clickOn("#log-grid tbody tr:nth-child(2) td[data-operation]");
    press("c");
    assertThat(textOf("code-title")).startsWith("KvServer.doOp ").contains(" on S1 ");
    assertThat(textOf("code-arguments")).contains("version=0");
    RandomWalk.check(browser(), /* seed= */ 4);
  }

  private static void checkPictureShowsNoSolution() throws IOException {
    assertThat(textOf("code-source")).contains("record Versioned", "values.clear()");
    ManualPictures.hideSolution(browser());
    assertThat(textOf("code-source"))
        .contains("class KvServer")
        .doesNotContain("record Versioned", "values.clear()");
  }

  private static void checkLinksFromOtherViews() {
    browser().clickOn("#show-report");
    browser().clickOn("#lines button");
    assertThat(textOf("code-title")).contains(texts("#lines button").getFirst());

    browser().press("t");
    browser().press("Escape");
    browser().press("Home");
    browser().press("m");
    browser().clickOn("#message-list [data-message]");
    browser().clickOn("#menu .actions button:last-child");
    assertThat(text("document.body.dataset.view")).isEqualTo("code");
    assertThat(textOf("code-callers")).contains("Sent or started by");
  }

  private void checkSharing() throws IOException {
    assertThat(textOf("lines")).contains(") | ");
    Path shared = Files.createDirectories(folder.resolve("shared"));
    Path page = Path.of(URI.create(text("location.href.split('#')[0]")));
    Path posted = Files.copy(page, shared.resolve("my run.html"));
    Path forTa = Files.writeString(shared.resolve("ta.html"), text("page.code.pageWithCode()"));

    browser().open(posted, WIDTH, HEIGHT);
    assertThat(text("page.code.trace")).isEqualTo("undefined");
    assertThat(textOf("lines")).contains("suspect lines").doesNotContain(") | ");
    assertThat(textOf("code-file")).contains("my run.code.js is not in this page's folder");
    assertThat(count("#show-code[hidden], #save-with-code[hidden]")).isEqualTo(2);

    Files.writeString(ProjectLayout.codeFileOf(posted), "window.timelineCode = { id: 'old' };");
    browser().open(posted, WIDTH, HEIGHT);
    assertThat(textOf("code-file")).contains("from another run");

    Files.writeString(ProjectLayout.codeFileOf(posted), "// Your solution's co");
    browser().open(posted, WIDTH, HEIGHT);
    assertThat(textOf("code-file")).contains("incomplete or damaged");

    browser().open(URI.create(forTa.toUri() + "#view=code"), WIDTH, HEIGHT);
    assertThat(text(element("code-file") + ".checkVisibility()")).isEqualTo("true");
    assertThat(isHidden("show-code")).isFalse();
    assertThat(textOf("lines")).contains(") | ");
    assertThat(textOf("code-file")).contains("contains the source code");
  }

  @Test
  void followsAnIndexAcrossARestartToTheLineThatSavedIt() throws Exception {
    String report =
        openPage(
            "index-stored-as-text",
            INDEX_STORED_AS_TEXT,
            "rsm1",
            "-run",
            "TestContractSnapshotIndex4C");
    goToCode();
    assertThat(report).containsPattern("return result.get.*\n.*the failing call waits here");
    assertThat(textOf("code-title")).startsWith("Rsm.awaitResult ").contains(" on S");
    browser()
        .evaluate(
            "[...document.querySelectorAll('#code-source .line')].find((it) => it.textContent.includes('index <= lastApplied')).click()");
    browser().frame();
    follow("[data-name=lastApplied] .name");
    assertThat(texts("#code-changes li").getFirst()).matches("lastApplied ← \\d{8}.*Rsm.restore.*");
    assertThat(textOf("code-changes")).contains("Before a restart");

    follow("[data-name=lastApplied] .content");
    assertThat(currentLine()).startsWith("lastApplied = Integer.reverseBytes(");
    follow(".current [data-name^=image] .content");
    assertThat(currentLine()).contains("new Image(new String(index)");
    assertThat(textOf("code-path")).contains("restarted");
    checkBothThemes("index-stored-as-text");
  }
}
