package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class CompilerErrorsTest {

  private static final String IMPORT =
      """
      shardkv/Sample.java:3: error: cannot find symbol
      import kvsrv.KvServer;
                  ^
        symbol:   class KvServer
        location: package kvsrv
      """;

  private static final String REFERENCE =
      """
      kvsrv/Sample.java:41: error: cannot find symbol
          return Lock::new;
                 ^
        symbol:   variable Lock
        location: class Sample
      2 errors
      """;

  private static String summarize(String messages) {
    return CompilerErrors.summarizeForSolution(messages, Set.of("raft", "kvsrv"));
  }

  @Test
  void namesMissingFiles() {
    assertThat(CompilerErrors.summarizeForTests(IMPORT + REFERENCE))
        .containsSubsequence("kvsrv/KvServer.java", "kvsrv/Lock.java")
        .doesNotContain("error:");
    assertThat(summarize(IMPORT + REFERENCE))
        .contains("kvsrv/KvServer.java")
        .doesNotContain("Lock", "error:");
  }

  @Test
  void findsTheFolderInAWindowsPath() {
    assertThat(CompilerErrors.summarizeForTests(REFERENCE.replace('/', '\\')))
        .isEqualTo("kvsrv/Lock.java is missing");
  }

  @Test
  void doesNotReportATypoAsAMissingFile() {
    assertThat(summarize(REFERENCE))
        .isEqualTo("kvsrv/Sample.java:41: error: cannot find symbol: variable Lock");
    assertThat(summarize(IMPORT.replace("kvsrv", "java.util")))
        .isEqualTo("shardkv/Sample.java:3: error: cannot find symbol: class KvServer");
  }

  @Test
  void fallsBackToTheFirstError() {
    String error = "raft/Raft.java:9: error: ';' expected";
    assertThat(summarize("Note: x\n" + error + "\n  int x\n      ^\n" + REFERENCE))
        .isEqualTo(error);
    assertThat(summarize("The system is out of resources.\nmore")).startsWith("The system");
    assertThat(summarize("")).isNotBlank();
  }
}
