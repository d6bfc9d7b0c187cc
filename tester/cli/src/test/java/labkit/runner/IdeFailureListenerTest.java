package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import fixtures.Pictured;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A lab test that an IDE runs directly through JUnit. */
class IdeFailureListenerTest {

  private static final String SEED = "lab.seed";
  private static final Path PAGE = Path.of("target/timeline/TestFailsWithServers-4711.html");

  private final PrintStream console = System.out;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @BeforeEach
  void capture() throws IOException {
    Files.deleteIfExists(PAGE);
    System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
  }

  @AfterEach
  void release() {
    System.setOut(console);
  }

  private String run(String test) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(Pictured.class, test))
                .configurationParameter(SEED, "4711")
                .build(),
            listener);
    assertThat(listener.getSummary().getTestsStartedCount()).isEqualTo(1);
    return output.toString(StandardCharsets.UTF_8);
  }

  @Test
  void writesTheTimelineAndALogWithTheServersState() {
    assertThat(run("TestFailsWithServers"))
        .contains("info: wrote history visualization to " + PAGE);
    assertThat(PAGE).exists();
    assertThat(Path.of(PAGE.toString().replace(".html", ".log")))
        .content(StandardCharsets.UTF_8)
        .contains("server  role", "S2      down", "crashed");
  }

  @Test
  void printsNothingForPassingTest() {
    assertThat(run("TestPassesWithServers")).doesNotContain("visualization", "server  role");
  }
}
