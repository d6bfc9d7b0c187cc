package labkit.usercode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages name lines that the reader can open. */
class UserCodeTest {

  private static final StackTraceElement COMPILED =
      new StackTraceElement(Test.class.getName(), "snapshot", "Raft.java", 124);

  private static final StackTraceElement OWN =
      new StackTraceElement(UserCodeTest.class.getName(), "execute", "Rsm.java", 80);

  @Test
  void prefersFramesWithSource() {
    assertThat(UserCode.preferFramesWithSource(List.of(COMPILED, OWN))).containsExactly(OWN);
    assertThat(UserCode.describeLocation(OWN)).isEqualTo("Rsm.java:80");
  }

  @Test
  void namesJarOfPrecompiledFrame() {
    assertThat(UserCode.preferFramesWithSource(List.of(COMPILED))).containsExactly(COMPILED);
    assertThat(UserCode.describeLocation(COMPILED))
        .matches("Raft\\.java:124 of junit-jupiter-api.*\\.jar");
  }
}
