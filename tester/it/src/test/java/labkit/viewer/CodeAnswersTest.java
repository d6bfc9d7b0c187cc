package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import mutants.Patch;
import mutants.PatchedSolution;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Code view's answers about one hang, whose code has a specimen of each tricky construct. */
class CodeAnswersTest extends BrowserTest {
  private static final Path FOLDER = Path.of("target", "code-view-test", "specimens");
  private static final Path PAGE = FOLDER.resolve("page.html");

  /** A Put waits for a ticket, which a periodic task would have issued had it not thrown. */
  private static final List<Patch> SPECIMENS =
      List.of(
          new Patch(
              "kvraft/KvServer.java",
              "import java.util.Map;",
              "import java.util.*;\nimport java.util.concurrent.*;\nimport java.util.concurrent.atomic.*;"),
          new Patch(
              "kvraft/KvServer.java",
              "public PutReply put(PutArgs args) {",
              """
              public PutReply put(PutArgs args) {
                  timer.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.MILLISECONDS);
                  try {
                    admit(args.key());
                  } catch (InterruptedException _) {
                    return new PutReply(Err.ErrWrongLeader);
                  }
              """),
          new Patch(
              "kvraft/KvServer.java",
              "private GetReply doGet(",
              """
              private final Map<String, Long> table = new HashMap<>();
                private final List<Integer> numbers = new ArrayList<>();
                private final BlockingQueue<String> tickets = new LinkedBlockingQueue<>();
                private final AtomicBoolean isOpen = new AtomicBoolean();
                private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
                private final int limit = Integer.parseInt("9");
                private final Map<String, Long> merged = new HashMap<>();
                private int ticks;
                private void tick() {
                  ticks++;
                  int share = ticks < 3 ? 1 : 1 / (3 - ticks);
                  if (ticks > 5) {
                    issue();
                  }
                }
                private void issue() {
                  tickets.add("ticket");
                }
                private void admit(String key) throws InterruptedException {
                  table.clear();
                  table.put(key, 1L);
                  for (String each : table.keySet()) {
                    numbers.add(each.length());
                  }
                  for (int i = 0; i < limit; i++) {
                    numbers.add(10 * i);
                  }
                  table.values().removeIf(it -> it > 0);
                  try {
                    isOpen.compareAndSet(false, true);
                  } catch (IllegalStateException e) {
                    ticks = -1;
                  }
                  if (isOpen.getAndSet(true)) {
                    String copy = key;
                    Objects.requireNonNull(table, copy);
                  } else if (ticks > 9) {
                    ticks = -2;
                  }
                  Map.of("m", 7L).forEach(merged::putIfAbsent);
                  switch (limit) {
                    case 9:
                      if (limit > 1 || key.isEmpty()) {
                        break;
                      }
                      ticks = -3;
                      break;
                    default:
                  }
                  do {
                    if (limit < 1 || key.isEmpty()) {
                      break; // not taken
                    }
                    if (limit > 1 || key.isEmpty()) {
                      break; // taken
                    }
                  } while (isOpen.get());
                  numbers.set(0, -1);
                  tickets.take();
                }
                private GetReply doGet(\
              """));

  @BeforeAll
  static void record() throws Exception {
    FileTree.delete(FOLDER);
    PatchedSolution.ofReference("specimens", SPECIMENS).write(FOLDER.resolve("src"));
    String printed =
        ShellCommand.run(
                "make SIM=1 SEED=1 SOLUTION=%s/src VIS_FILE=%s SCRIPT=duplicate-put kvraft1"
                    .formatted(FOLDER, PAGE))
            .text();
    assertThat(PAGE).as(printed).exists();
    browser().open(PAGE, WIDTH, HEIGHT);
  }

  @BeforeEach
  void goToTheFailure() {
    click("go-to-code");
  }

  /** A JavaScript expression for the row of the source that contains this text. */
  private static String row(String code) {
    return "[...document.querySelectorAll('#code-source .line')].find((it) => it.querySelector('code').textContent.includes(%s))"
        .formatted(new Gson().toJson(code));
  }

  private static String besides(String code) {
    return text(row(code) + ".querySelector('.values').textContent");
  }

  private static void clickIn(String code, String selector) {
    clickOn("%s.querySelector('%s')".formatted(row(code), selector));
  }

  private static void clickOn(String expression) {
    browser().evaluate(expression + ".click()");
    browser().frame();
  }

  private static String currentLine() {
    return texts("#code-source .current code").getFirst().strip();
  }

  private static String view() {
    return text("document.body.dataset.view");
  }

  @Test
  void opensAtTheWaitAndOffersOnlyWhatTheFailureLeadsTo() {
    assertThat(currentLine()).isEqualTo("tickets.take();");
    assertThat(texts("#code-starts b").getFirst()).contains("is waiting here");
    assertThat(texts("#code-starts b").stream().skip(1)).allMatch(it -> it.startsWith("A suspect"));
    assertThat(texts("#code-starts code")).doesNotHaveDuplicates();
  }

