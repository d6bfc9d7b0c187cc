package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.Groups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs clusters with several server groups in simulation, in real time and in process mode. */
class GroupsTest {
  private static final Supplier<Printed> SIMULATED =
      Printed.shared(
          () -> Printed.simulate(Groups.class, "-run", "ComeAndGo|Forgets", "-seed", "1"));

  @Test
  @Tag("long")
  void groupsComeAndGo() {
    assertPasses(SIMULATED.get());
  }

  @Tag("long")
  @Test
  void groupsComeAndGoInRealTime() {
    assertPasses(Printed.run(Groups.class, "-run", "ComeAndGo"));
  }

  @Tag("long")
  @Tag("exclusive")
  @Test
  void groupsComeAndGoInProcessMode() {
    assertPasses(Printed.run(Groups.class, "-run", "ComeAndGo", "-process", "1"));
  }

  private static void assertPasses(Printed printed) {
    assertThat(printed.outOf("TestGroupsComeAndGo"))
        .contains(" #peers 3 ")
        .contains("--- PASS: TestGroupsComeAndGo")
        .doesNotContain("note:");
  }

  @Test
  @Tag("long")
  void firstViolationNamesTheServerAndItsGroup() throws IOException {
    Printed printed = SIMULATED.get();

    assertThat(printed.rawOut())
        .contains("Fatal: group 2 has lost a key")
        .containsPattern("first wrong: \\d\\.\\d+ s S20[0-2] ");
    assertThat(Files.readString(Path.of("target/timeline/TestGroupForgets-1.log")))
        .contains("group 2 starts with 3 servers, numbered from S200")
        .containsPattern("(?m)^# +S2 .*\\R# +S200 .*\\R# +S201 .*\\R# +S202 ");
    assertThat(printed.status()).isEqualTo(1);
  }
}