  @Test
  void listsWhatCouldEndAWaitAndWhyThatNeverRan() {
    assertThat(textOf("code-enders")).contains("Never ran on S0", "tickets.add(");

    clickOn("document.querySelector('#code-enders button')");
    assertThat(currentLine()).isEqualTo("if (ticks > 5) {");
    assertThat(textOf("code-absence")).contains("tickets.add(", "Last ran at");
  }

  @Test
  void leadsFromTheBannerToAnExceptionThatAFutureCaptured() {
    clickOn(
        "[...document.querySelectorAll('#finding .mention')].find((it) => /Arithmetic[^\\n]*$/.test(it.previousSibling.data))");
    assertThat(currentLine()).startsWith("int share");
    assertThat(besides("int share")).contains("ticks = 3", "got no further");

    press("[");
    assertThat(besides("int share")).contains("ticks = 2");
    press("]");
    assertThat(besides("int share")).contains("ticks = 3");
  }

  @Test
  void leadsFromAMessagesDetailsToTheExecutionThatSentIt() {
    click("show-cluster");
    press("Home");
    press("m");
    browser().clickOn("#message-list [data-message]");
    String mention = texts("#menu .mention").getFirst();
    String sent = texts("#menu dd").get(texts("#menu dt").indexOf("Sent"));

    clickOn("document.querySelector('#menu .mention')");
    assertThat(view()).isEqualTo("code");
    assertThat(textOf("code-title")).contains(mention, sent.substring(0, "0.00".length()));
    assertThat(textOf("code-note")).isEmpty();
  }

  @Test
  void aCollectionComesFromItsLastChange() {
    clickIn("requireNonNull(table", ".text");
    clickIn("requireNonNull(table", "[data-name=table] .content");

    assertThat(currentLine()).startsWith("table.values().removeIf(");
    assertThat(textOf("code-path")).contains("created on that line").doesNotContain("computed");
  }

  @Test
  void showsAChangeThatTheJdkMadeThroughAMethodReference() {
    clickIn("merged::putIfAbsent", ".text");

    assertThat(texts("#code-state .changed")).contains("merged{} → {\"m\"=7}");
    clickIn("merged::putIfAbsent", "[data-name=merged] .name");
    assertThat(textOf("code-evidence")).contains("Changes to merged", "merged::putIfAbsent");
  }

  @Test
  void marksABreakAsRunIfItsConditionHasJumpedOverIt() {
    assertThat(text(row("break;") + ".className")).contains("ran");
    assertThat(text(row("break; // not taken") + ".className")).doesNotContain("ran");
    assertThat(text(row("break; // taken") + ".className")).contains("ran");
    assertThat(text(row("ticks = -3") + ".className")).contains("skipped");
  }

  @Test
  void aParameterBelongsToTheDeclaration() {
    clickIn("String copy", "[data-name=copy] .content");

    assertThat(textOf("code-path"))
        .contains("parameter key = \"k\"", "void admit(")
        .doesNotContain("table.clear");
    clickOn(
        "[...document.querySelectorAll('#code-path button')].find((it) => it.textContent.includes('void admit('))");
    assertThat(currentLine()).startsWith("private void admit(");
  }

  @Test
  void marksOnlyWhatRanAndShowsOneIterationOfEachLoop() {
    assertThat(text(row("catch (IllegalStateException") + ".className")).contains("skipped");
    assertThat(text(row("else if (ticks > 9)") + ".className")).contains("skipped");
    assertThat(besides("for (String each")).contains("iteration 1 of 1");
    assertThat(besides("for (int i")).contains("i = 8", "iteration 9 of 9").doesNotContain("limit");
    assertThat(besides("numbers.add(10")).contains("[size 9]");
    assertThat(besides("isOpen.getAndSet")).contains("getAndSet(true)");
    assertThat(count("#code .loop")).isEqualTo(3);
  }

  @Test
  void showsTheServersFieldsAndWhatALineChanged() {
    assertThat(textOf("code-state")).contains("when the record ends", "KvServer", "Rsm", "Raft");

    clickIn("numbers.set(", ".text");
    assertThat(texts("#code-state .changed"))
        .contains("01 → -1")
        .noneMatch(it -> it.contains("ticks"));
    assertThat(textOf("code-state")).contains("980");
    clickIn("table.put(", ".text");
    assertThat(texts("#code-state .changed")).contains("table{} → {\"k\"=1}");

    clickIn("numbers.set(", ".expand");
    assertThat(texts("#code-state > ul > li:first-child li")).hasSize(10);
    assertAccessible();
  }

  @Test
  void keepsTheHeaderAndTheHelpToThePoint() {
    assertThat(count("#bar #has-code")).isZero();
    assertThat(textOf("finding") + textOf("code-title") + textOf("code-evidence"))
        .doesNotContainPattern("\\.\\d{4,} s");

    press("?");
    assertThat(texts("dialog[open] h2")).containsExactly("Code");
    clickOn("document.querySelector('dialog[open] button')");
  }
}
